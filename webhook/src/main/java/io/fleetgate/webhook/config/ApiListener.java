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
            "Where to serve /v1/, by HTTPS and apart from /validate; without it on --listen.");

    /** Nowhere. */
    record Off() implements ApiListener {}

    /** Beside {@code /validate}. */
    record Shared() implements ApiListener {}

    /** On an address of its own, which a network can keep apart. */
    record Own(ListenAddress address) implements ApiListener {}

    /** What is set, as far as that is safe. */
    static ApiListener of(SettingValues values, ListenAddress admission, AccessConfig access) {
        if (values.text(LISTEN.name()).isEmpty()) {
            return access.isSafeOn(admission) ? new Shared() : new Off();
        }
        Optional<ListenAddress> own = values.optionalAddress(LISTEN.name());
        if (own.isPresent() && !access.isSafeOn(own.get())) {
            values.refuse(
                    LISTEN.name(),
                    "would show the fleet to callers that are not known (--auth=none); name a loopback address, or set --auth");
        }
        return own.<ApiListener>map(Own::new).orElseGet(Off::new);
    }
}
