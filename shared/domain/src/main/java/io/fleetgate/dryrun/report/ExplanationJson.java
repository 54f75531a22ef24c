package io.fleetgate.dryrun.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.explain.TargetExplanation;
import io.fleetgate.rollout.resolution.TargetResolution;

/** Writes a target's explanation as a {@code fleetgate.io/v1} {@code Explanation} in JSON. */
public final class ExplanationJson {
    private ExplanationJson() {}

    public static byte[] write(TargetExplanation explanation) {
        TargetResolution resolution = explanation.resolution();
        ObjectNode node = Json.object()
                .put("apiVersion", "fleetgate.io/v1")
                .put("kind", "Explanation")
                .put("target", resolution.target().toString());
        node.set("candidates", Json.array(explanation.outcomes(), ResolutionJson::outcome));
        node.set("accepted", Json.array(resolution.accepted(), winner -> winner(resolution, winner)));
        node.set("rejected", Json.array(resolution.rejected(), ResolutionJson::rejected));
        resolution.absent().forEach(node.putArray("absent")::add);
        if (!explanation.skipped().isEmpty()) {
            node.set(
                    "skipped",
                    Json.array(
                            explanation.skipped(),
                            each -> ResolutionJson.skipped(each.cause())
                                    .put("profile", each.profile().toString())));
        }
        if (explanation.pause().isPresent()) {
            node.put("paused", true).set("waiting", Json.array(explanation.waiting(), TargetJson::of));
        }
        if (!explanation.note().isEmpty()) {
            node.put("note", explanation.note());
        }
        return Json.pretty(node);
    }

    private static ObjectNode winner(TargetResolution resolution, Candidate winner) {
        ObjectNode node = ResolutionJson.accepted(winner).put("rule", resolution.rule(winner));
        resolution.runnerUp(winner.uniqueName()).ifPresent(next -> node.set("runnerUp", ResolutionJson.rejected(next)));
        return node;
    }
}
