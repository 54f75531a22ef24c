package io.fleetgate.tenancy.ceiling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.Quantity;
import io.fleetgate.api.openbao.LimitRangeSpec;
import io.fleetgate.core.object.FieldName;
import io.fleetgate.core.object.NewObject;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.text.PrintableText;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The {@code spec.limitRange} of a tenant. The rules are those of {@code ValidateLimitRange} in Kubernetes. */
public final class LimitRanges {

    private static final String RATIO = "maxLimitRequestRatio";
    private static final List<String> ASCENDING = List.of("min", "defaultRequest", "default", "max");
    private static final List<String> AMOUNTS =
            Stream.concat(ASCENDING.stream(), Stream.of(RATIO)).toList();
    private static final Pattern OF_CONTAINERS = Pattern.compile("cpu|memory|ephemeral-storage|hugepages-\\w+");
    private static final Pattern OF_OTHERS = Pattern.compile(OF_CONTAINERS + "|storage");

    private LimitRanges() {}

    /** The spec of the LimitRange as it will be stored, with the defaults that an API server derives for containers. */
    public static ObjectNode stored(LimitRangeSpec range) {
        ObjectNode spec = NewObject.json(range);
        for (JsonNode item : spec.path("limits")) {
            AMOUNTS.forEach(field -> Amounts.normalize(item, field));
            if (item.path("type").asText().equals("Container")) {
                derive(item, "default", "max");
                derive(item, "defaultRequest", "default");
                derive(item, "defaultRequest", "min");
            }
        }
        return spec;
    }

    /** Reports what the API server would reject. */
    public static void check(LimitRangeSpec range, Consumer<Problem> problems) {
        if (range.limits().isEmpty()) {
            problems.accept(Problem.error(
                    "spec.limitRange.limits", Reason.REQUIRED, "must be set", "add an entry, or remove limitRange"));
        }
        Set<String> types = new HashSet<>();
        for (int index = 0; index < range.limits().size(); index++) {
            LimitRangeSpec.Item item = range.limits().get(index);
            String path = "spec.limitRange.limits[" + index + "]";
            if (!types.add(item.type())) {
                problems.accept(Problem.error(
                        path + ".type", Reason.DUPLICATE, "an earlier entry has this type", "merge the two entries"));
            }
            ofType(item, path).ifPresent(problems);
            checkAmounts(item, path, problems);
            checkRatios(item, path, problems);
        }
    }

    private static void derive(JsonNode item, String field, String source) {
        item.path(source)
                .forEachEntry((name, amount) -> item.withObjectProperty(field).putIfAbsent(name, amount));
    }

    private static Optional<Problem> ofType(LimitRangeSpec.Item item, String path) {
        return switch (item.type()) {
            case "Container" -> Optional.empty();
            case "Pod" ->
                item.defaultLimit().isEmpty() && item.defaultRequest().isEmpty()
                        ? Optional.empty()
                        : Optional.of(Problem.invalid(
                                path, "type Pod does not support defaults", "set them on type Container"));
            case "PersistentVolumeClaim" ->
                item.min().containsKey("storage") || item.max().containsKey("storage")
                        ? Optional.empty()
                        : Optional.of(Problem.error(
                                path, Reason.REQUIRED, "has no storage limit", "set min.storage or max.storage"));
            default ->
                Amounts.isQualified(item.type())
                        ? Optional.empty()
                        : Optional.of(Problem.invalid(
                                path + ".type",
                                PrintableText.quoted(item.type()) + " is not a valid limit type",
                                "use Container, Pod or PersistentVolumeClaim"));
        };
    }

    private static void checkAmounts(LimitRangeSpec.Item item, String path, Consumer<Problem> problems) {
        ObjectNode written = NewObject.json(item);
        Pattern standard = Set.of("Container", "Pod").contains(item.type()) ? OF_CONTAINERS : OF_OTHERS;
        AMOUNTS.forEach(field -> Amounts.check(written.path(field), path + "." + field, standard, problems));
        ASCENDING.forEach(field -> written.path(field)
                .forEachEntry((name, amount) -> ASCENDING.stream()
                        .dropWhile(lower -> !lower.equals(field))
                        .filter(higher ->
                                Quantity.exceeds(amount, written.path(higher).path(name)))
                        .findFirst()
                        .ifPresent(higher -> problems.accept(Problem.error(
                                FieldName.below(path + "." + field, name),
                                Reason.CONTRADICTION,
                                "must not be greater than " + higher,
                                "keep " + String.join(" <= ", ASCENDING))))));
    }

    private static void checkRatios(LimitRangeSpec.Item item, String path, Consumer<Problem> problems) {
        JsonNode stored = stored(new LimitRangeSpec(List.of(item))).at("/limits/0");
        item.maxLimitRequestRatio().forEach((name, ratio) -> {
            if (amount(ratio) < 1
                    || amount(ratio)
                            > amount(stored.path("max").path(name))
                                    / amount(stored.path("min").path(name))) {
                problems.accept(Problem.invalid(
                        FieldName.below(path + "." + RATIO, name),
                        "is out of range",
                        "keep it between 1 and max / min"));
            }
        });
        item.defaultRequest().forEach((name, request) -> {
            if ((Amounts.isExtended(name) || name.startsWith("hugepages-"))
                    && Quantity.exceeds(stored.path("default").path(name), request)) {
                problems.accept(Problem.error(
                        FieldName.below(path + ".defaultRequest", name),
                        Reason.CONTRADICTION,
                        "is less than default, but this resource cannot be overcommitted",
                        "make it the same as default"));
            }
        });
    }

    /** Returns NaN for an absent or invalid quantity, so that every comparison with it is false. */
    private static double amount(JsonNode written) {
        return Quantity.of(written)
                .map(quantity -> quantity.thousandths().doubleValue() / 1000)
                .orElse(Double.NaN);
    }
}
