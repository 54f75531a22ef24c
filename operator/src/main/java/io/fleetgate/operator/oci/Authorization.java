package io.fleetgate.operator.oci;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.operator.oci.http.Budget;
import io.fleetgate.operator.oci.http.RequestFailedException;
import io.fleetgate.operator.oci.http.Requests;
import io.fleetgate.operator.oci.http.WebAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Authenticates a registry session: anonymous at first, then as the registry's challenge demands. The login is sent
 * only to the registry and its allowed token servers, and over plain HTTP only if the registry uses it.
 */
final class Authorization {
    private static final Pattern TOKEN = Pattern.compile("[\\x21-\\x7e]{1,65536}");
    private static final Pattern REALM =
            Pattern.compile("https?://([a-zA-Z0-9.-]+|\\[[0-9a-fA-F:.]+])(:[0-9]{1,5})?(/[a-zA-Z0-9._~/%+-]*)?");

    private final RegistryTag tag;
    private final Action action;
    private final Optional<Login> login;
    private final TokenServers servers;
    private final Requests requests;
    private final Budget budget;
    private Optional<String> header = Optional.empty();

    Authorization(
            RegistryTag tag,
            Action action,
            Optional<Login> login,
            TokenServers servers,
            Requests requests,
            Budget budget) {
        this.tag = tag;
        this.action = action;
        this.login = login;
        this.servers = servers;
        this.requests = requests;
        this.budget = budget;
    }

    /** The {@code Authorization} header for the next request. */
    Optional<String> header() {
        return header;
    }

    /** Whether a token server has accepted the login. */
    boolean hasToken() {
        return header.filter(value -> value.startsWith("Bearer ")).isPresent();
    }

    /** The fix for an authentication failure. */
    String advice() {
        return login.isPresent()
                ? "check that the credentials in the Registry's Secret are valid and have " + action.verb()
                        + " permission for the repository"
                : "the request had no credentials; add username and password, or a .dockerconfigjson with this host, to the Secret in spec.solarSecretRef of the Registry";
    }

    /** Prepares the header for one of the challenges. Returns false if none can be met. */
    boolean canMeet(List<String> challenges) throws RegistryException, InterruptedException {
        Optional<Challenge> challenge = Challenge.bestOf(challenges);
        if (challenge.isEmpty()) {
            return false;
        }
        header = challenge.get().isBearer() ? Optional.of("Bearer " + token(challenge.get())) : login.map(Login::basic);
        return header.isPresent();
    }

    private String token(Challenge challenge) throws RegistryException, InterruptedException {
        URI server = tokenServer(challenge);
        HttpRequest.Builder request = HttpRequest.newBuilder(server).GET();
        login.ifPresent(given -> request.header("Authorization", given.basic()));
        Reply reply = exchange(request.build());
        String message =
                "the token server " + server.getAuthority() + " of " + tag.host() + " returned HTTP " + reply.phrase();
        if (reply.status() == 401 || reply.status() == 403) {
            throw RegistryException.ofCredentials(message + ": " + advice());
        }
        if (!reply.isSuccess()) {
            throw RegistryException.ofRegistry(message + "; retrying").retryAfter(reply.retryAfter());
        }
        return token(reply.json()).orElseThrow(() -> RegistryException.ofRegistry(message + " without a valid token"));
    }

    private Reply exchange(HttpRequest request) throws RegistryException, InterruptedException {
        try {
            return Reply.of(requests.send(request, budget));
        } catch (RequestFailedException e) {
            throw RegistryException.of(e);
        }
    }

    private URI tokenServer(Challenge challenge) throws RegistryException {
        String realm = challenge.parameter("realm").orElse("");
        String needed = "repository:" + tag.repository() + ":pull," + action.verb();
        // A push starts with a read, whose challenge names the pull scope only.
        String scope =
                action == Action.PUSH ? needed : challenge.parameter("scope").orElse(needed);
        String query = challenge
                        .parameter("service")
                        .map(service -> "service=" + encoded(service) + "&")
                        .orElse("")
                + "scope=" + encoded(scope);
        URI server = Optional.of(realm)
                .filter(address -> REALM.matcher(address).matches())
                .filter(address -> address.startsWith("https:") || tag.scheme() == RegistryTag.Scheme.HTTP)
                .flatMap(address -> WebAddress.parse(address + "?" + query))
                .orElseThrow(
                        () -> RegistryException.ofRegistry(
                                tag.host()
                                        + " requires a token server whose URL is invalid or not HTTPS; correct the registry's token realm"));
        if (!servers.areFor(tag.host(), server.getHost())) {
            throw RegistryException.ofRegistry(tag.host() + " requires the token server " + server.getHost()
                    + ", which is not trusted because it is outside the registry's domain; run the operator with --token-servers="
                    + server.getHost() + " to trust it with the credentials");
        }
        return server;
    }

    private static Optional<String> token(JsonNode response) {
        return Stream.of("token", "access_token")
                .map(field -> response.path(field).asText())
                .filter(TOKEN.asMatchPredicate())
                .findFirst();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
