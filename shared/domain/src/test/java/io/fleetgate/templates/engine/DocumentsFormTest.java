package io.fleetgate.templates.engine;

import static io.fleetgate.templates.engine.WrittenDocument.OTHER_TYPE;
import static io.fleetgate.templates.engine.WrittenDocument.STRUCTURE;
import static io.fleetgate.templates.engine.WrittenDocument.failure;
import static io.fleetgate.templates.engine.WrittenDocument.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.templates.engine.error.TemplateError;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which text in a YAML document counts as an inserted value, and where failures are reported. */
class DocumentsFormTest {
    @Test
    void templateLiteralsAreTrusted() {
        String list = "{% for x in [1, 2] %}{{ x }}{{ loop.last ? '' : ', ' }}{% endfor %}";

        assertThat(text("a: [" + list + "]\n{{ 'b: c' }}\n{{ 'd: ' ~ v }}\n", "e"))
                .isEqualTo("a: [1, 2]\nb: c\nd: e\n");
        assertThat(failure("{{ 'd: ' ~ v }}\n", "e: f").message()).isEqualTo(STRUCTURE);
    }

    @Test
    void numbersAndBooleansAreWrittenAsTheyAre() {
        assertThat(text("a: {{ port }}\nb: {{ port > 1 }}\nc: {{ missing }}\nd: {{ 1.5 }}\n", "x"))
                .isEqualTo("a: 80\nb: true\nc: \nd: 1.5\n");
    }

    @Test
    void rawBypassesTheStructureCheck() {
        assertThat(text("{{ v | raw }}\n", "a: b")).isEqualTo("a: b\n");
        assertThat(text("x:\n  {{ v | raw | indent(2) }}\n", "a: b\nc: d")).isEqualTo("x:\n  a: b\n  c: d\n");
    }

    @Test
    void twoHarmlessValuesMayNotBecomeAnotherTypeTogether() {
        String template = "{% set w = v %}a: {{ v }}{{ w }}\n";

        assertThat(text(template, "ab")).isEqualTo("a: abab\n");
        assertThat(failure("a: {{ v }}{{ 'll' }}\n", "nu").message()).isEqualTo(OTHER_TYPE);
        assertThat(failure("a: 1{{ v }}\n", "e3").message()).isEqualTo(OTHER_TYPE);
        assertThat(failure("a: 0x{{ v }}\n", "ff").message()).isEqualTo(OTHER_TYPE);
    }

    @Test
    void macrosWriteStructureAndTheirValuesDoNot() {
        String macro = "{% macro m(x) %}k: {{ x }}\nl: m{% endmacro %}";

        assertThat(text(macro + "{{ m(v) }}\na:\n  {{ m(v) | indent(2) }}\n", "b"))
                .isEqualTo("k: b\nl: m\na:\n  k: b\n  l: m\n");
        assertThat(failure(macro + "{{ m(v) }}\n", "b: c").message()).isEqualTo(STRUCTURE);
        assertThat(failure(macro + "a:\n  {{ m(v) | indent(2) }}\n", "b: c").message())
                .isEqualTo(STRUCTURE);
    }

    @Test
    void macroUsedAsAValueMayContainOnlySafeValues() {
        String macro = "{% macro m(x) %}k: {{ x }}{% endmacro %}{{ upper(m(v)) | raw }}\n";

        assertThat(text(macro, "b")).isEqualTo("K: B\n");
        assertThat(failure(macro, "b: c").message()).isEqualTo(STRUCTURE);
    }

    @Test
    void theFailureIsWhereTheValueIsWritten() {
        Map<String, String> sources =
                Map.of("main", "a: b\n{% include 'part' %}", "part", "\nc: {{ name }}\nd: {{ v }}\n");

        TemplateError error = failure(sources, "- x");

        assertThat(error.chain()).hasToString("[main:2:4, part:3:7]");
    }

    @Test
    void errorPointsAtTheOffendingValue() {
        String template = "a: {{ name }}\nb: {{ v }}\nc: {{ name }}\nd: {{ 'x' ~ name }}\n";

        assertThat(failure(template, "yes").place()).hasToString("main:2:7");
        assertThat(failure(template, "- y").place()).hasToString("main:2:7");
        assertThat(failure(template, "y: z").place()).hasToString("main:2:7");
        assertThat(failure(template, "z\n---\na: b").place()).hasToString("main:2:7");
    }

    @Test
    void plainTextHasNoStructureCheck() {
        assertThat(Templates.text("{{ 'a' ~ \": b\" }}{{ list[0] }}: {{ \"- \" ~ name }}"))
                .isEqualTo("a: bb: - shop");
    }

    @Test
    void limitExceededByTheStructureCheckFailsTheRendering() {
        String source = "{% for i in seq(4) %}a{{ i }}: \"{{ repeat('x', 900000) }}\"\n{% endfor %}";

        Rendering rendering = Templates.compiled(Map.of(Templates.MAIN, source))
                .render(Templates.MAIN, Templates.documents(Map.of()));

        assertThat(rendering)
                .isInstanceOfSatisfying(
                        Rendering.Failed.class,
                        failed -> assertThat(failed.error().message()).startsWith("builds strings of more than"));
    }
}
