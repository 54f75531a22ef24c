package io.fleetgate.operator.runtime.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.core.write.Step;
import java.util.List;

/** A test case: the response to a write, the expected outcome and the expected observer calls. */
record ResponseCase(String name, Step.Write step, int code, String body, Outcome outcome, List<String> observed) {

    void check() throws InterruptedException {
        try (TestedGateway tested = new TestedGateway()) {
            tested.server.answers(code, Json.text(body));

            assertThat(tested.perform(step)).isEqualTo(outcome);

            assertThat(tested.observed).isEqualTo(observed);
            assertThat(tested.server.received()).hasSize(1);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
