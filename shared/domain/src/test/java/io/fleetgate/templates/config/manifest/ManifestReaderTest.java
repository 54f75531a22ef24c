package io.fleetgate.templates.config.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.core.store.Deadline;
import io.fleetgate.fixture.Rounds;
import io.fleetgate.templates.config.EntryKind;
import io.fleetgate.templates.config.EntryPoint;
import io.fleetgate.templates.config.rendering.RenderedConfig;
import io.fleetgate.templates.config.rendering.RenderedText;
import io.fleetgate.templates.engine.postprocess.PostProcessors;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ManifestReaderTest {
    private static final String SERVICE = object("v1", "Service", "web");

    @Test
    void anEntryRendersAnyNumberOfObjects() {
        Manifests manifests = read("---\n" + SERVICE + "---\n\n# nothing\n---\n" + object("v1", "ConfigMap", "web"));

        assertThat(manifests.errors()).isEmpty();
        assertThat(manifests.objects())
                .extracting(Manifest::label)
                .containsExactly("Service shop/web", "ConfigMap shop/web");
    }

    @Test
    void duplicateIsDetectedAcrossApiVersions() {
        Manifests manifests = read(
                object("apps/v1", "Deployment", "web"),
                "\n---\n" + object("apps/v1beta1", "Deployment", "web") + "---\n"
                        + object("apps/v1", "Deployment", "db"));

        assertThat(manifests.errors())
                .extracting(ManifestError::statement)
                .containsExactly(
                        "spec.k8sResources.entry1, document 1, line 3: renders Deployment shop/web, which is already rendered at spec.k8sResources.entry0, document 1, line 1");
    }

    @Test
    void errorsNameEntryDocumentAndLine() {
        Manifests manifests =
                read(SERVICE + "---\n" + SERVICE.replace("Service", "[a") + "---\nkind: Pod\nmetadata: {}\n");

        assertThat(manifests.errors())
                .extracting(
                        error -> error.origin().label() + ": " + error.problem().path())
                .contains(
                        "spec.k8sResources.entry0, document 3, line 9: apiVersion",
                        "spec.k8sResources.entry0, document 3, line 10: metadata.name");
        assertThat(manifests.errors().getFirst().origin().document()).isEqualTo(2);
    }

    @Test
    void aNameThatIsOnlyGeneratedIsRefused() {
        Manifests manifests = read("apiVersion: v1\nkind: Pod\nmetadata: {generateName: web-}\n");

        assertThat(manifests.errors())
                .extracting(error -> error.problem().path())
                .containsExactly("metadata.name");
    }

    @Test
    void cacheDoesNotAffectTheResult() {
        Random random = new Random(7);
        Manifests previous = Manifests.NONE;
        for (int round = 0; round < Rounds.of(40, 200); round++) {
            String[] texts = {randomDocuments(random), randomDocuments(random)};

            Manifests uncached = read(texts);
            Manifests manifests = ManifestReader.read(rendered(texts), previous, Deadline.UNLIMITED);

            assertThat(manifests.objects()).isEqualTo(uncached.objects());
            assertThat(manifests.errors()).isEqualTo(uncached.errors());
            previous = manifests;
        }
    }

    @Test
    void unchangedDocumentIsNotParsedAgain() {
        Manifests first = read(SERVICE + "---\n" + object("v1", "ConfigMap", "a"));

        Manifests second = ManifestReader.read(rendered("\n\n---\n" + SERVICE), first, Deadline.UNLIMITED);

        assertThat(second.objects().getFirst().json())
                .isSameAs(first.objects().getFirst().json());
        assertThat(second.objects().getFirst().origin().line()).isEqualTo(4);
        assertThat(second.parsedDocuments()).hasSize(1);
    }

    @Test
    void cacheSizeIsBounded() {
        String large = SERVICE + "data: " + "x".repeat(900_000) + "\n";
        String[] texts = new String[5];
        for (int i = 0; i < texts.length; i++) {
            texts[i] = large.replace("web", "web" + i);
        }

        Manifests manifests = read(texts);

        assertThat(manifests.objects()).hasSize(5);
        assertThat(manifests.remembered().parsedDocuments()).hasSize(3);
        assertThat(manifests.remembered().bytes()).isBetween(5_400_000L, 6_000_000L);
        assertThat(manifests.remembered().objects()).isEmpty();
    }

    @Test
    void aliasExpansionHitsTheValueLimit() {
        String bomb = """
                apiVersion: v1
                kind: Bomb
                metadata: {name: NAME}
                a: &a [1,1,1,1,1,1,1,1,1,1]
                b: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a,*a]
                c: &c [*b,*b,*b,*b,*b,*b,*b,*b,*b,*b]
                d: [*c,*c,*c,*c,*c,*c,*c,*c,*c,*c]
                """;
        String[] texts = new String[100];
        for (int i = 0; i < texts.length; i++) {
            texts[i] = bomb.replace("NAME", "n" + i);
        }

        Manifests manifests = read(texts);

        assertThat(manifests.objects()).hasSizeBetween(20, 40);
        assertThat(manifests.errors())
                .singleElement()
                .extracting(ManifestError::statement)
                .asString()
                .endsWith("exceeds the limit of 400000 values in rendered objects per config");
        assertThat(manifests.parsedDocuments()).hasSizeLessThan(25);
    }

    /** An empty map takes a few characters of text but as much memory as a whole line. */
    @Test
    void objectMemoryIsLimited() {
        String[] texts = new String[20];
        for (int i = 0; i < texts.length; i++) {
            texts[i] = object("v1", "Odd", "n" + i) + "a: [" + "{}, ".repeat(9_000) + "]\n";
        }

        assertThat(read(texts).errors())
                .singleElement()
                .extracting(ManifestError::statement)
                .asString()
                .endsWith("exceeds the limit of 16 MiB of memory for rendered objects per config");
    }

    @Test
    void objectCountIsLimited() {
        StringBuilder documents = new StringBuilder();
        for (int i = 0; i <= 10_000; i++) {
            documents.append(object("v1", "Service", "n" + i)).append("---\n");
        }

        Manifests manifests = read(documents.toString());

        assertThat(manifests.objects()).hasSize(10_000);
        assertThat(manifests.errors())
                .extracting(ManifestError::statement)
                .containsExactly(
                        "spec.k8sResources.entry0, document 10001, line 40001: exceeds the limit of 10000 objects per config");
    }

    @Test
    void errorCountIsLimited() {
        assertThat(read("[\n---\n".repeat(5000)).errors()).hasSize(1000);
    }

    private static String randomDocuments(Random random) {
        List<String> documents = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            documents.add(
                    switch (random.nextInt(4)) {
                        case 0 -> "kind: [\n";
                        case 1 -> "# nothing\n";
                        default -> object("v1", "Service", "n" + random.nextInt(5));
                    });
        }
        Collections.shuffle(documents, random);
        return String.join(random.nextBoolean() ? "---\n" : "\n---  # next\n", documents);
    }

    private static String object(String apiVersion, String kind, String name) {
        return "apiVersion: " + apiVersion + "\nkind: " + kind + "\nmetadata: {namespace: shop, name: " + name + "}\n";
    }

    private static Manifests read(String... texts) {
        return ManifestReader.read(rendered(texts), Manifests.NONE, Deadline.UNLIMITED);
    }

    private static RenderedConfig rendered(String... texts) {
        List<RenderedText> rendered = new ArrayList<>();
        for (String text : texts) {
            rendered.add(new RenderedText(
                    new EntryPoint(EntryKind.OBJECTS, "entry" + rendered.size(), PostProcessors.NONE), text));
        }
        return new RenderedConfig(rendered, List.of(), List.of());
    }
}
