package io.fleetgate.plan;

import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.api.openbao.OpenBaoKinds;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.object.FleetObject;
import io.fleetgate.object.Kind;
import io.fleetgate.object.KindCatalog;
import io.fleetgate.settlement.FleetIndexes;
import io.fleetgate.store.Completeness;
import io.fleetgate.store.Projection;
import io.fleetgate.store.Snapshot;
import io.fleetgate.tenancy.TenancyKinds;
import io.fleetgate.tenancy.claim.Claims;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The kinds that plans and admission judge, and the snapshot that they need. */
public final class PlannedKinds {
    /** Those of every installation. */
    public static final List<Kind<?>> FLEET =
            Stream.concat(SolarKinds.ALL.stream(), HapticKinds.ALL.stream()).toList();

    /** With those of tenants. */
    public static final List<Kind<?>> ALL =
            Stream.concat(FLEET.stream(), OpenBaoKinds.ALL.stream()).toList();

    public static final KindCatalog CATALOG = new KindCatalog(ALL);

    /** With every index, and nothing read yet. */
    public static final Snapshot UNREAD = Snapshot.empty(
            ALL,
            Stream.<Projection<?>>concat(FleetIndexes.ALL.stream(), Stream.of(Claims.BY_NAMESPACE))
                    .toList());

    private PlannedKinds() {}

    /** Of objects that were given as all that there is. */
    public static Snapshot snapshotOf(List<FleetObject<?>> objects) {
        Snapshot snapshot = UNREAD;
        Set<Kind<?>> read = new LinkedHashSet<>(ALL);
        read.addAll(TenancyKinds.OF_BOUNDARIES);
        for (FleetObject<?> object : objects) {
            snapshot = snapshot.with(object);
            read.add(object.kind());
        }
        for (Kind<?> kind : read) {
            snapshot = snapshot.with(kind, Completeness.COMPLETE);
        }
        return snapshot;
    }
}
