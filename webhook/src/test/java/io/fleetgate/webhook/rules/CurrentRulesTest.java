package io.fleetgate.webhook.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fleetgate.admission.AdmissionRules;
import io.fleetgate.core.store.UndecidableException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class CurrentRulesTest {
    private final CurrentRules rules = new CurrentRules("here");

    @Test
    void rulesThatWereNotReadDecideNothing() {
        assertThat(rules.missing()).containsExactly("here: the rules are not loaded yet");
        assertThatThrownBy(rules::current)
                .isInstanceOf(UndecidableException.class)
                .hasMessage("here: the rules are not loaded yet");
    }

    @Test
    void anInvalidFirstVersionLeavesNoRules() {
        take("rules: {types: warn}");

        assertThat(rules.missing()).singleElement().asString().startsWith("here: line 1: rules.types: ");
        assertThatThrownBy(rules::current).isInstanceOf(UndecidableException.class);

        take("rules: {}");

        assertThat(rules.missing()).isEmpty();
        assertThat(rules.current()).isNotNull();
    }

    @Test
    void anInvalidUpdateKeepsTheRulesAndIsReported() {
        take("rules: {valid-selector: warn}");
        AdmissionRules before = rules.current();

        take("rules: {types: warn}");

        assertThat(rules.current()).isSameAs(before);
        assertThat(rules.missing()).isEmpty();
        assertThat(rules.notices()).hasSize(2).last().isEqualTo("the previous rules stay in effect");
    }

    @Test
    void anEquivalentUpdateKeepsTheSameRules() {
        take("rules: {valid-selector: warn}");
        AdmissionRules before = rules.current();

        take("# with a comment\nrules:\n  valid-selector: warn\n");

        assertThat(rules.current()).isSameAs(before);
    }

    @Test
    void aMissingSourceAppliesTheDefaultsWithANotice() throws Exception {
        take("rules: {valid-selector: off}");

        rules.useDefaults("does not exist");
        rules.awaitLoaded();

        assertThat(rules.notices()).isEqualTo(List.of("here: does not exist; the default rules apply"));
        assertThat(rules.missing()).isEmpty();
    }

    private void take(String text) {
        rules.take(text.getBytes(StandardCharsets.UTF_8));
    }
}
