package io.fleetgate.templates.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every upstream function exists under its name or has a suggested alternative. */
class UpstreamFunctionsTest {
    private static final String PODS =
            "{% set pods = [{'n': 'b', 'w': 10}, {'n': 'a', 'w': 9}, {'n': 'c', 'w': 10}] %}";

    private static final String TABLE = """
            sort_by          | pods | sort_by('$.n') | map_extract('n') | join                  => abc
            glob_match       | glob_match('tcp-route', 'tcp-*')                                  => true
            strip            | strip(' a ')                                                      => a
            trim             | trim(' a ')                                                       => a
            b64decode        | b64decode('YQ==')                                                 => a
            debug            | debug([1])                                                        => # debug: [1]
            indent           | 'a\\nb' | indent(2) | replace('\\n', '/')                          => a/  b
            merge            | merge({'a': 1}, {'b': 2}) | toJson                                => {"a":1,"b":2}
            keys             | keys({'b': 1, 'a': 2}) | join                                     => ab
            sort_strings     | sort_strings(['b', 'a']) | join                                   => ab
            first_seen       | [first_seen('a'), first_seen('a')] | join(' ')                    => true false
            selectattr       | pods | selectattr('w', 'eq', 9) | map_extract('n') | join         => a
            join_key         | join_key('/', 'a', 1)                                             => a/1
            shard_slice      | shard_slice([1, 2, 3], 0, 2) | join                               => 12
            strings_contains | strings_contains('abc', 'b')                                      => true
            strings_split    | strings_split('a,b', ',') | join('-')                             => a-b
            strings_splitn   | strings_splitn('a,b,c', ',', 2) | join('-')                       => a-b,c
            strings_trim     | strings_trim(' a ')                                               => a
            strings_lower    | strings_lower('Ab')                                               => ab
            strings_replace  | strings_replace('aa', 'a', 'b')                                   => bb
            replace          | replace('aa', 'a', 'b')                                           => bb
            title            | title('a b')                                                      => A B
            sanitize_regex   | sanitize_regex('a.b')                                             => a\\.b
            regex_search     | regex_search('a1', '[0-9]$')                                      => true
            isdigit          | isdigit('12')                                                     => true
            tostring         | tostring(12) ~ ''                                                 => 12
            toint            | toint('x') + toint('12')                                          => 12
            tofloat          | tofloat('2.5')                                                    => 2.5
            toStringSlice    | toStringSlice([1, 'a']) | toJson                                  => ["1","a"]
            toSlice          | toSlice([1]) | toJson                                             => [1]
            ceil             | ceil(1.2)                                                         => 2
            seq              | seq(3) | join                                                     => 012
            isNil            | isNil(missing)                                                    => true
            dig              | dig({'a': {'b': 7}}, 'a', 'b')                                    => 7
            coalesce         | coalesce(missing, 'x')                                            => x
            fallback         | fallback(missing, 'x')                                            => x
            append           | append([1], 2) | join                                             => 12
            join             | join(['a', 'b'], '-')                                             => a-b
            basename         | basename('/etc/a.pem')                                            => a.pem
            trimSpace        | trimSpace(' a ')                                                  => a
            abs              | abs(-1)                                                           => 1
            max              | max(1, 2)                                                         => 2
            min              | min(1, 2)                                                         => 1
            pow              | pow(2, 10)                                                        => 1024
            hmacSHA1         | hmacSHA1('m', 'k')                                                => 772b71c8a2997e768be01d9711e4a4f34a24ef33
            hmacSHA256       | hmacSHA256('m', 'k')                                              => b60090e3052297aeb5a080889ce2fc4bca957e756faeb4df7d31800ca1e771ec
            sha1             | sha1('a')                                                         => 86f7e437faa5a7fce15d1ddcb9eaeaea377667b8
            sha256           | sha256('a')                                                       => ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb
            md5              | md5('a')                                                          => 0cc175b9c0f1b6a831c399e269772661
            base64           | base64('a')                                                       => YQ==
            hex              | hex('a')                                                          => 61
            marshalJSON      | marshalJSON([1])                                                  => [1]
            unmarshalJSON    | unmarshalJSON('{"a": 1}').a                                       => 1
            marshalYAML      | marshalYAML({'a': 'no'})                                          => a: "no"
            unmarshalYAML    | unmarshalYAML('a: 1').a                                           => 1
            htmlEscape       | htmlEscape('<')                                                   => &lt;
            queryEscape      | queryEscape('a b')                                                => a+b
            regexp           | regexp('[0-9]+').Find('a12')                                      => 12
            reverse          | reverse([1, 2]) | join                                            => 21
            group_by         | keys(group_by(pods, 'w')) | join(' ')                             => 10 9
            count_by         | count_by(pods, 'w')['10']                                         => 2
            index_by         | index_by(pods, 'n').a.w                                           => 9
            unique_by        | unique_by(pods, 'w') | map_extract('n') | join                    => ba
            map_extract      | map_extract(pods, 'n') | join                                     => bac
            formatInt        | formatInt(255, 16)                                                => ff
            formatFloat      | formatFloat(1.25, 'f', 1)                                         => 1.2
            parseInt         | parseInt('ff', 16)                                                => 255
            parseFloat       | parseFloat('2.50')                                                => 2.5
            date             | date(2024, 2, 29)                                                 => 2024-02-29T00:00:00Z
            parseTime        | parseTime('2024-02-29')                                           => 2024-02-29T00:00:00Z
            parseDuration    | parseDuration('1s')                                               => 1000000000
            unixTime         | unixTime(0)                                                       => 1970-01-01T00:00:00Z
            abbreviate       | abbreviate('a long text', 8)                                      => a lon...
            capitalize       | capitalize('ab cd')                                               => Ab cd
            capitalizeAll    | capitalizeAll('ab cd')                                            => Ab Cd
            hasPrefix        | hasPrefix('ab', 'a')                                              => true
            hasSuffix        | hasSuffix('ab', 'a')                                              => false
            index            | index('ab', 'b')                                                  => 1
            indexAny         | indexAny('ab', 'xb')                                              => 1
            lastIndex        | lastIndex('aba', 'a')                                             => 2
            replaceAll       | replaceAll('aa', 'a', 'b')                                        => bb
            runeCount        | runeCount('äb')                                                   => 2
            split            | split('a,b', ',') | join('-')                                     => a-b
            splitN           | splitN('a,b,c', ',', 2) | join('-')                               => a-b,c
            splitAfter       | splitAfter('a,b', ',') | join('-')                                => a,-b
            splitAfterN      | splitAfterN('a,b,c', ',', 2) | join('-')                          => a,-b,c
            sprint           | sprint('a', 1)                                                    => a1
            sprintf          | sprintf('%s-%02d', 'a', 7)                                        => a-07
            toKebab          | toKebab('someName')                                               => some-name
            toLower          | toLower('A')                                                      => a
            toUpper          | toUpper('a')                                                      => A
            trimLeft         | trimLeft('xxa', 'x')                                              => a
            trimRight        | trimRight('ab', 'b')                                              => a
            trimPrefix       | trimPrefix('abc', 'a')                                            => bc
            trimSuffix       | trimSuffix('abc', 'c')                                            => ab
            """;

