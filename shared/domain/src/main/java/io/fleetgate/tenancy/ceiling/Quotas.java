package io.fleetgate.tenancy.ceiling;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.api.Quantity;
import io.fleetgate.api.openbao.QuotaSpec;
import io.fleetgate.core.object.FieldName;
import io.fleetgate.core.object.NewObject;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.problem.Reason;
import io.fleetgate.core.text.PrintableText;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The {@code spec.quota} of a tenant. The rules are those of {@code ValidateResourceQuotaSpec} in Kubernetes. */
public final class Quotas {

    private static final String HARD = "spec.quota.hard";
    private static final String COMPUTE = "((requests|limits)\\.)?(cpu|memory)";
    private static final Pattern COUNTED = Pattern.compile(
            "pods|services(\\.nodeports|\\.loadbalancers)?|replicationcontrollers|resourcequotas|secrets|configmaps|persistentvolumeclaims");
    private static final Pattern STANDARD = Pattern.compile(COUNTED + "|" + COMPUTE
            + "|((requests|limits)\\.)?ephemeral-storage|requests\\.storage|(requests\\.)?hugepages-\\w+");
    private static final Pattern OF_PODS = Pattern.compile("pods|" + COMPUTE);

    /** The scopes, each with the standard resources that it can limit. */
    private static final SortedMap<String, Pattern> SCOPES = new TreeMap<>(Map.of(
            "Terminating", OF_PODS,
            "NotTerminating", OF_PODS,
            "BestEffort", Pattern.compile("pods"),
            "NotBestEffort", OF_PODS,
            "PriorityClass", OF_PODS,
            "CrossNamespacePodAffinity", OF_PODS,
            "VolumeAttributesClass", Pattern.compile("persistentvolumeclaims|requests\\.storage")));

    private Quotas() {}

    /** The spec of the ResourceQuota as it will be stored. */
    public static ObjectNode stored(QuotaSpec quota) {
        ObjectNode spec = NewObject.json(quota);
        Amounts.normalize(spec, "hard");
        return spec;
    }

    /** Reports what the API server would reject. */
    public static void check(QuotaSpec quota, Consumer<Problem> problems) {
        Amounts.check(stored(quota).path("hard"), HARD, STANDARD, problems);
        quota.hard().forEach((name, amount) -> {
            if ((COUNTED.matcher(name).matches() || Amounts.isExtended(name))
                    && !Quantity.of(amount).map(Quantity::isWhole).orElse(true)) {
                problems.accept(Problem.invalid(
                        FieldName.below(HARD, name),
                        "must be an integer because it is a count",
                        "write a whole number"));
            }
        });
        List<QuotaSpec.Expression> expressions = quota.scopeSelector().matchExpressions();
        String path = "spec.quota.scopeSelector.matchExpressions";
        checkScopes(quota, quota.scopes(), "spec.quota.scopes", problems);
        checkScopes(
                quota, expressions.stream().map(QuotaSpec.Expression::scopeName).toList(), path, problems);
        for (int index = 0; index < expressions.size(); index++) {
            if (!isWellFormed(expressions.get(index))) {
                problems.accept(
                        Problem.invalid(
                                path + "[" + index + "]",
                                "has an invalid combination of scopeName, operator and values",
                                "use Exists without values; PriorityClass and VolumeAttributesClass also allow DoesNotExist, and In or NotIn with values"));
            }
        }
    }

    private static void checkScopes(QuotaSpec quota, List<String> scopes, String path, Consumer<Problem> problems) {
        for (String scope : new TreeSet<>(scopes)) {
            Pattern limited = SCOPES.get(scope);
            if (limited == null) {
                problems.accept(Problem.invalid(
                        path,
                        PrintableText.quoted(scope) + " is not a valid scope",
                        "use one of " + String.join(", ", SCOPES.keySet())));
            } else if (scopes.contains("Not" + scope)) {
                problems.accept(Problem.error(
                        path,
                        Reason.CONTRADICTION,
                        "cannot combine " + scope + " and Not" + scope,
                        "keep one of the two"));
            } else {
                quota.hard().keySet().stream()
                        .filter(name -> !Amounts.isQualified(name)
                                && !limited.matcher(name).matches())
                        .forEach(name -> problems.accept(Problem.invalid(
                                FieldName.below(HARD, name),
                                "cannot be limited in scope " + scope,
                                "remove the resource or the scope")));
            }
        }
    }

    private static boolean isWellFormed(QuotaSpec.Expression expression) {
        boolean isOfAClass = expression.scopeName().endsWith("Class");
        return switch (expression.operator()) {
            case "Exists" -> expression.values().isEmpty();
            case "DoesNotExist" -> isOfAClass && expression.values().isEmpty();
            case "In", "NotIn" -> isOfAClass && !expression.values().isEmpty();
            default -> false;
        };
    }
}
