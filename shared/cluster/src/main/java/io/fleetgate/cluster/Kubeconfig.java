package io.fleetgate.cluster;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.Context;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One context of a list of kubeconfig files, with its cluster and its user. As in kubectl, the first file that defines a
 * name wins. Unsupported fields are rejected.
 */
record Kubeconfig(NamedContext context, NamedCluster cluster, NamedAuthInfo user) {

    /**
     * Reads the files and selects a context.
     *
     * @param name empty for the current context
     */
    static Kubeconfig read(List<Path> paths, Optional<String> name) {
        List<Config> files = paths.stream().map(Kubeconfig::parse).toList();
        String current = name.or(() -> files.stream()
                        .map(Config::getCurrentContext)
                        .filter(Kubeconfig::isSet)
                        .findFirst())
                .orElseThrow(
                        () -> new KubeconfigException("current-context is not set; run `kubectl config use-context`"));
        NamedContext context = find(files, "contexts", Config::getContexts, NamedContext::getName, current);
        Context names = Objects.requireNonNullElseGet(context.getContext(), Context::new);
        NamedCluster cluster = find(
                files,
                "clusters",
                Config::getClusters,
                NamedCluster::getName,
                Objects.requireNonNullElse(names.getCluster(), ""));
        NamedAuthInfo user = isSet(names.getUser())
                ? find(files, "users", Config::getUsers, NamedAuthInfo::getName, names.getUser())
                : new NamedAuthInfo();
        user.setUser(Objects.requireNonNullElseGet(user.getUser(), AuthInfo::new));
        checkCluster(Objects.requireNonNullElseGet(cluster.getCluster(), Cluster::new));
        checkUser(user.getUser());
        return new Kubeconfig(context, cluster, user);
    }

    /** A kubeconfig that has only these entries. */
    Config model() {
        Config model = new Config();
        model.setContexts(List.of(context));
        model.setClusters(List.of(cluster));
        model.setUsers(List.of(user));
        return model;
    }

    /** An empty value counts as absent, as in kubectl. */
    static boolean isSet(@Nullable String value) {
        return value != null && !value.isEmpty();
    }

    /** The entries of a list. kubectl writes an empty list as null. */
    static <T> Stream<T> each(@Nullable List<T> list) {
        return list == null ? Stream.empty() : list.stream();
    }

    private static Config parse(Path file) {
        try {
            return KubeConfigUtils.parseConfig(file.toAbsolutePath().toFile());
        } catch (RuntimeException e) {
            // The parser's exceptions can quote the file, including tokens and keys, so the cause is dropped.
            throw new KubeconfigException(
                    file.getFileName() + " is malformed or unreadable; check it with `kubectl config view`");
        }
    }

    private static <T> T find(
            List<Config> files,
            String field,
            Function<Config, List<T>> entries,
            Function<T, String> nameOf,
            String name) {
        for (Config file : files) {
            List<T> found = each(entries.apply(file))
                    .filter(entry -> name.equals(nameOf.apply(entry)))
                    .toList();
            if (found.size() > 1) {
                throw new KubeconfigException(field + " has several entries named \"" + name + "\"; keep one");
            }
            if (!found.isEmpty()) {
                return found.getFirst();
            }
        }
        throw new KubeconfigException(field + " has no entry named \"" + name + "\"; add it, or use another context");
    }

    private static void checkCluster(Cluster cluster) {
        String host = host(Objects.requireNonNullElse(cluster.getServer(), ""))
                .orElseThrow(() -> new KubeconfigException("server is not a complete URL; use https://HOST[:PORT]"));
        // The JDK's HTTP client always sends the host name of the URL.
        if (isSet(cluster.getTlsServerName()) && !cluster.getTlsServerName().equalsIgnoreCase(host)) {
            throw new KubeconfigException(
                    "tls-server-name is not supported; use that name in server, or connect through `kubectl proxy`");
        }
    }

    private static Optional<String> host(String server) {
        try {
            return server.matches("(?i)https?://.+")
                    ? Optional.ofNullable(new URI(server).getHost())
                    : Optional.empty();
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    private static void checkUser(AuthInfo user) {
        boolean hasKey = isSet(user.getClientKey()) || isSet(user.getClientKeyData());
        if (hasCertificate(user) && !hasKey) {
            throw new KubeconfigException("client-certificate has no key; set client-key or client-key-data");
        }
        if (isSet(user.getUsername()) != isSet(user.getPassword()) || (isSet(user.getUsername()) && hasToken(user))) {
            throw new KubeconfigException(
                    "username and password must be set together, and without a token; correct the user");
        }
        if (user.getAuthProvider() != null
                && !"oidc".equals(user.getAuthProvider().getName())) {
            throw new KubeconfigException("auth-provider is supported only for oidc; use the provider's exec plugin");
        }
        if (user.getAuthProvider() != null && user.getExec() != null) {
            throw new KubeconfigException("auth-provider and exec are mutually exclusive; remove one of them");
        }
        boolean hasExtra =
                user.getAsUserExtra() != null && !user.getAsUserExtra().isEmpty();
        if (!isSet(user.getAs())
                && (isSet(user.getAsUid()) || each(user.getAsGroups()).findAny().isPresent() || hasExtra)) {
            throw new KubeconfigException("as-uid, as-groups and as-user-extra need a user; set as");
        }
    }

    /** Whether the user has credentials of its own. kubectl then does not run the exec plugin. */
    boolean hasCredentials() {
        return hasToken(user.getUser())
                || hasCertificate(user.getUser())
                || isSet(user.getUser().getUsername());
    }

    private static boolean hasToken(AuthInfo user) {
        return isSet(user.getToken()) || isSet(user.getTokenFile());
    }

    private static boolean hasCertificate(AuthInfo user) {
        return isSet(user.getClientCertificate()) || isSet(user.getClientCertificateData());
    }
}
