package io.fleetgate.webhook.config;

import io.fleetgate.process.ListenAddress;
import io.fleetgate.process.Setting;
import io.fleetgate.process.SettingValues;
import java.util.Optional;

/** Where {@code /v1/} is served. */
public sealed interface ApiListener {
    Setting LISTEN = new Setting(
            "api-listen",
            "HOST:PORT|off",
            "",
            "Separate HTTPS address for /v1/. If unset, /v1/ is served on --listen. With --auth, it then replaces /validate there.");

    /** Not served. */
    record Off() implements ApiListener {}

    /** On the main listener, together with {@code /validate}. */
    record Shared() implements ApiListener {}

    /** On the main listener, instead of {@code /validate}. */
    record Alone() implements ApiListener {}

    /** On a separate address, which network policies can isolate. */
    record Own(ListenAddress address) implements ApiListener {}

    /** Parses the settings and rejects combinations that would expose the fleet without authentication. */
    static ApiListener of(SettingValues values, ListenAddress admission, AccessConfig access) {
        if (values.text(AdmissionConfig.ENABLED.name()).equals("false")) {
            if (!values.text(LISTEN.name()).isEmpty() || !access.isSafeOn(admission)) {
                values.refuse(
                        AdmissionConfig.ENABLED.name(),
                        "serves /v1/ on --listen; remove --api-listen, and set --auth unless --listen is a loopback address");
            }
            return new Alone();
        }
        if (values.text(LISTEN.name()).isEmpty()) {
            return onTheOnlyAddress(values, admission, access);
        }
        Optional<ListenAddress> own = values.optionalAddress(LISTEN.name());
        if (own.isPresent() && !access.isSafeOn(own.get())) {
            values.refuse(
                    LISTEN.name(),
                    "would expose the fleet to unauthenticated callers (--auth=none); use a loopback address, or set --auth");
        }
        return own.<ApiListener>map(Own::new).orElseGet(Off::new);
    }

    private static ApiListener onTheOnlyAddress(SettingValues values, ListenAddress admission, AccessConfig access) {
        if (values.text("auth").equals("none")) {
            return access.isSafeOn(admission) ? new Shared() : new Off();
        }
        if (!values.text("store").startsWith("dir:")) {
            values.refuse(
                    LISTEN.name(),
                    "is required with --auth, because /validate takes no token; give /v1/ a separate address");
        }
        return new Alone();
    }
}
