package io.fleetgate.dryrun.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.resolution.Rejection;
import io.fleetgate.rollout.selection.Selection;

/** The parts that plans and explanations share: accepted and rejected bindings of a target. */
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
}
