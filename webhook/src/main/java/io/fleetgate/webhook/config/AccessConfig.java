package io.fleetgate.webhook.config;

import io.fleetgate.process.ListenAddress;
import io.fleetgate.process.Setting;
import io.fleetgate.process.SettingValues;
import java.nio.file.Path;
import java.util.Set;

/** How callers of {@code /v1/} are known, and how many requests each may make of one replica. */
public record AccessConfig(Authentication authentication, int perSecond, int atOnce) {
    static final Setting AUTH = new Setting(
            "auth",
            "none|kubernetes|tokens:FILE",
            "none",
            "How callers of /v1/ are known: not at all, which is for loopback only; by TokenReview, and shown what they may list; or by lines TOKEN,NAME[,NAMESPACE...].");
    static final Setting AUDIENCES = new Setting(
            "token-audiences",
            "NAME,...",
            "",
            "For one of which a token has to be issued; without it for the API server.");
    static final Setting RATE =
            new Setting("caller-rate", "COUNT", "100", "The most requests in a second of one known caller.");
    static final Setting CONCURRENCY =
            new Setting("caller-concurrency", "COUNT", "4", "The most that he has under way at the same time.");

    private static final String TOKENS = "tokens:";

    /** Who says whose a token is. */
    public sealed interface Authentication {
        /** Nobody; none is needed. */
        record None() implements Authentication {}

        /** The API server. */
        record Kubernetes(Set<String> audiences) implements Authentication {}

        /** A file. */
        record Tokens(Path file) implements Authentication {}
    }

    static AccessConfig of(SettingValues values, StoreLocation store) {
        return new AccessConfig(
                authentication(values, store), values.count(RATE.name()), values.count(CONCURRENCY.name()));
    }

    /** A preview shows the fleet, so other machines never reach it while callers are not known. */
    boolean isSafeOn(ListenAddress address) {
        return address.isLoopback() || !(authentication instanceof Authentication.None);
    }

    private static Authentication authentication(SettingValues values, StoreLocation store) {
        String text = values.text(AUTH.name());
        if (text.startsWith(TOKENS) && text.length() > TOKENS.length()) {
            return new Authentication.Tokens(Path.of(text.substring(TOKENS.length())));
        }
        if (text.equals("kubernetes") && store instanceof StoreLocation.Cluster) {
            return new Authentication.Kubernetes(values.set(AUDIENCES.name()));
        }
        if (!text.equals("none")) {
            values.refuse(AUTH.name(), "must be none, tokens:FILE, or with --store=cluster kubernetes");
        }
        return new Authentication.None();
    }
}
