package io.fleetgate.webhook.watched;

import io.fleetgate.plan.rendered.WatchedConfigs;
import io.fleetgate.scope.ScopePolicy;
import io.fleetgate.webhook.http.AnswerTime;
import io.fleetgate.webhook.validate.ResourceJudge;

/** What configs say, for each request as known when it is read. */
public final class WatchedJudges implements AutoCloseable {
    private final WatchedFeed feed;
    private final ScopePolicy policy;
    private final Checks checks;
    private final RenderTurns turns;
    private final TestReports reports;
    private final ConfigReview review;

    /** Judges over a feed, which belongs to the caller. */
    public WatchedJudges(WatchedFeed feed, ScopePolicy policy, Haproxy haproxy) {
        this.feed = feed;
        this.policy = policy;
        this.checks = new Checks(haproxy);
        this.turns = RenderTurns.of(
                Runtime.getRuntime().maxMemory(), Runtime.getRuntime().availableProcessors(), policy.trusted());
        this.reports = new TestReports(checks, turns);
        this.review = new ConfigReview(policy, checks, turns, reports);
    }

    /** A judge for one request. */
    public ResourceJudge now() {
        return new WatchedJudge(feed.now(), checks, turns, review);
    }

    /**
     * The configs themselves, for a plan.
     *
     * @param time until the plan has to be there
     */
    public WatchedConfigs configs(AnswerTime time) {
        WatchedNow now = feed.now();
        return new WatchedConfigs(
                now.configs().completeness(),
                now.configs().configs(),
                now.resources(),
                policy,
                now.apis().names(),
                now.apis(),
                new RequestChecks(checks, reports, turns, feed.cluster(), time));
    }

    @Override
    public void close() {
        turns.close();
    }
}
