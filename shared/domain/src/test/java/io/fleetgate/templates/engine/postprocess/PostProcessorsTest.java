package io.fleetgate.templates.engine.postprocess;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.templates.engine.budget.Meter;
import io.fleetgate.templates.engine.budget.RenderLimits;
import io.fleetgate.templates.engine.postprocess.PostProcessors.Made;
import io.fleetgate.templates.engine.postprocess.PostProcessors.Processed;
import io.fleetgate.templates.engine.postprocess.PostProcessors.Written;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class PostProcessorsTest {
    private static final Written NO_MARGIN = replace("^[ ]+", "");

    @Test
    void everyTextEndsInANewline() {
        assertThat(applied("a")).isEqualTo("a\n");
        assertThat(applied("a\n")).isEqualTo("a\n");
        assertThat(applied("")).isEqualTo("\n");
    }

    @Test
    void patternsSeeOneLineAtATime() {
        assertThat(applied("  a  b\n   c", NO_MARGIN)).isEqualTo("a  b\nc\n");
        assertThat(applied("a\nb\n", replace("a\\nb", "x"))).isEqualTo("a\nb\n");
        assertThat(applied("a1\nb22\n\n", replace("([a-z])([0-9]+)", "$2$1"))).isEqualTo("1a\n22b\n\n");
    }

    @Test
    void postProcessorsRunInOrder() {
        assertThat(applied("a", replace("a", "b"), replace("b", "c"))).isEqualTo("c\n");
        assertThat(applied("a", replace("b", "c"), replace("a", "b"))).isEqualTo("b\n");
    }

    @Test
    void lineEndingsArePreserved() {
        assertThat(applied("HTTP/1.0 200\r\n  a\r\n\r\nb\n", NO_MARGIN, replace("a$", "x")))
                .isEqualTo("HTTP/1.0 200\r\nx\r\n\r\nb\n");
    }

    @Test
    void longLinesAreProcessed() {
        String line = "x".repeat(100_000);

        assertThat(applied("  " + line, NO_MARGIN)).isEqualTo(line + "\n");
    }

    @Test
    void invalidPostProcessorIsRejectedAtCompileTime() {
        assertThat(PostProcessors.of(List.of(NO_MARGIN, new Written("sort", Map.of()))))
                .isEqualTo(new Made.Refused(1, "has the type \"sort\", but only regex_replace is supported"));
        assertThat(PostProcessors.of(List.of(new Written("regex_replace", Map.of("pattern", "a")))))
                .isEqualTo(new Made.Refused(0, "needs the params pattern and replace"));
        assertThat(PostProcessors.of(List.of(replace("(", ""))))
                .isEqualTo(new Made.Refused(0, "invalid regular expression: missing closing )"));
    }

    @Test
    void outputGrowthIsLimited() {
        PostProcessors grows = made(replace("", "x".repeat(10_000)));

        assertThat(grows.apply("a".repeat(10_000), meter(() -> false)))
                .isEqualTo(new Processed.Failed(
                        0, "line 1 of the rendered output: builds a string of more than 2097152 characters"));
    }

    @Test
    void unknownGroupIsRejectedAtCompileTime() {
        String refusal = "the replacement names a group that does not exist";

        assertThat(PostProcessors.of(List.of(replace("(a)b", "$1$2")))).isEqualTo(new Made.Refused(0, refusal));
        assertThat(PostProcessors.of(List.of(replace("(a)b", "${name}")))).isEqualTo(new Made.Refused(0, refusal));
        assertThat(applied("ab", replace("(?P<name>a)b", "$1${name}"))).isEqualTo("aa\n");
    }

    @Test
    void aFailureSaysWhichPostProcessorAndWhichLineOfTheText() {
        PostProcessors second = made(NO_MARGIN, replace("c", "x".repeat(3 << 20)));

        assertThat(second.apply("a\nb\nc\n", meter(() -> false)))
                .isEqualTo(new Processed.Failed(
                        1, "line 3 of the rendered output: builds a string of more than 2097152 characters"));
    }

    @Test
    void aPassedDeadlineIsNoFailure() {
        assertThat(made(NO_MARGIN).apply(" a\n".repeat(1000), meter(() -> true)))
                .isEqualTo(new Processed.OutOfTime());
    }

    private static Meter meter(BooleanSupplier outOfTime) {
        return new Meter(RenderLimits.DEFAULT, outOfTime);
    }

    private static String applied(String text, Written... processors) {
        return ((Processed.Done) made(processors).apply(text, meter(() -> false))).text();
    }

    private static PostProcessors made(Written... processors) {
        return ((Made.Ready) PostProcessors.of(List.of(processors))).processors();
    }

    private static Written replace(String pattern, String replacement) {
        return new Written("regex_replace", Map.of("pattern", pattern, "replace", replacement));
    }
}
