package io.fleetgate.operator.applying;

import static io.fleetgate.operator.applying.Rendered.map;
import static io.fleetgate.operator.applying.Rendered.maps;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.api.haptic.HapticKinds;
import io.fleetgate.templates.apply.ApplyMetadata;
import org.junit.jupiter.api.Test;

/** Contract tests for pruning. */
public interface PruneRules extends Staged {
    @Test
    default void pruneRunsAfterTheAppliesAndBeforeTheInventoryShrinks() {
        Replica leader = leaderOf(map("a"), map("b"));

        edge().apply(map("a", "v: two"));

        assertThat(leader.writes()).containsExactly("PATCH configmaps/a", "DELETE configmaps/b", INVENTORY_WRITE);
        assertThat(edge().inventory()).containsExactly("a");
    }

    @Test
    default void rejectedObjectBlocksPruningButNotOtherApplies() {
        leaderOf(map("a"), map("old"));

        edge().store(map("Bad_Name"), map("a", "v: two"));

        assertThat(edge().await("Applied", "Refused")).contains("Bad_Name", "422");
        assertThat(edge().await("Pruned", "Withheld")).contains("old");
        assertThat(value("a")).isEqualTo("two");
        assertThat(stored()).containsExactly("a", "old");
    }

    @Test
    default void editedObjectDoesNotBlockPruning() {
        leaderOf(map("a"), map("old")).standBy();
        person().patch("configmaps/a", "{data: {v: mine}}");
        edge().store(map("a"));

        leader();
        edge().awaitSettled();

        assertThat(value("a")).isEqualTo("one");
        assertThat(stored()).containsExactly("a");
    }

    @Test
    default void protectivePrunePolicyIsNotRevertedAsDrift() {
        leaderOf(map("a", "v: one", ApplyMetadata.PRUNE + ": delete"), map("b"));

        person().annotate("configmaps/a", ApplyMetadata.PRUNE, "orphan");

        assertThat(edge().await("Applied", "Conflict")).contains("prune policy");
        edge().apply(map("b"));
        assertThat(stored()).containsExactly("a", "b");
    }

    @Test
    default void unservedKindBlocksPruningButNotOtherApplies() {
        leaderOf(map("b"), map("old"));

        edge().store(
                        "{apiVersion: nowhere.example.test/v1, kind: Gadget, metadata: {name: g, namespace: $NS} }",
                        map("a"),
                        map("b"));

        edge().await("Applied", "KindNotServed");
        assertThat(stored()).containsExactly("a", "b", "old");
    }

    @Test
    default void unreadableWatchedResourceIsNotTreatedAsEmpty() {
        Replica leader = leaderOf(map("a"), "{% for s in resources.services.List() %}{% endfor %}");

        person().patch(edge().path(), "{spec: {watchedResources: {services: {resources: nothings}}}}");

        assertThat(edge().await("Applied", "Unknown")).contains("nothings");
        assertThat(leader.writes()).isEmpty();
    }

    @Test
    default void emptyRenderPrunesNothingUnlessAllowed() {
        leaderOf(maps(2));

        edge().store();

        assertThat(edge().await("Pruned", "ApprovalRequired"))
                .startsWith("all 2 objects of this config would be deleted");
        assertThat(stored()).hasSize(2);
        edge().annotate(ApplyMetadata.ALLOW_EMPTY, "true");
        edge().awaitSettled();
        assertThat(stored()).isEmpty();
    }

    @Test
    default void massPruneRequiresApprovalOfItsOwnDigest() {
        leaderOf(maps(12));
        edge().store(maps(2));
        edge().await("Pruned", "ApprovalRequired");
        JsonNode ofTen = edge().get().at("/status/pendingPrune");

        edge().store(maps(1));
        edge().annotate(ApplyMetadata.APPROVE_PRUNE, ofTen.path("digest").asText());
        edge().passAgain();

        assertThat(ofTen.path("count").asInt()).isEqualTo(10);
        assertThat(stored()).hasSize(12);
        edge().approve();
        edge().awaitSettled();
        assertThat(stored()).containsExactly("m0");
        assertThat(edge().get().path("status").has("pendingPrune")).isFalse();
    }

