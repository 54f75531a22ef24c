package io.fleetgate.webhook.watched;

import io.fleetgate.admission.Verdict;
import io.fleetgate.apply.status.DeletionWarning;
import io.fleetgate.object.FleetObject;
import io.fleetgate.object.ObjectKey;
import io.fleetgate.plan.rendered.ConfigChange;
import io.fleetgate.problem.Problem;
import io.fleetgate.redaction.SecretReads;
import io.fleetgate.scope.ConfigScope;
import io.fleetgate.scope.ScopePolicy;
import io.fleetgate.store.Change;
import io.fleetgate.templating.CompiledConfig;
import io.fleetgate.templating.TemplateConfig;
import io.fleetgate.templating.judgement.ConfigCheck;
import io.fleetgate.templating.judgement.ConfigJudge;
import io.fleetgate.templating.test.TestProblems;
import io.fleetgate.webhook.http.AnswerTime;
import java.util.List;
import java.util.Optional;

/** Judges a config that the rules allow by what it would render from the objects as they are, and by its tests. */
final class ConfigReview {
    private static final Verdict ALLOWED = new Verdict.Allowed(List.of());

    private final ScopePolicy policy;
    private final Checks checks;
    private final RenderTurns turns;
    private final TestReports reports;

    /** What is said of a config so far; it is empty where that does not compile, which is the rules' affair. */
    private record Reviewed(
            Optional<TemplateConfig> proposed, Optional<CompiledConfig> stored, List<Problem> problems) {}

    ConfigReview(ScopePolicy policy, Checks checks, RenderTurns turns, TestReports reports) {
        this.policy = policy;
        this.checks = checks;
        this.turns = turns;
        this.reports = reports;
    }

    /**
     * Judges a change.
     *
     * @throws io.fleetgate.store.UndecidableException when the time is over
     */
    Verdict judge(Change change, WatchedNow now, AnswerTime time) {
        if (change instanceof Change.Delete(FleetObject<?> config)) {
            return Verdict.of(DeletionWarning.of(config));
        }
        if (!ConfigChange.isOne(change)) {
            return ALLOWED;
        }
        ObjectKey key = change.key();
        ConfigScope scope = ConfigScope.of(key.namespace(), policy);
        ConfigCheck check = checks.of(key, scope, now.apis(), time);
        Reviewed reviewed =
                turns.await(turns.submit(key.namespace(), () -> render(change, scope, check, now, time)), time);
        return Verdict.of(reviewed.proposed()
                .map(config -> TestProblems.after(
                        reviewed.problems(), config, reviewed.stored(), each -> reports.of(each, scope, time)))
                .orElse(List.of()));
    }

    private static Reviewed render(
            Change change, ConfigScope scope, ConfigCheck check, WatchedNow now, AnswerTime time) {
        ConfigChange compiled = ConfigChange.of(change).orElseThrow();
        return compiled.after().orElseThrow() instanceof TemplateConfig config
                ? new Reviewed(
                        Optional.of(config),
                        compiled.before(),
                        new ConfigJudge(check, scope, now.resources()::of, new SecretReads(time.forDetails()))
                                .judge(config, compiled.before()))
                : new Reviewed(Optional.empty(), compiled.before(), List.of());
    }
}
