package io.fleetgate.webhook.config;

import io.fleetgate.process.ListenAddress;
import io.fleetgate.process.Setting;
import io.fleetgate.process.SettingValues;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Whether {@code /validate} is served, and how its caller is authenticated.
 *
 * @param isLocal whether only this machine can call, and can already read everything from the files or from {@code /v1/}
 * @param clientCa if present, only a client certificate from this CA authenticates a caller
 * @param rendersSecrets whether the secret path is enough to run a submitted template over Secrets
 */
public record AdmissionConfig(boolean isEnabled, boolean isLocal, Optional<Path> clientCa, boolean rendersSecrets) {
    static final Setting ENABLED = new Setting(
            "admission", "true|false", "true", "Whether to serve /validate. With false, --listen serves only /v1/.");
    static final Setting CLIENT_CA = new Setting(
            "client-ca",
            "FILE",
            "",
            "PEM file of the CA of the API server's client certificate. With it, the secret path no longer authenticates a caller.");
    static final Setting RENDER_SECRETS = new Setting(
            "render-secrets",
            "true|false",
            "false",
            "Whether admission renders a submitted config that watches Secrets when only the secret path authenticates the caller.");

    static AdmissionConfig of(SettingValues values, ListenAddress listen, StoreLocation store, ApiListener api) {
        return new AdmissionConfig(
                values.isTrue(ENABLED.name()),
                listen.isLoopback() && (store instanceof StoreLocation.Directory || api instanceof ApiListener.Shared),
                values.optional(CLIENT_CA.name()).map(Path::of),
                values.isTrue(RENDER_SECRETS.name()));
    }
}
