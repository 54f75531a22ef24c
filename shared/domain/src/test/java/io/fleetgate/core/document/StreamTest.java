package io.fleetgate.core.document;

import static io.fleetgate.core.document.Streams.HEAD;
import static io.fleetgate.core.document.Streams.problem;
import static io.fleetgate.core.document.Streams.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.core.problem.Reason;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class StreamTest {

    @Test
    void emptyDocumentsAreSkippedAndNotCounted() {
        DocumentStream stream =
                read("# licence\n---\n---\n" + HEAD + "---\n~\n---\n# none\n--- # comment\n" + HEAD + "---");

        assertThat(stream.isComplete()).isTrue();
        assertThat(stream.documents()).extracting(Document::index).containsExactly(1, 2);
        assertThat(stream.documents()).extracting(Document::line).containsExactly(4, 12);
    }

    @Test
    void commentsAloneAreNoDocuments() {
        for (String text : List.of("", "\n", "# only\n---\n# comments\n", "\uFEFF", "---", "null\n")) {
            assertThat(read(text)).as(text).isEqualTo(new DocumentStream(List.of(), List.of()));
        }
    }

    @Test
    void aBrokenDocumentIsReportedWithNumberAndLineAndTheStreamIsIncomplete() {
        String good = HEAD + "---\n";

        DocumentStream stream = read(good.repeat(56) + "spec: [\n---\n" + good.repeat(3));

        assertThat(stream.isComplete()).isFalse();
        assertThat(stream.problems()).extracting(DocumentProblem::document).containsExactly(57);
        assertThat(stream.problems().getFirst().line()).isBetween(225, 226);
        assertThat(stream.problems().getFirst().problem().reason()).isEqualTo(Reason.SYNTAX);

        assertThat(stream.documents()).hasSize(59);
    }

    @Test
    void allBrokenDocumentsAreReported() {
        DocumentStream stream = read("a: [\n---\n" + HEAD + "---\nb: }\n---\n- x\n");

        assertThat(stream.problems()).extracting(DocumentProblem::document).containsExactly(1, 3, 4);
        assertThat(stream.documents()).extracting(Document::index).containsExactly(2);
    }

    @Test
    void textThatKubectlWouldIgnoreOrRejectIsReported() {
        assertThat(problem(HEAD + "...\n" + HEAD))
                .startsWith("document 1, line 5: has text after the end of the document, which kubectl would ignore;");
        assertThat(problem(" " + HEAD.replace("\nmeta", "\n meta")))
                .startsWith("document 1, line 2: has text after the end of the document");
        assertThat(problem(HEAD + "--- {a: b}\n"))
                .startsWith("document 2, line 4: has text after --- on the same line, which kubectl rejects;");
        assertThat(problem(HEAD + "---x")).startsWith("document 2, line 4: has text after --- on the same line");
        assertThat(problem("%YAML 1.1\n---\n" + HEAD))
                .startsWith("document 1, line 1: begins with a YAML directive, which kubectl rejects;");
        assertThat(read(HEAD + "...\n# comment\n").isComplete()).isTrue();
    }

    @Test
    void invalidUtf8IsReported() {
        byte[] latin1 = (HEAD + "v: é\n").getBytes(StandardCharsets.ISO_8859_1);

        assertThat(Documents.read(latin1, Limits.DEFAULT).problems().getFirst().sentence())
                .isEqualTo("line 4: has the byte 0xE9 at offset 54, which is not UTF-8; save it as UTF-8");
    }

    @Test
    void utf16NeedsAByteOrderMark() {
        assertThat(Documents.read(("\uFEFF" + HEAD).getBytes(StandardCharsets.UTF_16LE), Limits.DEFAULT)
                        .documents())
                .extracting(Document::json)
                .containsExactly(read(HEAD).documents().getFirst().json());
        assertThat(Documents.read(HEAD.getBytes(StandardCharsets.UTF_16LE), Limits.DEFAULT)
                        .problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.sentence()).contains("UTF-16 without a byte order mark"));
    }

    @Test
    void aTruncatedCharacterIsReported() {
        byte[] cut = {'a', ':', ' ', (byte) 0xC3};

        assertThat(Documents.read(cut, Limits.DEFAULT).problems().getFirst().sentence())
                .startsWith("line 1: has the byte 0xC3 at offset 3, which is not UTF-8");
    }
}
