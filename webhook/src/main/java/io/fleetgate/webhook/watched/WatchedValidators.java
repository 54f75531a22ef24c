package io.fleetgate.webhook.watched;

import io.fleetgate.dryrun.plan.rendered.WatchedConfigs;
import io.fleetgate.templates.scope.ScopePolicy;
import io.fleetgate.templates.watched.ResourceReader;
import io.fleetgate.webhook.http.ResponseDeadline;
import io.fleetgate.webhook.validate.CallerTrust;
import io.fleetgate.webhook.validate.ResourceValidator;
import java.util.List;

/** Creates a validator for each request, bound to the configs at that moment. */
public final class WatchedValidators implements AutoCloseable {
    private final WatchedFeed feed;
    private final ScopePolicy policy;
    private final Checks checks;
    private final RenderLimiter limiter;
    private final TestReports reports;
    private final ConfigReview review;
    private final SkippedReviews skipped = new SkippedReviews();

    /** Does not take ownership of the feed. */
    public WatchedValidators(WatchedFeed feed, ScopePolicy policy, Haproxy haproxy) {
        this.feed = feed;
        this.policy = policy;
        this.checks = new Checks(haproxy);
        this.limiter = RenderLimiter.of(
                Runtime.getRuntime().maxMemory(), Runtime.getRuntime().availableProcessors(), policy.trusted());
        this.reports = new TestReports(checks, limiter);
        this.review = new ConfigReview(policy, checks, limiter, reports, this::reader);
    }

    /** Returns a validator for one request. */
    public ResourceValidator now(CallerTrust caller) {
        return caller == CallerTrust.NONE
                ? new WithoutTemplates(feed.now(), skipped::record)
                : new WatchedValidator(feed.now(), checks, limiter, review, caller);
    }

    /** The requests for which no template ran, because the caller was not authenticated. */
    public SkippedReviews skipped() {
        return skipped;
    }

    /** Reads what proposed configs would watch, for one request. It leaves half of the request's time for rendering. */
    public ResourceReader reader(ResponseDeadline time) {
        return feed.reader(time.left().dividedBy(2));
    }

    /**
     * Returns the current configs for a plan.
     *
     * @param time the deadline of the plan
     */
    public WatchedConfigs configs(ResourceReader reader, ResponseDeadline time) {
        WatchedSnapshot now = feed.now();
        return new WatchedConfigs(
                now.configs().completeness(),
                now.configs().configs(),
                now.resources(),
                policy,
                now.apis().names(),
                now.apis(),
                new RequestChecks(checks, reports, limiter, reader, time),
                feed.cluster(),
                List.of());
    }

    @Override
    public void close() {
        limiter.close();
    }
}
