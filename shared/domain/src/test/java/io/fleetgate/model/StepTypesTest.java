package io.fleetgate.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.write.Step;
import io.fleetgate.core.write.StepType;
import io.fleetgate.rollout.reconcile.TagStep;
import io.fleetgate.rollout.reconcile.WritableKinds;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The step types that the operator's RBAC role is based on are exactly those that occur. */
class StepTypesTest {
    private final RandomCases cases = new RandomCases(80);

    @Test
    void everyStepThatIsPossibleIsTakenInSomeFleetAndNoOther() {
        Set<String> taken = new TreeSet<>();

        cases.fleets(
                (fleet, policy) -> {
                    var settled = SimulatedOperator.settle(fleet.stored(), policy, step -> taken.add(name(step)));
                    settled.forEach(StepTypesTest::unpin);
                    var restored = SimulatedOperator.settle(
                            DesiredStates.withoutOwners(settled), policy, step -> taken.add(name(step)));
                    var _ = SimulatedOperator.settle(
                            withTargetsDeleted(restored), policy, step -> taken.add(name(step)));
                    return restored.isEmpty();
                },
                (fleet, policy) -> fleet.stored().isEmpty());

        assertThat(taken)
                .isEqualTo(Arrays.stream(StepType.values())
                        .flatMap(type -> WritableKinds.of(type).stream().map(kind -> name(type, kind)))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** Leaves their charts unused, which random histories seldom do. */
    private static List<ObjectNode> withTargetsDeleted(Collection<ObjectNode> objects) {
        List<ObjectNode> copies = objects.stream().map(ObjectNode::deepCopy).toList();
        copies.stream().filter(object -> Json.kind(object).equals("Target")).forEach(Json::terminate);
        return copies;
    }

    /** Removes the registry reference from a RenderBinding. */
    private static void unpin(ObjectNode object) {
        if (object.path("kind").asText().equals("RenderBinding")) {
            object.withObject("spec").remove("registryRef");
        }
    }

    private static String name(Step step) {
        return switch (step) {
            case Step.Write write -> name(StepType.of(write), write.id().kind());
            case TagStep tag -> name(tag.whenDone());
            default -> throw new AssertionError("unknown step " + step);
        };
    }

    private static String name(StepType type, Kind<?> kind) {
        return type + " " + kind.name();
    }
}
