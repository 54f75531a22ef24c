package io.fleetgate.templates.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.templates.engine.error.TemplateError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which syntax a config is read in, and whose errors and warnings its author sees. */
class SyntaxChoiceTest {

    @Test
    void configThatCompilesAsPebbleKeepsThatMeaning() {
        assertThat(Templates.text("{{ \"#{name}\" }} {{ len(\"ä\") }} {{ 010 }}"))
                .isEqualTo("shop 1 10");
    }

    @Test
    void oneTemplateInScriggoDecidesForAll() {
        Map<String, String> sources = Map.of("main", "{{ \"#{name}\" }} {{ len(\"ä\") }}", "other", "{% x := 1 %}");

        assertThat(Templates.text(sources)).isEqualTo("#{name} 2");
    }

    @Test
    void nameCanBeDeclaredAgainWithANewOneOrInAnInnerScope() {
        String template = "{% x := 1 %}{% x, y := 2, 3 %}{% for _, x := range list %}{% x := x + y %}{{ x }}{% end %}";

        assertThat(Templates.text(template)).isEqualTo("b3a3c3");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
                    {% for _, x := range list %}a => 1:4 has no {% end %} for this for
                    {% var x = 1 %}{% end %} => 1:19 has end without an if or a for
                    {% if true %}{% end for %} => 1:21 expected "%}", but found "for"
                    {% var x = 'ab' %} => 1:12 has a string in single quotes; Scriggo needs double quotes
                    {% var x = "\\d" %} => 1:12 has a string with an unknown escape
                    {% var x = "\\xff" %} => 1:12 has escapes that are not valid UTF-8
                    {% var x = "a %} => 1:12 has a string without its closing "
                    {% var x = 09 %} => 1:12 has a number that is malformed or too large
                    {% var x = a ? b : c %} => 1:14 has the character "?"
                    {% var x = 1 => 1:1 opens {% without %}
                    {% var x, y = 1 %} => 1:15 assigns 1 values to 2 variables
                    {% var x = a | len() > 1 %} => 1:22 has an operator after a pipe
                    {% var x = 1 %}{% sort(list) %} => 1:19 does not use this value
                    {% if a %}{% elif b %}{% end %} => 1:14 has elif; write else if
                    {% var ( a = 1 ) %} => 1:8 has a group of declarations; write one var tag for each
                    {% var a = 1; a++ %} => 1:13 has ";" after a statement; write one tag for each statement
                    {% x := 1 %}{% x := 2 %} => 1:18 has no new variable before :=; write = to assign
                    {% var x = 1 %}{% break %} => 1:19 has break outside a loop
                    {% macro title(s string) %}{% end %} => 1:4 defines a macro with the name of the function "title"
                    {% for k, v in labels %}{% end %} => 1:8 has two variables before in; write for k, v := range m
                    {% var x = nosuch(1) %} => 1:12 unknown function, filter or macro "nosuch"
                    {{ render "nosuch" }} => 1:4 includes the template "nosuch", which does not exist
                    {% var x = 1 %}{% if x %}{% end %}{% if x %}{% endif %} => 1:48 has Pebble's tag endif
                    {% if a && b %}{% endif %} => 1:9 is written in the upstream syntax, "&&"; write and
                    {% for x in list %}{{ x ~ }}{% endfor %} => 1:27 expected an expression
                    """)
    void errorComesFromTheSyntaxThatTheAuthorWrote(String template, String expected) {
        assertThat(shown(Templates.errors(Map.of("main", template))))
                .singleElement()
                .asString()
                .startsWith("main:" + expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiterString = " -> ", quoteCharacter = '~', textBlock = """
                    {%% x = 2 %%} -> {%% ... %%}
                    {% f := func() {} %} -> function literals
                    {{ list | map(x => x) }} -> function literals
                    {% return %} -> return
                    {{ go render "main" }} -> go and defer
                    {% y := <-c %} -> channels
                    {% switch x %}{% case 1 %}{% end %} -> switch
                    {% outer: for %}{% end %} -> goto and labels
                    {% type T int %} -> types other than
                    {% m := map[int]string{} %} -> types other than
                    {{ []byte(name) }} -> types other than
                    {% extends "main" %} -> extends
                    {% show itea; using %}{% end %} -> using
                    {% raw %}{{ it's {% end %} -> raw blocks
                    {{ y default 1 }} -> the default operator
                    {{ render name }} -> render with a computed name
                    {% m := labels %}{% m["a"] = 1 %} -> changes to a map or slice that was created elsewhere
                    {% macro M %}{{ x }}{% end %} -> macros that use a variable
                    """)
    void unsupportedConstructIsNamed(String template, String construct) {
        assertThat(Templates.errors(Map.of("main", "{% var x = 1 %}" + template)))
                .singleElement()
                .satisfies(
                        error -> assertThat(error.message()).startsWith("unsupported Scriggo construct: " + construct));
    }

    @Test
    void eachUnsupportedConstructIsReportedOnceWithItsCount() {
        Map<String, String> sources = new LinkedHashMap<>();
        sources.put("main", "text\n{%% f := func() { // it's\n go g(func() {}) } %%}");
        sources.put("part", "{% var f = func() {} %}{{ spec.go }}{{ \"func\" }}{# func #} func".repeat(500));

        assertThat(shown(Templates.errors(sources)))
                .containsExactly(
                        "main:2:1 unsupported Scriggo construct: {%% ... %%}; write one tag for each statement",
                        "main:2:10 unsupported Scriggo construct: function literals; write a macro or a loop"
                                + " (the first of 502 in 2 templates)",
                        "main:3:2 unsupported Scriggo construct: go and defer; remove the keyword");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{{ render \"part\" }}", "{{ render_glob \"p*\" }}", "{% import \"part\" for M %}"})
    void brokenSnippetIsAnErrorOnlyIfItIsUsed(String use) {
        Set<String> snippets = Set.of("between", "part");
        Map<String, String> unused = Map.of("main", "{% x := 1 %}", "between", "", "part", "{{ f( }}");
        Map<String, String> used = Map.of("main", "{{ render \"between\" }}", "between", use, "part", "{{ f( }}");

        assertThat(CompiledTemplates.compile(unused, snippets))
                .isInstanceOfSatisfying(
                        Compilation.Compiled.class,
                        compiled ->
                                assertThat(compiled.templates().unusedErrors()).hasSize(1));
        assertThat(CompiledTemplates.compile(used, snippets)).isInstanceOf(Compilation.Broken.class);
    }

    @Test
    void brokenSnippetOfAPebbleConfigStaysAnError() {
        assertThat(CompiledTemplates.compile(Map.of("main", "{{ name }}", "part", "{{ f( }}"), Set.of("part")))
                .isInstanceOf(Compilation.Broken.class);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
                    a {{ "#{name}" }} => 1:6 => read this string by Go's rules
                    {{ "\\x41" }} => 1:4 => read this string by Go's rules
                    {{ join(list, ',') }} => 1:15 => read this as another number
                    {{ 010 }} => 1:4 => read this as another number
                    {{ len(name) }} => 1:4 => count the bytes
                    {{ 6.0 / 2 }} => 1:4 => print a float without a fraction
                    {{ name + name | upper }} => 1:18 => add parentheses
                    {{ null }} => 1:4 => check its names
                    a¶  {# b #}¶c => 2:3 => keep other whitespace
                    """)
    void differentReadingIsFound(String template, String place, String reading) {
        assertThat(differences(template.replace("¶", "\n")))
                .singleElement()
                .asString()
                .startsWith("main:" + place + " ")
                .contains(reading);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{ labels.app | upper }} {{- labels[\"tier\"] }} {# note #} {{ port / 3 + 1 }} {{ \"a\\n\" }}",
                "{{ len(store.List()) }} {{ port | quote }}",
                "{% if port %}{{ len(name) }}{% endif %}",
            })
    void sameOrNoReadingIsNotReported(String template) {
        assertThat(differences(template)).isEmpty();
    }

    private static List<String> differences(String template) {
        Map<String, String> sources = Map.of("main", template);
        return shown(Templates.compiled(sources).scriggoDifferences(sources));
    }

    private static List<String> shown(List<TemplateError> errors) {
        return errors.stream()
                .map(error -> error.place() + " " + error.message())
                .toList();
    }
}
