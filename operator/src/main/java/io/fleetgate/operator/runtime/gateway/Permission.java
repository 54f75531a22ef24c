package io.fleetgate.operator.runtime.gateway;

import java.util.List;

/**
 * One RBAC verb on one resource.
 *
 * @param resource the plural name, optionally followed by {@code /subresource}
 */
public record Permission(String group, String resource, String verb) {
    private static final int GROUP = 1;
    private static final int REST = 3;

    /**
     * Returns the permission that a write request needs.
     *
     * @param path the path of an object or collection: {@code
     *     apis/GROUP/VERSION/[namespaces/NAMESPACE/]PLURAL[/NAME[/SUB]]}
     */
    public static Permission ofWrite(String method, String path) {
        List<String> segments = List.of(path.split("/", -1));
        boolean isNamespaced = segments.get(REST).equals("namespaces") && segments.size() > REST + 2;
        List<String> rest = segments.subList(isNamespaced ? REST + 2 : REST, segments.size());
        String subresource = rest.size() > 2 ? "/" + rest.get(2) : "";
        return new Permission(segments.get(GROUP), rest.getFirst() + subresource, verb(method));
    }

    private static String verb(String method) {
        return switch (method) {
            case "POST" -> "create";
            case "PATCH" -> "patch";
            case "DELETE" -> "delete";
            default -> throw new IllegalArgumentException("not a write method: " + method);
        };
    }
}
