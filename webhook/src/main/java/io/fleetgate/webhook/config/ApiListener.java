package io.fleetgate.webhook.config;

import io.fleetgate.process.ListenAddress;
import io.fleetgate.process.Setting;
import io.fleetgate.process.SettingValues;
import java.util.List;
import java.util.Optional;

/** Where {@code /v1/} is served. */
public sealed interface ApiListener {
    Setting LISTEN = new Setting(
            "api-listen",
            "HOST:PORT|off",
            "",
            "Where to serve /v1/, by HTTPS and apart from /validate; without it on --listen.");
    Setting AUTH = new Setting(
            "auth",
            "none",
            "none",
            "How callers of /v1/ are known; with none, /v1/ is served on loopback addresses only.");

    /** Nowhere. */
    record Off() implements ApiListener {}

    /** Beside {@code /validate}. */
    record Shared() implements ApiListener {}

    /** On an address of its own, which a network can keep apart. */
    record Own(ListenAddress address) implements ApiListener {}

    /** What is set; a preview shows the fleet, so other machines never reach it while callers are not known. */
    static ApiListener of(SettingValues values, ListenAddress admission) {
        values.oneOf(AUTH.name(), List.of("none"));
        if (values.text(LISTEN.name()).isEmpty()) {
            return admission.isLoopback() ? new Shared() : new Off();
        }
        Optional<ListenAddress> own = values.optionalAddress(LISTEN.name());
        if (own.isPresent() && !own.get().isLoopback()) {
            values.refuse(
                    LISTEN.name(),
                    "would show the fleet to callers that are not known (--auth=none); name a loopback address");
        }
        return own.<ApiListener>map(Own::new).orElseGet(Off::new);
    }
}
