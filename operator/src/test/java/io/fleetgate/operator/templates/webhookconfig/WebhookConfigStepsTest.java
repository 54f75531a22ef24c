package io.fleetgate.operator.templates.webhookconfig;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fleetgate.core.write.Step;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookConfigStepsTest {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String WANTED =
            "{metadata: {name: fleetgate-watched}, webhooks: [{name: a.watched.fleetgate.io, timeoutSeconds: 10, "
                    + "objectSelector: {}, matchConditions: []}]}";

    @Test
    void missingConfigIsApplied() throws Exception {
        assertThat(steps(WANTED, ""))
                .singleElement()
                .isInstanceOfSatisfying(
                        Step.Apply.class,
                        apply ->
                                assertThat(apply.id()).hasToString("ValidatingWebhookConfiguration fleetgate-watched"));
    }

    @Test
    void defaultsOfTheApiServerAndLabelsOfOthersAreNoDifference() throws Exception {
        assertThat(steps(WANTED, """
                metadata: {name: fleetgate-watched, uid: u, labels: {theirs: x}}
                webhooks: [{name: a.watched.fleetgate.io, timeoutSeconds: 10, objectSelector: {}}]
                """)).isEmpty();
    }

    @Test
    void aWebhookThatDiffersIsMissingOrIsNotWantedIsApplied() throws Exception {
        assertThat(
                        steps(
                                WANTED,
                                "{metadata: {name: fleetgate-watched}, webhooks: [{name: a.watched.fleetgate.io, timeoutSeconds: 5}]}"))
                .hasSize(1);
        assertThat(steps(WANTED, "{metadata: {name: fleetgate-watched}, webhooks: []}"))
                .hasSize(1);
        assertThat(
                        steps(
                                WANTED,
                                "{metadata: {name: fleetgate-watched}, webhooks: [{name: a.watched.fleetgate.io, timeoutSeconds: 10}, {name: b.watched.fleetgate.io}]}"))
                .hasSize(1);
    }

    @Test
    void narrowedSelectorIsReverted() throws Exception {
        assertThat(steps(WANTED, stored("objectSelector: {matchLabels: {judge: me}}")))
                .singleElement()
                .isInstanceOf(Step.Apply.class);
    }

    /** An apply alone would keep the list entries of other managers. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "matchConditions: [{name: never, expression: 'false'}]",
                "objectSelector: {}}, {name: other.example.org"
            })
    void foreignListEntriesCauseDeleteAndApply(String theirs) throws Exception {
        assertThat(steps(WANTED, stored(theirs)))
                .hasSize(2)
                .satisfies(steps -> assertThat(steps.getFirst()).isInstanceOf(Step.Delete.class))
                .satisfies(steps -> assertThat(steps.getLast()).isInstanceOf(Step.Apply.class));
    }

    @Test
    void unwantedConfigIsDeletedByUid() throws Exception {
        assertThat(steps("", "{metadata: {name: fleetgate-watched, uid: u7}}"))
                .singleElement()
                .isInstanceOfSatisfying(
                        Step.Delete.class,
                        delete -> assertThat(delete.object().metadata().uid()).isEqualTo("u7"));
    }

    @Test
    void nothingIsDoneWhereNothingIsWantedAndNothingIsThere() throws Exception {
        assertThat(steps("", "")).isEmpty();
    }

    private static String stored(String more) {
        return "{metadata: {name: fleetgate-watched, uid: u7}, "
                + "webhooks: [{name: a.watched.fleetgate.io, timeoutSeconds: 10, " + more + "}]}";
    }

    private static List<Step.Write> steps(String wanted, String stored) throws JsonProcessingException {
        return WebhookConfigSteps.of(object(wanted), object(stored));
    }

    private static Optional<ObjectNode> object(String yaml) throws JsonProcessingException {
        return yaml.isEmpty() ? Optional.empty() : Optional.of((ObjectNode) YAML.readTree(yaml));
    }
}
