package io.fleetgate.dryrun.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.dryrun.plan.TargetPlan;
import io.fleetgate.rollout.change.ReleaseChange;
import io.fleetgate.rollout.change.Rollout;
import io.fleetgate.rollout.chart.DeliveryChange;
import io.fleetgate.rollout.conflict.Candidate;

/** The targets and rollouts of a plan as JSON. */
final class TargetJson {

    private TargetJson() {}

    static ObjectNode of(TargetPlan target) {
        ObjectNode node = changes(target);
        node.set("accepted", Json.array(target.after().accepted(), ResolutionJson::accepted));
        node.set("rejected", Json.array(target.after().rejected(), ResolutionJson::rejected));
        ArrayNode before = node.putArray("before");
        target.pause()
                .map(TargetPlan.Pause::running)
                .orElse(target.before())
                .accepted()
                .forEach(candidate -> before.add(release(candidate).put("uniqueName", candidate.uniqueName())));
        return node;
    }

    /** Only what changes, without the bindings of the target. */
    static ObjectNode changes(TargetPlan target) {
        ObjectNode node = Json.object()
                .put("target", target.target().toString())
                .put("change", target.change().wireName());
        node.set("releases", Json.array(target.releases(), TargetJson::of));
        if (!target.delivery().isEmpty()) {
            target.delivery().stream().map(DeliveryChange::wireName).forEach(node.putArray("delivery")::add);
        }
        if (target.pause().isPresent()) {
            node.put("paused", true);
        }
        target.waiting().ifPresent(waiting -> node.set("waiting", changes(waiting)));
        return node;
    }

    static ObjectNode of(Rollout rollout) {
        return Json.object()
                .put("change", rollout.description().type().wireName())
                .put("uniqueName", rollout.changes().firstEntry().getValue().uniqueName())
                .put("downgrade", rollout.description().isDowngrade())
                .put("targets", rollout.changes().size())
                .put("text", rollout.text());
    }

    static ObjectNode of(ReleaseChange change) {
        ObjectNode node = Json.object()
                .put("uniqueName", change.uniqueName())
                .put("change", change.type().wireName());
        change.before().ifPresent(old -> node.set("from", release(old)));
        change.after().ifPresent(next -> node.set("to", release(next)));
        if (change instanceof ReleaseChange.Switch each) {
            each.changed().forEach(node.putArray("changed")::add);
            node.put("downgrade", each.isDowngrade());
        }
        return node;
    }

    private static ObjectNode release(Candidate candidate) {
        return Json.object()
                .put("release", candidate.release().toString())
                .put("version", candidate.content().version());
    }
}
