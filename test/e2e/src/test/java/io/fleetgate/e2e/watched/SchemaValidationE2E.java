package io.fleetgate.e2e.watched;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.cluster.schema.RefreshedApis;
import io.fleetgate.core.document.Documents;
import io.fleetgate.core.document.Limits;
import io.fleetgate.core.kinds.KindScope;
import io.fleetgate.core.store.Deadline;
import io.fleetgate.e2e.controlplane.Administrator;
import io.fleetgate.e2e.installation.Installation;
import io.fleetgate.e2e.installation.InstallationExtension;
import io.fleetgate.e2e.installation.TestNamespace;
import io.fleetgate.e2e.process.Completed;
import io.fleetgate.e2e.process.Poll;
import io.fleetgate.templates.config.EntryKind;
import io.fleetgate.templates.config.EntryPoint;
import io.fleetgate.templates.config.manifest.Manifest;
import io.fleetgate.templates.config.manifest.Origin;
import io.fleetgate.templates.engine.postprocess.PostProcessors;
import io.fleetgate.templates.schema.PublishedApis;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Schema validation agrees with the API server, and never denies an object that the server accepts. Invalid objects are
 * named after the path of their error.
 */
@ExtendWith(InstallationExtension.class)
class SchemaValidationE2E {
    private static final String CRD = "crd/racks.e2e.fleetgate.io";

    private static TestNamespace namespace;

    @AutoClose
    private static RefreshedApis apis;

    /** The API server serves a CRD first and publishes its schema later. */
    @BeforeAll
    static void createCrd(Installation installation) throws IOException, InterruptedException {
        namespace = installation.newNamespace("schemas");
        installation.controlPlane().apply(text("definition"));
        namespace
                .kubectl("wait", "--for=condition=Established", "--timeout=80s", CRD)
                .output();
        apis = RefreshedApis.start(Administrator.client(installation.controlPlane()));
        Manifest invalid = manifests(
                        "---\n{apiVersion: e2e.fleetgate.io/v1, kind: Rack, metadata: {name: r}, spec: wrong}")
                .getFirst();
        Poll.until(
                "the schema of Rack is published",
                () -> apis.current().of("e2e.fleetgate.io/v1", "Rack") == KindScope.NAMESPACED
                        && errorPaths(invalid).contains("spec"));
    }

    @AfterAll
    static void deleteCrd(Installation installation) throws IOException, InterruptedException {
        installation.controlPlane().kubectl("delete", "--ignore-not-found", CRD).output();
    }

    @Test
    void objectsThatTheApiServerAcceptsAreValid() throws Exception {
        String objects = text("accepted");

        Completed applied = applied(objects);

        assertThat(applied.stdout().lines()).as(applied.stderr()).hasSameSizeAs(manifests(objects));
        assertThat(manifests(objects))
                .allSatisfy(object ->
                        assertThat(errorPaths(object)).as(object.label()).isEmpty());
    }

    @Test
    void objectsThatTheApiServerRejectsAreInvalidAtTheSamePath() throws Exception {
        String objects = text("rejected");

        assertThat(applied(objects).stdout()).isEmpty();
        Poll.untilAsserted(() -> assertThat(manifests(objects))
                .allSatisfy(object -> assertThat(errorPaths(object))
                        .as(object.label())
                        .anyMatch(path -> path.equals(object.key().name()))));
    }

    private Completed applied(String objects) throws IOException, InterruptedException {
        return namespace.kubectlWithInput(
                objects, "apply", "--server-side", "--dry-run=server", "--validate=ignore", "-f", "-");
    }

    /** The error paths, in the form that object names allow. */
    private static List<String> errorPaths(Manifest object) {
        PublishedApis known = apis.current();
        return known.problems(object, Deadline.UNLIMITED).stream()
                .map(problem ->
                        problem.path().replace('[', '.').replace("]", "").toLowerCase(Locale.ROOT))
                .toList();
    }

    private static List<Manifest> manifests(String objects) {
        EntryPoint entry = new EntryPoint(EntryKind.OBJECTS, "objects", PostProcessors.NONE);
        return Documents.read(objects.getBytes(StandardCharsets.UTF_8), Limits.DEFAULT).documents().stream()
                .map(document -> new Manifest(new Origin(entry, document.index(), document.line()), document.json()))
                .toList();
    }

    private static String text(String name) throws IOException {
        try (InputStream file = SchemaValidationE2E.class.getResourceAsStream("/schemas/" + name + ".yaml")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
