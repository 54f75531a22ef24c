package io.fleetgate.operator.applying;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Tests that each have a {@link Stage} of their own. */
public interface Staged {
    String INVENTORY = "configmaps/edge-inventory-0";
    String INVENTORY_WRITE = "PATCH " + INVENTORY + " force";

    Stage stage();

    default Person person() {
        return stage().person();
    }

    default TestedConfig edge() {
        return new TestedConfig(person(), "edge");
    }

    default Replica leader() {
        return stage().lead(Replica.Setup.DEFAULT);
    }

    /** One that has applied some documents; its requests until then are forgotten. */
    default Replica leaderOf(String... documents) {
        return leaderOf(Replica.Setup.DEFAULT, documents);
    }

    default Replica leaderOf(Replica.Setup setup, String... documents) {
        Replica leader = stage().lead(setup);
        edge().apply(documents);
        var _ = leader.requests();
        return leader;
    }

    /** The setup under which the config may write anything anywhere. */
    default Replica.Setup trusted() {
        return Replica.Setup.DEFAULT.trusting(stage().namespace());
    }

    /** The names of the ConfigMaps that there are, but for inventories and the cluster's own. */
    default List<String> stored() {
        return person().get("configmaps")
                .path("items")
                .valueStream()
                .map(item -> item.at("/metadata/name").asText())
                .filter(name -> !name.contains("-inventory-") && !name.startsWith("kube-"))
                .toList();
    }

    /** What a ConfigMap holds under {@code v}. */
    default String value(String name) {
        return person().get("configmaps/" + name).at("/data/v").asText();
    }

    default JsonNode metadata(String name) {
        return person().get("configmaps/" + name).path("metadata");
    }
}
