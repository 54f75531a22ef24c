package io.fleetgate.operator.rollout.credentials;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.read.ReadFailure;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.operator.access.OperatorAccess;
import io.fleetgate.operator.oci.Login;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;

/** Reads registry logins from Secrets, uncached and with limited concurrency. Secret data is never kept or logged. */
public final class RegistrySecrets {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Larger than any Secret that an API server stores. */
    private static final int MAX_BYTES = 2 << 20;

    /** Bounds memory use, because every concurrent read can be large. */
    private static final int AT_ONCE = 2;

    /** Validated because the name becomes part of a request path. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");

    private static final JsonMapper JSON = new JsonMapper();

    private final ApiServer server;
    private final Semaphore permits = new Semaphore(AT_ONCE, true);

    public RegistrySecrets(ApiServer server) {
        this.server = server;
    }

    /**
     * Returns the login for a host; empty without a Secret, or if the Secret holds none.
     *
     * @throws UnusableCredentialsException if the user has to fix the Secret or the permission to read it
     * @throws LookupFailedException if the read fails for a transient reason
     */
    public Optional<Login> login(Optional<ObjectKey> secret, String host)
            throws UnusableCredentialsException, LookupFailedException, InterruptedException {
        if (secret.isEmpty()) {
            return Optional.empty();
        }
        permits.acquire();
        try {
            return login(read(secret.get()).path("data"), host);
        } finally {
            permits.release();
        }
    }

    private static Optional<Login> login(JsonNode data, String host) {
        return data.has(".dockerconfigjson")
                ? decoded(data, ".dockerconfigjson").flatMap(config -> DockerConfig.login(config, host))
                : decoded(data, "username")
                        .flatMap(username -> decoded(data, "password").map(password -> new Login(username, password)));
    }

    private JsonNode read(ObjectKey secret) throws UnusableCredentialsException, LookupFailedException {
        if (!NAME.matcher(secret.name()).matches()) {
            throw new UnusableCredentialsException(
                    "'" + secret.name() + "' is not a valid Secret name; correct spec.solarSecretRef of the Registry");
        }
        String path = "api/v1/namespaces/" + secret.namespace() + "/secrets/" + secret.name();
        try (InputStream body = server.get(path, TIMEOUT, TIMEOUT)) {
            return JSON.readTree(body.readNBytes(MAX_BYTES));
        } catch (ReadFailure failure) {
            if (failure.isForbidden()) {
                throw new UnusableCredentialsException("the operator is not allowed to read Secret " + secret
                        + "; bind ClusterRole "
                        + OperatorAccess.CREDENTIALS_ROLE
                        + " to the operator's ServiceAccount with a RoleBinding in namespace " + secret.namespace());
            }
            if (failure.isNotFound()) {
                throw new UnusableCredentialsException("Secret " + secret + " does not exist; create it, or correct"
                        + " spec.solarSecretRef of the Registry");
            }
            throw new LookupFailedException(
                    "Secret " + secret + " cannot be read: " + failure.getMessage(), failure.retryAfter());
        } catch (IOException e) {
            throw new LookupFailedException(
                    "Secret " + secret + " cannot be read: incomplete response from the API server", Duration.ZERO);
        }
    }

    private static Optional<String> decoded(JsonNode data, String key) {
        try {
            return Optional.of(
                            new String(Base64.getDecoder().decode(data.path(key).asText()), StandardCharsets.UTF_8))
                    .filter(text -> !text.isEmpty());
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
