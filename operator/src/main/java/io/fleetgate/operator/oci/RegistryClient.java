package io.fleetgate.operator.oci;

import io.fleetgate.core.text.PrintableText;
import io.fleetgate.operator.oci.http.Budget;
import io.fleetgate.operator.oci.http.Network;
import io.fleetgate.operator.oci.http.Requests;
import io.fleetgate.operator.runtime.gateway.Fence;
import io.fleetgate.rollout.chart.name.RegistryAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Pushes charts, and finds and deletes tags. Thread-safe. When this replica stops leading, it cancels its requests and starts none. */
public final class RegistryClient implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Requests requests;
    private final TokenServers servers;
    private final Fence fence;
    private final Duration timeout;

    public RegistryClient(Network network, TokenServers servers, Fence fence) {
        this(network, servers, fence, TIMEOUT);
    }

    /**
     * Uses another timeout.
     *
     * @param timeout covers all requests about one tag
     */
    RegistryClient(Network network, TokenServers servers, Fence fence, Duration timeout) {
        this.requests = new Requests(network);
        this.servers = servers;
        this.fence = fence;
        this.timeout = timeout;
    }

    /** Opens the repository of a tag for a push. Sends nothing yet. */
    public ChartRepository open(RegistryTag tag, Optional<Login> login) throws RegistryException {
        if (!tag.hasHost()) {
            throw RegistryException.ofRegistry(invalidHost(tag.host()));
        }
        if (!tag.isPossible()) {
            throw RegistryException.ofRegistry(
                            PrintableText.quoted(tag.phrase())
                                    + " is not a valid repository and tag; shorten the name of the Release or Target, or correct the path in spec.hostname of the Registry")
                    .ofOneRepository();
        }
        return new ChartRepository(tag, session(tag, Action.PUSH, login));
    }

    /** Lists the repository of a tag that is to be deleted. Empty if the host or the tag is invalid. */
    public List<String> siblings(RegistryTag tag, Optional<Login> login)
            throws RegistryException, InterruptedException {
        return tag.hasHost() && tag.isPossible()
                ? new ChartRepository(tag, session(tag, Action.DELETE, login)).tags()
                : List.of();
    }

    /** Deletes a tag and waits for the result. Idempotent. */
    public TagResponse delete(RegistryTag tag, Optional<Login> login) throws InterruptedException {
        if (!tag.hasHost()) {
            return new TagResponse.Failed(TagResponse.Fault.REGISTRY, invalidHost(tag.host()));
        }
        if (!tag.isPossible()) {
            return new TagResponse.Absent();
        }
        return answer(tag, login, TagRequests::delete);
    }

    /**
     * Checks whether a tag exists. A tag that cannot be checked because of an invalid address or missing permission
     * counts as present: it could not have been deleted either.
     */
    public TagResponse head(RegistryTag tag, Optional<Login> login) throws InterruptedException {
        TagResponse answer =
                tag.hasHost() && tag.isPossible() ? answer(tag, login, TagRequests::check) : new TagResponse.Present();
        return answer instanceof TagResponse.Failed(TagResponse.Fault fault, var _)
                        && fault == TagResponse.Fault.CREDENTIALS
                ? new TagResponse.Present()
                : answer;
    }

    private TagResponse answer(RegistryTag tag, Optional<Login> login, Operation operation)
            throws InterruptedException {

        try {
            return operation.of(new TagRequests(tag, session(tag, Action.DELETE, login)));
        } catch (RegistryException failure) {
            return failure.answer();
        }
    }

    private Session session(RegistryTag tag, Action action, Optional<Login> login) {
        Budget budget = new Budget(timeout, fence);
        return new Session(tag, new Authorization(tag, action, login, servers, requests, budget), requests, budget);
    }

    @FunctionalInterface
    private interface Operation {
        TagResponse of(TagRequests requests) throws RegistryException, InterruptedException;
    }

    private static String invalidHost(String host) {
        return RegistryAddress.holdsLogin(host)
                ? "spec.hostname of the Registry contains a user name or a password; remove it, and put the"
                        + " credentials in the Secret in spec.solarSecretRef"
                : "'" + host + "' is not a valid registry host; correct spec.hostname of the Registry";
    }

    /** Cancels the requests in flight. */
    @Override
    public void close() {
        requests.close();
    }
}