    @Test
    default void terminatingObjectStaysInTheInventoryUntilDeleted() {
        leaderOf(map("a"), map("held"));
        person().patch("configmaps/held", "{metadata: {finalizers: [example.test/hold]}}");

        edge().store(map("a"));

        assertThat(edge().await("Pruned", "Terminating")).contains("example.test/hold");
        assertThat(edge().inventory()).contains("held");
        person().patch("configmaps/held", "{metadata: {finalizers: null}}");
        edge().awaitSettled();
        assertThat(edge().inventory()).containsExactly("a");
    }

    @Test
    default void anotherObjectOfTheSameNameIsNotDeleted() {
        Replica leader = leaderOf(map("a"), map("b"));
        leader.standBy();
        person().delete("configmaps/b");
        person().create("configmaps", map("b", "v: theirs"));
        edge().store(map("a"));

        leader();
        edge().awaitSettled();

        assertThat(value("b")).isEqualTo("theirs");
        assertThat(edge().inventory()).containsExactly("a");
    }

    @Test
    default void deletingAConfigPrunesByPolicyWithoutRendering() {
        leaderOf(
                maps(8),
                map("kept", "v: one", ApplyMetadata.PRUNE + ": orphan"),
                map("asked", "v: one", ApplyMetadata.PRUNE + ": confirm"));
        assertThat(metadata("asked").has("ownerReferences")).isFalse();
        edge().store("{% broken");
        edge().await("Applied", "Invalid");

        edge().delete();

        edge().await("Pruned", "ApprovalRequired");
        assertThat(stored()).containsExactly("asked", "kept");
        edge().approve();
        edge().awaitGone();
        assertThat(stored()).containsExactly("kept");
        assertThat(metadata("kept").path("labels")).isEmpty();
        assertThat(person().finds(INVENTORY)).isFalse();
    }

    @Test
    default void aConfigWaitsForItsTerminatingObjectsAndLeavesTheFinalizersOfOthers() {
        leaderOf(map("held"));
        person().patch("configmaps/held", "{metadata: {finalizers: [example.test/hold]}}");
        person().patch(
                        edge().path(),
                        "{metadata: {finalizers: [" + HapticKinds.CONFIG_FINALIZER + ", example.test/backup]}}");

        edge().delete();

        edge().await("Pruned", "Terminating");
        assertThat(edge().get().at("/metadata/finalizers")).hasSize(2);
        person().patch("configmaps/held", "{metadata: {finalizers: null}}");
        edge().await(() -> edge().get().at("/metadata/finalizers").toString().equals("[\"example.test/backup\"]"));
    }

    @Test
    default void renamingEveryObjectRequiresApprovalEvenAfterFailover() {
        Replica first = leaderOf(map("a"), map("b"));

        edge().store(maps(20));
        edge().await("Pruned", "ApprovalRequired");
        first.standBy();
        leader();
        edge().passAgain();

        assertThat(stored()).hasSize(22);
    }

    @Test
    default void orphanAnnotationRemovesTheOwnerReference() {
        leaderOf(map("a"));

        person().annotate("configmaps/a", ApplyMetadata.PRUNE, "orphan");

        edge().await(() -> !metadata("a").has("ownerReferences"));
    }

    @Test
    default void pendingPruneIsMeasuredAndANewRenderIsNotDrift() {
        Replica leader = leaderOf(map("a"));
        assertThat(leader.metric("prunes.refused")).isZero();

        edge().store(map("b"));

        edge().await(() -> leader.metric("prunes.refused") == 1);
        assertThat(leader.metric("drift")).isZero();
    }
}
