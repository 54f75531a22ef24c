package io.fleetgate.webhook.api;

import io.fleetgate.webhook.http.ErrorCode;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;

/**
 * A parameter in the query.
 *
 * @param pattern what each value matches as a whole
 */
public record Parameter(String name, String pattern, boolean isRepeatable, String description) {
    /** The value of one that is given once at most; a wrong one is told which {@code form} it must have. */
    public Optional<String> in(Context context, String form) {
        List<String> values = context.queryParams(name);
        if (values.size() > 1 || !values.stream().allMatch(value -> value.matches(pattern))) {
            throw ErrorCode.MALFORMED_REQUEST.refusal(name + " must be " + form);
        }
        return values.stream().findFirst();
    }
}
