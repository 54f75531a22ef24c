package io.fleetgate.webhook.api;

import io.fleetgate.core.text.PrintableText;
import io.fleetgate.dryrun.authz.CallerPermissions;
import io.fleetgate.dryrun.report.PlanFormat;
import io.fleetgate.webhook.access.AuthenticationFilter;
import io.fleetgate.webhook.http.Accept;
import io.fleetgate.webhook.http.ErrorCode;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One API operation. A POST operation takes documents as its body.
 *
 * @param schema the name of the published JSON schema of the response
 * @param formats the supported response formats, the default first
 */
public record Endpoint(
        HandlerType method,
        String path,
        String id,
        String summary,
        List<Parameter> parameters,
        String schema,
        List<PlanFormat> formats,
        Answer answer) {
    /** Writes the response body. */
    @FunctionalInterface
    public interface Answer {
        /** Returns a one-word outcome for the audit log. */
        String write(Context context, CallerPermissions permissions, PlanFormat format) throws Exception;
    }

    /** Registers the route behind the authentication filter. */
    public void addTo(RoutesConfig routes, AuthenticationFilter authentication) {
        routes.addHttpHandler(
                method, path, context -> authentication.pass(context, permissions -> serve(context, permissions)));
    }

    /** The endpoint's own parameters, plus {@code format}. */
    List<Parameter> allParameters() {
        return Stream.concat(parameters.stream(), Stream.of(format())).toList();
    }

    private String serve(Context context, CallerPermissions permissions) throws Exception {
        rejectUnknownParameters(context);
        PlanFormat format = format().in(context, "one of " + formats)
                .map(name -> PlanFormat.valueOf(name.toUpperCase(Locale.ROOT)))
                .orElseGet(() -> Accept.choose(context.header("Accept"), formats, PlanFormat::mediaType));
        context.header("Cache-Control", "no-store").header("X-Content-Type-Options", "nosniff");
        return answer.write(context, permissions, format);
    }

    private Parameter format() {
        return new Parameter(
                "format",
                formats.stream().map(PlanFormat::toString).collect(Collectors.joining("|")),
                false,
                "Response format. Overrides the Accept header.");
    }

    /** A misspelled parameter would otherwise silently change the response. */
    private void rejectUnknownParameters(Context context) {
        List<String> known = allParameters().stream().map(Parameter::name).toList();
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
