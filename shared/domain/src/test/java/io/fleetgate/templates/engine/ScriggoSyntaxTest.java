package io.fleetgate.templates.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What templates in Scriggo's syntax print. */
class ScriggoSyntaxTest {
    /** Prints nothing, and does not compile in Pebble's syntax. */
    private static final String SCRIGGO = "{% show \"\" %}";

    static List<Arguments> goSemantics() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("src/test/resources/templates/go-semantics.txt"));
        List<Arguments> cases = new ArrayList<>();
        for (int line = 2; line < lines.size(); line += 3) {
            cases.add(Arguments.of(lines.get(line), lines.get(line + 1)));
        }
        assertThat(cases).hasSizeGreaterThan(30);
        return cases;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("goSemantics")
    void printsWhatGoPrints(String template, String expected) {
        assertThat(Templates.text(SCRIGGO + template)).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
                    {% for k, v := range labels %}{{ k }}={{ v }},{% end for %} => app=shop,tier=web,
                    {% for k in labels %}{{ k }},{% end %}{% for x in list %}{{ x }}{% end %} => app,tier,bac
                    {% for _, x := range missing %}x{% else %}none{% end %} => none
                    [{{ labels.zone }}] {{ labels.zone == nil }} {{ labels.a.b != nil }} [{{ nil }}] => [] true false []
                    {% for _, x := range []any{0, "", nil, []any{}, 1, "a", list} %}{{ not x }},{% end %} => true,true,true,true,false,false,false,
                    {{ list contains "a" }} {{ name not contains "h" }} {{ contains(labels, "app") and port }} => true false true
                    {{ name + "-a" | toUpper() }} {{ list | sort | join("") }} {{ labels.type | fallback(1.0) }} => SHOP-A abc 1
                    {% all, err := store.List() %}{{ len(all) }} {{ err == nil }} => 3 true
                    {% macro Pair(a, b string) string %}{{ a }}:{{ b }}{% end macro %}{{ Pair("x", name) }} => x:shop
                    {% counts := map[string]any{"n": 1} %}{% counts.n++ %}{% show counts.n, "!" %} => 2!
                    {% a := append(list, "x") %}{% b := append(a, "y") %}{% c := append(a, "z") %}{{ join(a, "") }} {{ b[4] }} {{ c[4] }} => bacx y z
                    {% m := merge(labels) %}{% m["a"] = 1 %}{% old := m %}{% m["b"] = 2 %}{{ len(labels) }}{{ len(old) }}{{ old["b"] }}{{ len(keys(old)) }}{{ len(m) }} => 2334
                    {% x, y := 1.5, float64(port) %}{% x, y = 1, 3 %}{{ x / 2 }} {{ y / 2 }} {{ sprint(x) }} => 0.5 1.5 1
                    {% macro Halves(a, b float64, n int) %}{{ a / 2 }} {{ b / 2 }} {{ n / 2 }}{% end %}{{ Halves(1, 3, 5) }} => 0.5 1.5 2
                    {% ms := []map[string]int{{"a": 1}, {"a": 2} } %}{% for _, m := range ms[1:] %}{{ m["a"] + m["b"] }}{% end %} => 2
                    {% a := append([]any{}, list...) %}{% b := sort(list) %}{% a[0] = "x" %}{% b[0] = "y" %}{{ join(a, "") }} {{ join(b, "") }} {{ list[0] }} => xac ybc b
                    {% m, xs := map[string]int{}, []int{0} %}{% m["a"], xs[0] = 1, 2 %}{{ m.a }}{{ xs[0] }} => 12
                    a{# b {# c #} d #}e{{ 1 // one }} => ae1
                    """)
    void templateConstructsWork(String template, String expected) {
        assertThat(Templates.text(SCRIGGO + template)).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
                    a¶  {% if true %} ¶  b¶  {% end %}¶c => a¶  b¶c
                    {% n := 1 %}¶{% n++ %}¶{{ n }}¶ => 2¶
                    a¶ {% var n = 1 %}¶b => a¶ ¶b
                    a¶ {# one¶two #}¶b{% if true %}{% end %} => a¶b
                    a¶{% if true %}{% end %}¶b => a¶¶b
                    a {% if true %}¶b{% end %}¶ => a ¶b¶
                    a¶  {%- if true %}¶  b¶  {%- end %}¶c => a¶  b¶c
                    a¶  {% if true -%}¶  b {{- 1 -}} c {#- d -#} e{% end %} => a¶b1ce
                    {%- if true %}¶a¶{%- end %}¶ => a¶
                    a¶  {{ render "part" }}¶b => a¶p¶b
                    a¶  {{ render_glob "pa*" }}¶b => a¶  p¶¶b
                    """)
    void whitespaceAroundTagsFollowsScriggo(String template, String expected) {
        for (String lineBreak : List.of("\n", "\r\n")) {
            Map<String, String> sources = Map.of("main", template.replace("¶", lineBreak), "part", "p" + lineBreak);

            assertThat(Templates.text(sources)).isEqualTo(expected.replace("¶", lineBreak));
        }
    }

    @Test
    void onlyInheritContextShowsTheCallersVariables() {
        String main = "{% name := \"local\" %}{{ render \"part\" }} {{ render \"part\" inherit_context }}";

        assertThat(Templates.text(Map.of("main", main, "part", "{{ name }}"))).isEqualTo("shop local");
    }

    @Test
    void snippetChangesInheritedVariablesButDeclaresItsOwn() {
        Map<String, String> sources = Map.of(
                "main",
                        "{% a, b := 1, 1 %}{% m := map[string]any{} %}{{ render \"part\" inherit_context }}{{ a }}{{ b }}{{ m.k }}",
                "part", "{% a = 2 %}{% b := 2 %}{% m[\"k\"] = b %}");

        assertThat(Templates.text(sources)).isEqualTo("212");
    }

    @Test
    void snippetCountsInAnInheritedMap() {
        Map<String, String> sources = Map.of(
                "main",
                        "{% n, s := map[string]int{}, map[string]string{} %}{{ render \"part\" inherit_context }}{{ n.a }} {{ n.b }} {{ s.c }}",
                "part", "{% n[\"a\"]++ %}{% n[\"a\"] += 2 %}{% n[\"b\"]-- %}{% s[\"c\"] += \"x\" %}");

        assertThat(Templates.text(sources)).isEqualTo("3 -1 x");
    }

    @Test
    void globRendersItsMatchesAlphabetically() {
        String main = "{{ render_glob \"row-*\" }}|{{ render_glob \"none-?\" }}|{{ render(\"row-b\") | toUpper }}";

        assertThat(Templates.text(Map.of("main", main, "row-b", "b", "row-a", "a", "rows", "x")))
                .isEqualTo("ab||B");
    }

    @Test
    void macrosCanBeImported() {
        Map<String, String> sources = Map.of(
                "main", "{% import \"lib\" for Twice %}{{ Twice(port) }}",
                "lib", "{% macro Twice(n int) %}{{ n * 2 }}{% end %}");

        assertThat(Templates.text(sources)).isEqualTo("160");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
                    {{ list[3] }} => index 3 is out of range for a list of length 3
                    {{ name[4] }} => byte index 4 is out of range for a string of length 4
                    {{ name[2:9] }} => [2:9] is out of range for a length of 4
                    {{ "ä"[:1] }} => in the middle of a character
                    {{ port.(string) }} => type assertion: found a number instead of the type string
                    {{ 9223372036854775807 + port }} => too large
                    {{ port / 0 }} => the result is undefined
                    {{ 1 << -port }} => cannot shift by a negative number
                    {% typo = 1 %} => assigns to "typo", which is not declared
                    {% port = 1 %} => assigns to "port", which is a variable of the config
                    {% if true %}{% x := 1 %}{% end %}{{ x }} => undefined variable "x"
                    {% var m map[string]int %}{% m["a"] = 1 %} => cannot change an element of null
                    {{ labels.ingresses.List() }} => undefined field "ingresses"
                    {% fail("no " + name) %} => no shop
                    """)
    void failsInsteadOfPrintingSomethingWrong(String template, String message) {
        assertThat(Templates.failure(SCRIGGO + template).message()).contains(message);
    }
}