    static List<Arguments> functions() {
        return TABLE.lines()
                .map(row -> row.split(" *\\| ", 2))
                .map(row -> Arguments.of(row[0], row[1].split(" +=> ")))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("functions")
    void upstreamFunctionIsSupported(String name, String[] row) {
        assertThat(row[0]).contains(name);
        assertThat(Templates.text(PODS + "{{ " + row[0] + " }}").strip()).isEqualTo(row[1]);
    }

    @Test
    void tableListsAllFunctions() {
        assertThat(functions()).hasSize(95);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("unavailable")
    void unsupportedFunctionSuggestsAnAlternative(String name, String instead) {
        assertThat(Templates.mistake("{{ " + name + "('x') }}").message())
                .startsWith("unknown function, filter or macro \"" + name + "\": ")
                .contains(instead);
    }

    static List<Arguments> unavailable() {
        return List.of(
                Arguments.of("now", "pass the time as input"),
                Arguments.of("namespace", "changes an outer variable"),
                Arguments.of("has_cached", "store the value with set"),
                Arguments.of("get_cached", "store the value with set"),
                Arguments.of("set_cached", "store the value with set"));
    }

    @Test
    void failEndsTheRendering() {
        assertThat(Templates.failure("{{ fail('M') }}").message()).isEqualTo("M");
    }
}
