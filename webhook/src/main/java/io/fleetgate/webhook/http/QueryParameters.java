package io.fleetgate.webhook.http;

import io.fleetgate.core.text.PrintableText;
import io.javalin.http.Context;
import java.util.List;

/** Rejects unknown query parameters, because a misspelled one would silently change the response. */
public final class QueryParameters {
    private QueryParameters() {}

    /**
     * Checks that the request has only the known parameters.
     *
     * @throws ProblemException with HTTP 400 and the name of an unknown parameter
     */
    public static void requireOnly(Context context, List<String> known) {
        context.queryParamMap().keySet().stream()
                .filter(name -> !name.isEmpty() && !known.contains(name))
                .sorted()
                .findFirst()
                .ifPresent(name -> {
                    throw ErrorCode.MALFORMED_REQUEST.refusal("unknown query parameter " + PrintableText.quoted(name)
                            + "; use " + String.join(", ", known));
                });
    }
}
