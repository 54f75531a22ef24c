package io.fleetgate.dryrun.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.ObjectId;
import io.fleetgate.rollout.binding.EffectiveBinding;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.explain.BindingOutcome;
import io.fleetgate.rollout.explain.FixStep;
import io.fleetgate.rollout.explain.SuggestedFix;
import io.fleetgate.rollout.explain.VerifiedFix;
import io.fleetgate.rollout.resolution.Rejection;
import io.fleetgate.rollout.selection.Selection;

/** The accepted and rejected bindings of a target as JSON, with suggested fixes in explanations. */
final class ResolutionJson {
    private ResolutionJson() {}

    static ObjectNode accepted(Candidate candidate) {
        return Json.object()
                .put("uniqueName", candidate.uniqueName())
                .put("release", candidate.release().toString())
                .put("version", candidate.content().version())
                .put("binding", candidate.binding().toString())
                .put("priority", candidate.priority());
    }

    /** Omits unique name, version and priority if the binding could not compete. */
    static ObjectNode rejected(Rejection rejection) {
        ObjectNode node = Json.object()
                .put("release", rejection.release().toString())
                .put("binding", rejection.binding().toString())
                .put("reason", rejection.reason().wireName())
                .put("rule", rejection.rule());
        rejection
                .candidate()
                .ifPresent(candidate -> node.put("uniqueName", candidate.uniqueName())
                        .put("version", candidate.content().version())
                        .put("priority", candidate.priority()));
        rejection.by().ifPresent(by -> node.put("by", by.toString()));
        return node;
    }

    static ObjectNode skipped(Selection.Skipped cause) {
        return Json.object().put("reason", cause.reason()).put("message", cause.message());
    }

    static ObjectNode outcome(BindingOutcome outcome) {
        ObjectNode node = outcome.rejection()
                .map(ResolutionJson::rejected)
                .orElseGet(() -> accepted(outcome.candidate().orElseThrow()))
                .put("accepted", outcome.isAccepted())
                .put("rule", outcome.rule())
                .put("exists", outcome.binding() instanceof EffectiveBinding.Kept);
        outcome.binding().owner().ifPresent(profile -> node.put("profile", profile.toString()));
        outcome.suggestion().ifPresent(suggestion -> node.set("toWin", suggestion(suggestion)));
        return node;
    }

    private static ObjectNode suggestion(SuggestedFix suggestion) {
        ObjectNode node = Json.object().put("note", suggestion.note());
        return node.set("remedies", Json.array(suggestion.fixes(), ResolutionJson::remedy));
    }

    private static ObjectNode remedy(VerifiedFix remedy) {
        ObjectNode node = Json.object().put("sentence", remedy.sentence());
        return node.set("steps", Json.array(remedy.steps(), ResolutionJson::step));
    }

    private static ObjectNode step(FixStep step) {
        ObjectNode node = Json.object().put("action", step.verb().wireName()).put("sentence", step.sentence());
        node.set("object", Json.id(new ObjectId(step.kind(), step.key())));
        if (step.verb() != FixStep.Verb.DELETE) {
            node.set("document", step.document());
        }
        return node;
    }
}
