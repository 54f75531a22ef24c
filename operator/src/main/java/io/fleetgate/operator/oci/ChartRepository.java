package io.fleetgate.operator.oci;

import io.fleetgate.operator.oci.http.WebAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The repository of one tag, opened to push a chart to that tag. All calls share one time limit. */
public final class ChartRepository {

    /** Small enough for a page of the longest tags to fit into a response. */
    private static final int TAGS_PER_PAGE = 500;

    private static final Pattern NEXT_PAGE = Pattern.compile("<([^>]+)>\\s*;\\s*rel=\"?next\"?");

    private final RegistryTag tag;
    private final Session session;

    /** A stored manifest. */
    public record Manifest(String json, Map<String, String> annotations) {}

    ChartRepository(RegistryTag tag, Session session) {
        this.tag = tag;
        this.session = session;
    }

    /**
     * Whether the tag points at exactly this chart. Some registries return 403 for a missing tag, so that counts as
     * absent.
     */
    public boolean has(ChartPackage chart) throws RegistryException, InterruptedException {
        Reply head = session.exchange("HEAD", tag.manifest(tag.name()));
        return head.status() != 404
                && head.status() != 403
                && require(head, "reading")
                        .digest()
                        .filter(chart.digest()::equals)
                        .isPresent();
    }

    /** Every tag of the repository. A repository that does not exist has none. */
    public List<String> tags() throws RegistryException, InterruptedException {
        List<String> tags = new ArrayList<>();
        URI page = tag.endpoint("tags/list?n=" + TAGS_PER_PAGE);
        while (true) {
            Reply reply = session.exchange("GET", page);
            if (reply.status() == 404 && tags.isEmpty() && isFromRegistry(reply)) {
                return tags;
            }
            if (!require(reply, "listing the tags for").json().isObject()) {
                throw RegistryException.ofRegistry(
                        tag.host() + " returned a tag list that is not JSON; correct spec.hostname of the Registry");
            }
            reply.json().path("tags").forEach(name -> tags.add(name.asText()));
            Matcher next = NEXT_PAGE.matcher(String.join(",", reply.headers().allValues("Link")));
            if (!next.find()) {
                return tags;
            }
            page = resolve(page, next.group(1));
        }
    }

    /** The manifest of a tag that {@link #tags} has listed. */
    public Manifest manifest(String name) throws RegistryException, InterruptedException {
        Reply reply = require(session.exchange("GET", tag.manifest(name)), "reading the bootstrap that precedes");
        Map<String, String> annotations = new HashMap<>();
        reply.json().path("annotations").forEachEntry((key, value) -> annotations.put(key, value.asText()));
        return new Manifest(reply.body(), annotations);
    }

    /** Uploads the blobs, then points the tag at the chart. An interrupted push leaves the tag as it was. */
    public void push(ChartPackage chart) throws RegistryException, InterruptedException {
        for (ChartPackage.Blob blob : chart.blobs()) {
            URI uploads = tag.endpoint("blobs/uploads/");
            Reply started = expect(202, session.exchange("POST", uploads));
            URI upload =
                    resolve(uploads, started.headers().firstValue("Location").orElse(""));
            URI withDigest =
                    URI.create(upload + (upload.getRawQuery() == null ? "?" : "&") + "digest=" + blob.digest());
            expect(201, session.exchange("PUT", withDigest, "application/octet-stream", blob.bytes()));
        }
        byte[] manifest = chart.manifest().getBytes(StandardCharsets.UTF_8);
        expect(201, session.exchange("PUT", tag.manifest(tag.name()), ChartPackage.MANIFEST_TYPE, manifest));
    }

    /** A proxy in front of the registry may return 404 too. */
    private boolean isFromRegistry(Reply notFound) throws RegistryException, InterruptedException {
        return notFound.json().has("errors")
                || session.exchange("GET", tag.root()).isOfRegistry();
    }

    /** Resolves a URL from the registry. An HTTPS registry cannot redirect a chart to plain HTTP. */
    private URI resolve(URI base, String reference) throws RegistryException {
        return WebAddress.resolve(base, reference)
                .filter(address ->
                        "https".equals(address.getScheme()) || base.getScheme().equals(address.getScheme()))
                .orElseThrow(() -> RegistryException.ofRegistry(tag.host()
                        + " returned a Location or Link header that is missing, invalid or not HTTPS;"
                        + " behind a load balancer, configure the registry's external URL or X-Forwarded-Proto"));
    }

    /**
     * A login page or a proxy may return 200 for anything, so a write needs the status that the OCI specification
     * names.
     */
    private Reply expect(int status, Reply reply) throws RegistryException {
        if (reply.status() != status) {
            throw failure(reply, "pushing");
        }
        return reply;
    }

    private Reply require(Reply reply, String action) throws RegistryException {
        if (!reply.isSuccess()) {
            throw failure(reply, action);
        }
        return reply;
    }

    /** A failure of the whole registry is reported on other tasks too, so its message names no tag. */
    private RegistryException failure(Reply reply, String action) {
        String answer = tag.host() + " returned HTTP " + reply.phrase();
        String ofTag = answer + " when " + action + " " + tag.phrase() + "; ";
        if (reply.isRedirect()) {
            return RegistryException.ofRegistry(answer + " with a redirect to " + reply.destination()
                    + "; correct spec.hostname or spec.plainHTTP of the Registry");
        }
        return switch (reply.status()) {
            // With a token the login is valid, and lacks permission for this repository.
            case 401 ->
                session.hasToken()
                        ? RegistryException.ofCredentials(ofTag + session.loginAdvice())
                                .ofOneRepository()
                        : RegistryException.ofCredentials(answer + "; " + session.loginAdvice());
            case 403 ->
                RegistryException.ofCredentials(ofTag + session.loginAdvice()).ofOneRepository();
            case 429 ->
                RegistryException.ofRegistry(answer + "; raise its rate limit if the error persists")
                        .retryAfter(reply.retryAfter());
            case 502, 503, 504 ->
                RegistryException.ofRegistry(answer + "; check the registry's health if the error persists")
                        .retryAfter(reply.retryAfter());
            case 404 ->
                RegistryException.ofRegistry(ofTag
                                + "create the repository or its project, or correct spec.hostname of the Registry")
                        .ofOneRepository();
            default ->
                RegistryException.ofRegistry(
                                ofTag
                                        + "check the registry's log, and that it accepts Helm charts and lets tags be overwritten")
                        .ofOneRepository();
        };
    }
}
