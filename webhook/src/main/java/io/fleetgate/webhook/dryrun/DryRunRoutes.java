package io.fleetgate.webhook.dryrun;

import io.fleetgate.api.catalog.FleetgateKinds;
import io.fleetgate.core.document.Document;
import io.fleetgate.core.store.UndecidableException;
import io.fleetgate.dryrun.authz.CallerPermissions;
import io.fleetgate.dryrun.authz.ForbiddenException;
import io.fleetgate.dryrun.authz.VisiblePlanner;
import io.fleetgate.dryrun.plan.Plan;
import io.fleetgate.dryrun.plan.PlanBudget;
import io.fleetgate.dryrun.plan.PlanTooLargeException;
import io.fleetgate.dryrun.plan.Proposal;
import io.fleetgate.dryrun.report.Palette;
import io.fleetgate.dryrun.report.PlanFormat;
import io.fleetgate.dryrun.report.PlanHeader;
import io.fleetgate.dryrun.report.TextStyle;
import io.fleetgate.dryrun.request.DryRun;
import io.fleetgate.dryrun.request.DryRunOption;
import io.fleetgate.dryrun.request.DryRunOptions;
import io.fleetgate.dryrun.request.RefusedException;
import io.fleetgate.webhook.api.Endpoint;
import io.fleetgate.webhook.api.Parameter;
import io.fleetgate.webhook.http.Body;
import io.fleetgate.webhook.http.ClockDeadline;
import io.fleetgate.webhook.http.CompressedResponse;
import io.fleetgate.webhook.http.ErrorCode;
import io.fleetgate.webhook.http.ProblemException;
import io.fleetgate.webhook.http.ResponseDeadline;
import io.fleetgate.webhook.validate.ReviewedProposal;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code POST /v1/dry-run}. Returns HTTP 200 for every verdict, and 400 only for malformed input. */
public record DryRunRoutes(
        Planners planners, Uploads uploads, DryRunExecutor executor, Consumer<DryRunOutcome> observer) {
    private static final Logger LOG = LoggerFactory.getLogger(DryRunRoutes.class);
    private static final int FIRST_SERVER_ERROR = 500;
    private static final Parameter COLOR =
            new Parameter("color", "true|false", false, "Whether the text and diff formats use terminal colours.");

    /** Runs a dry-run with the planner of one request, and then releases what the planner has read. */
    @FunctionalInterface
    public interface Planners {
        Plan plan(
                CallerPermissions permissions,
                ResponseDeadline time,
                PlanBudget budget,
                Function<VisiblePlanner, Plan> dryRun);
    }

    /** The only part of a plan that is retained while the client reads the response. */
    private record Written(DryRunOutcome outcome, Map<String, String> headers, CompressedResponse body) {}

    public Endpoint endpoint() {
        Stream<Parameter> options = Stream.of(DryRunOption.values())
                .map(option -> new Parameter(
                        option.wireName(), option.pattern(), option.isRepeatable(), option.description()));
        return new Endpoint(
                HandlerType.POST,
                "/v1/dry-run",
                "dryRun",
                "Previews the effect of applying the documents.",
                Stream.concat(options, Stream.of(COLOR)).toList(),
                "plan",
                List.of(PlanFormat.values()),
                this::counted);
    }

    private String counted(Context context, CallerPermissions permissions, PlanFormat format) throws Exception {
        try {
            return dryRun(context, permissions, format).name().toLowerCase(Locale.ROOT);
        } catch (RefusedException e) {
            observer.accept(DryRunOutcome.REFUSED);
            throw (e.part() == RefusedException.Part.OPTIONS ? ErrorCode.MALFORMED_REQUEST : ErrorCode.MALFORMED_BODY)
                    .refusal(String.valueOf(e.getMessage()));
        } catch (ForbiddenException | PlanTooLargeException e) {
            observer.accept(DryRunOutcome.REFUSED);
            throw e;
        } catch (ProblemException e) {
            observer.accept(
                    e.problem().status() < FIRST_SERVER_ERROR ? DryRunOutcome.REFUSED : DryRunOutcome.UNDECIDED);
            throw e;
        } catch (UndecidableException e) {
            observer.accept(DryRunOutcome.UNDECIDED);
            throw e;
        }
    }

    private DryRunOutcome dryRun(Context context, CallerPermissions permissions, PlanFormat format) throws Exception {
        ClockDeadline time = ClockDeadline.of(executor.limit());
        DryRunOptions options = new DryRunOptions(Stream.of(DryRunOption.values())
                .collect(Collectors.toMap(option -> option, option -> context.queryParams(option.wireName()))));
        Palette palette =
                COLOR.in(context, "true or false").filter("true"::equals).isPresent() ? Palette.ANSI : Palette.PLAIN;
        try (PlanMemory.Share share = executor.memory().share()) {
            Written written;
            try (Body body = uploads.read(context)) {
                written = executor.threads().run(time.left(), () -> {
                    share.takeForDocuments(body.length());
                    Plan plan = planners.plan(
                            permissions,
                            time,
                            share,
                            planner -> new DryRun(planner, DryRunRoutes::reviewed, options)
                                    .plan(body.buffer(), body.length()));
                    return new Written(
                            DryRunOutcome.of(plan),
                            Stream.of(PlanHeader.values())
                                    .collect(Collectors.toMap(PlanHeader::wireName, header -> header.of(plan))),
                            CompressedResponse.of(rest ->
                                    format.write(plan, new TextStyle(palette, options.isVerbose()), time, rest)));
                });
            }
            share.shrinkTo(written.body().size());
            observer.accept(written.outcome());
            send(context.contentType(format.contentType()), written);
            return written.outcome();
        }
    }

    private static Proposal reviewed(Document review) {
        try {
            return ReviewedProposal.read(review, FleetgateKinds.CATALOG);
        } catch (ProblemException refused) {
            throw ErrorCode.MALFORMED_REVIEW.refusal("document " + review.index() + ", line " + review.line() + ": "
                    + refused.problem().detail());
        }
    }

    private static void send(Context context, Written written) {
        written.headers().forEach(context::header);
        try (OutputStream out = context.outputStream()) {
            written.body().writeTo(out);
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("client disconnected during the response");
        }
    }
}
