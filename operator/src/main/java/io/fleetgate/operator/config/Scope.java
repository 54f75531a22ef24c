package io.fleetgate.operator.config;

import io.fleetgate.admission.Feature;
import io.fleetgate.cluster.config.FeatureSettings;
import io.fleetgate.core.text.DnsLabel;
import io.fleetgate.process.Setting;
import io.fleetgate.process.SettingValues;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Limits what this process writes. It always reads all namespaces, because decisions cross them.
 *
 * @param namespaces empty for all
 */
public record Scope(Set<ControllerName> controllers, Set<String> namespaces) {
    static final List<Setting> SETTINGS = List.of(
            new Setting(
                    "controllers",
                    "NAME,...",
                    ControllerName.DEFAULTS,
                    "Controllers to run. They depend on each other's writes, such as the finalizer on"
                            + " a Release before it is bound, so each must run in some process. The value tenants runs the provisioner and must be used alone."),
            new Setting(
                    "namespaces",
                    "NAME,...",
                    "",
                    "Namespaces to write to. Defaults to all. All namespaces are always read."));

    public boolean contains(ControllerName controller, String namespace) {
        return controllers.contains(controller) && (namespaces.isEmpty() || namespaces.contains(namespace));
    }

    /** Whether any controller of the feature runs. */
    public boolean runs(Feature feature) {
        return controllers.stream().anyMatch(controller -> controller.feature() == feature);
    }

    /** Leaves out the controllers of disabled features. */
    static Scope of(SettingValues values) {
        Set<ControllerName> controllers = controllers(values);
        Set<Feature> disabled = FeatureSettings.disabled(values);
        controllers.removeIf(controller -> disabled.contains(controller.feature()));
        return new Scope(controllers, namespaces(values));
    }

    private static Set<ControllerName> controllers(SettingValues values) {
        Set<ControllerName> controllers = EnumSet.noneOf(ControllerName.class);
        for (String name : values.set("controllers")) {
            ControllerName.of(name)
                    .ifPresentOrElse(
                            controllers::add,
                            () -> values.refuse(
                                    "controllers",
                                    "contains " + name + ", which is not a controller; valid names are "
                                            + ControllerName.NAMES));
        }
        if (values.set("controllers").isEmpty()) {
            values.refuse("controllers", "must name a controller; valid names are " + ControllerName.NAMES);
        }
        if (controllers.contains(ControllerName.TENANTS) && controllers.size() > 1) {
            values.refuse(
                    "controllers",
                    "combines tenants with other controllers; the provisioner grants RBAC permissions and must not use them, so run it in its own process");
        }
        return controllers;
    }

    private static Set<String> namespaces(SettingValues values) {
        Set<String> namespaces = values.set("namespaces");
        for (String namespace : namespaces) {
            if (!DnsLabel.isValid(namespace)) {
                values.refuse("namespaces", "contains '" + namespace + "', which is not a valid namespace name");
            }
        }
        return namespaces;
    }
}
