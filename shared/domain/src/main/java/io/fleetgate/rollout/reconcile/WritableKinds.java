package io.fleetgate.rollout.reconcile;

import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.write.StepType;
import io.fleetgate.rollout.reference.Finalizers;
import java.util.List;
import java.util.Set;

/** The rollout kinds that each type of write applies to. The operator needs no other write permissions on fleet objects. */
public final class WritableKinds {
    /** The kinds that the operator creates and deletes. Users own all other kinds. */
    private static final Set<Kind<?>> GENERATED = Set.of(
            SolarKinds.RELEASE_BINDING, SolarKinds.RENDER_TASK, SolarKinds.RENDER_BINDING, SolarKinds.RENDER_ARTIFACT);

    /** The generated kinds whose spec is updated in place. The others are replaced. */
    private static final Set<Kind<?>> UPDATED = Set.of(SolarKinds.RENDER_BINDING, SolarKinds.RENDER_ARTIFACT);

    private WritableKinds() {}

    /** The kinds that a type applies to, in the order of {@link SolarKinds#ALL}. */
    public static List<Kind<?>> of(StepType type) {
        return SolarKinds.ALL.stream().filter(kind -> allows(type, kind)).toList();
    }

    static boolean allows(StepType type, Kind<?> kind) {
        return switch (type) {
            case CREATE, DELETE -> GENERATED.contains(kind);
            case SET_FINALIZERS ->
                Finalizers.own(kind).isPresent() || Finalizers.protecting(kind).isPresent();
            case SET_STATUS -> SolarKinds.ALL.contains(kind); // any deletion may be blocked
            case SET_SPEC -> UPDATED.contains(kind);
            case SET_OWNERS -> kind.equals(SolarKinds.RELEASE_BINDING);
            case APPLY -> false; // only non-fleet objects are applied
        };
    }
}
