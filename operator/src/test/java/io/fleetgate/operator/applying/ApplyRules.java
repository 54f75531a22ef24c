package io.fleetgate.operator.applying;

import static io.fleetgate.operator.applying.Rendered.SERVICE;
import static io.fleetgate.operator.applying.Rendered.STATUS_PATCH;
import static io.fleetgate.operator.applying.Rendered.map;
import static io.fleetgate.operator.applying.Rendered.maps;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.templates.apply.ApplyMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Contract tests for which requests the applier sends. */
public interface ApplyRules extends Staged {
    @Test
    default void inventoryIsWrittenFirstAndAnUnchangedSetSendsNoRequest() {
        Replica leader = leader();
        edge().apply(map("a", "v: one, w: two"));
        assertThat(leader.writes()).containsExactly(INVENTORY_WRITE, "PATCH configmaps/a", INVENTORY_WRITE);

        edge().apply(map("a", "w: two, v: one"));

        assertThat(leader.requests()).isEmpty();
    }

    @Test
    default void oneChangedObjectSendsOneRequest() {
        Replica leader = leaderOf(maps(30), map("a"));

        edge().apply(maps(30), map("a", "v: two"));

        assertThat(leader.requests()).containsExactly("PATCH configmaps/a");
        assertThat(value("a")).isEqualTo("two");
    }

    @Test
    default void changeOfAWatchedResourceTriggersARender() {
        leaderOf(map("a", "v: 'n{{ resources.services.List() | length }}'"));

        person().create("services", SERVICE);

        edge().await(() -> value("a").equals("n1"));
    }

    @Test
    default void statusesArePatchedAfterObjectsAndReleasedWhenNoLongerRendered() {
        person().create("services", SERVICE);
        Replica leader = leader();

        edge().apply(STATUS_PATCH, map("a"));

        assertThat(leader.writes()).containsSubsequence("PATCH configmaps/a", "PATCH services/web/status");
        assertThat(person().get("services/web").findValuesAsText("manager"))
                .contains("haptic-" + edge().get().at("/metadata/uid").asText() + "-status");
        edge().apply(map("a"));
        assertThat(person().get("services/web").at("/status/conditions")).isEmpty();
    }

    @Test
    default void statusesAreWithheldWhileAnObjectIsNotApplied() {
        person().create("services", SERVICE);
        leader();

        edge().store(STATUS_PATCH, map("Bad_Name"));

        assertThat(edge().await("StatusPatched", "Withheld")).contains("Bad_Name is applied");
        assertThat(person().get("services/web").at("/status/conditions")).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            no name                   | {apiVersion: v1, kind: ConfigMap, metadata: {namespace: $NS} }            | spec.k8sResources.all, document 2
            no namespace              | {apiVersion: v1, kind: ConfigMap, metadata: {name: x} }                   | cannot write into no namespace
            duplicate object          | {apiVersion: v1, kind: ConfigMap, metadata: {name: b, namespace: $NS} }   | already
            another namespace         | {apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: other} } | cannot write into namespace other
            the template fails        | {{ fail('not today') }}                                                   | not today
            the operator's own kinds  | {apiVersion: solar.opendefense.cloud/v1alpha1, kind: RenderTask, metadata: {name: x, namespace: $NS} } | cannot be rendered from
            """)
    default void failedRenderAppliesAndPrunesNothing(String rule, String document, String message) {
        Replica leader = leaderOf(map("a"));

        edge().store(map("b"), document);

        assertThat(edge().await("Applied", "Invalid")).as(rule).contains(message);
        assertThat(leader.requests()).isEmpty();
    }

    @Test
    default void appliedObjectKeepsItsLabelsAndGetsOwnershipMetadata() {
        leaderOf(map("a", "v: one", "haproxy-haptic.org/ownership: full")
                .replace("name: a,", "name: a, labels: {app: web},"));

        String uid = edge().get().at("/metadata/uid").asText();
        JsonNode metadata = metadata("a");
        assertThat(metadata.findValuesAsText("manager")).containsExactly("haptic-" + uid);
        assertThat(metadata.path("labels"))
                .extracting(JsonNode::asText)
                .containsExactlyInAnyOrder(
                        "web",
                        "haptic-controller",
                        metadata("edge-inventory-0")
                                .at("/labels/applyset.kubernetes.io~1id")
                                .asText());
        assertThat(metadata.at("/ownerReferences/0/uid").asText()).isEqualTo(uid);
        assertThat(metadata.path("annotations").has(ApplyMetadata.OWNERSHIP)).isFalse();
        assertThat(person().get(INVENTORY).at("/data/objects").asText())
                .isEqualTo(
                        "/ConfigMap/%s/a/%s\n",
                        stage().namespace(), metadata.path("uid").asText());
    }
}
