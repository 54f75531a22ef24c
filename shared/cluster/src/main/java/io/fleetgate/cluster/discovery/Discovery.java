package io.fleetgate.cluster.discovery;

import io.fabric8.kubernetes.api.model.APIGroup;
import io.fabric8.kubernetes.api.model.APIGroupList;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fleetgate.cluster.read.ApiServer;
import io.fleetgate.cluster.read.ReadFailure;
import io.fleetgate.templates.watched.watch.GroupVersionResource;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** A discovery client. It queries one group version at a time, so an unavailable group does not affect the others. */
public final class Discovery {
    private final ApiServer server;

    public Discovery(ApiServer server) {
        this.server = server;
    }

    /** The URL path of a group version. */
    public static String path(String apiVersion) {
        return (apiVersion.indexOf('/') < 0 ? "api/" : "apis/") + apiVersion;
    }

    /** All served group versions, in {@code apiVersion} form. */
    public Set<String> apiVersions() throws IOException {
        Set<String> served = new LinkedHashSet<>();
        served.add("v1");
        for (APIGroup group : server.read("apis", APIGroupList.class).getGroups()) {
            group.getVersions().forEach(version -> served.add(Objects.toString(version.getGroupVersion(), "")));
        }
        return served;
    }

    /** The resources of a group version, without subresources. */
    public List<ServedResource> resources(String apiVersion) throws IOException {
        return server.read(path(apiVersion), APIResourceList.class).getResources().stream()
                .map(served -> new ServedResource(
                        Objects.toString(served.getName(), ""),
                        Objects.toString(served.getKind(), ""),
                        Boolean.TRUE.equals(served.getNamespaced()),
                        served.getVerbs()))
                .filter(served -> !served.name().contains("/"))
                .toList();
    }

    /**
     * Looks up a resource, uncached.
     *
     * @throws ReadFailure with {@code isNotFound} if it is not served; other failures are inconclusive
     */
    public ServedResource find(GroupVersionResource wanted) throws IOException {
        return resources(wanted.apiVersion()).stream()
                .filter(served -> served.name().equals(wanted.resource()))
                .findFirst()
                .orElseThrow(() -> ReadFailure.notServed("the API server does not serve " + wanted
                        + "; check that the CRD is installed and has this version"));
    }
}
