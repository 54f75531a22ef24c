package io.fleetgate.e2e.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fleetgate.admission.AdmissionRules;
import io.fleetgate.admission.RulesFile;
import io.fleetgate.admission.Verdict;
import io.fleetgate.api.solar.SolarKinds;
import io.fleetgate.cluster.live.ServedKind;
import io.fleetgate.core.object.FleetObject;
import io.fleetgate.core.object.Kind;
import io.fleetgate.core.problem.Problem;
import io.fleetgate.core.rule.KindRules;
import io.fleetgate.core.rule.NamedCheck;
import io.fleetgate.core.rule.policy.BlastRadiusLimits;
import io.fleetgate.core.rule.policy.Mode;
import io.fleetgate.core.rule.policy.Rule;
import io.fleetgate.core.rule.policy.RuleModes;
import io.fleetgate.core.rule.policy.RulePolicy;
import io.fleetgate.core.store.Change;
import io.fleetgate.e2e.installation.Deploy;
import io.fleetgate.fixture.Fleet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the ValidatingAdmissionPolicies, with no Fleetgate Pod running, to the webhook's rules. */
class AdmissionPoliciesE2E {
    private static final String STRICT = "default";
    private static final List<Rule> RULES_WITH_POLICY = RulesFile.kinds().stream()
            .flatMap(rules -> rules.celRules().stream())
            .map(NamedCheck::rule)
            .distinct()
            .toList();
    private static final Map<Kind<?>, List<ObjectNode>> STORED = new HashMap<>();
    private static final String INVALID =
            "{apiVersion: solar.opendefense.cloud/v1alpha1, kind: Profile, metadata: {name: wrong, finalizers: [example.com/hold]}, spec: {releaseRef: {name: a}, targetSelector: {matchLabels: {a: '-'}}}}";

    @AutoClose
    private static Release release;

    @BeforeAll
    static void storeEverythingAndThenInstallThePolicies() throws IOException, InterruptedException {
        release = new Release(Helm.SERVER_SIDE_APPLY, "fleetgate-system");
        release.install("--set=tenants.enabled=true,admission.twins=false").output();
        release.shell("kubectl wait --for=condition=Established crd --all").output();
        JsonNode specs = Deploy.documents(Path.of("src/test/resources/chart/policy-specs.yaml"))
                .getFirst();
        RulesFile.kinds().stream()
                .map(KindRules::kind)
                .forEach(kind -> STORED.put(
                        kind,
                        specs.path(kind.name())
                                .valueStream()
                                .map(spec -> store(kind, spec))
                                .toList()));
        Stream.of("warned", "exempt", "usual")
                .forEach(name -> release.person().create("api/v1/namespaces", "{metadata: {name: " + name + "}}"));
        release.person().create(ServedKind.namespaced(SolarKinds.PROFILE).path("usual"), INVALID);
        release.upgrade(
                "--set=admission.twins=true,rules.valid-selector.namespaces.warned=warn,rules.valid-selector.namespaces.exempt=off"
                        + RULES_WITH_POLICY.stream()
                                .map(rule -> ",rules." + rule.wireName() + ".namespaces." + STRICT + "=enforce")
                                .collect(Collectors.joining()));
        // The API server loads policies in batches. Once this last one is active, all are.
        release.person()
                .create(
                        "apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings",
                        "{metadata: {name: last}, spec: {policyName: fleetgate-valid-selector, validationActions: [Deny], matchResources: {namespaceSelector: {matchLabels: {last: one}}}}}");
        release.person().patch("api/v1/namespaces/exempt", "{metadata: {labels: {last: one}}}");
        release.await(() -> createInvalid("exempt").contains("binding 'last'"));
        release.person().patch("api/v1/namespaces/exempt", "{metadata: {labels: {last: null}}}");
        release.await(() -> !createInvalid("exempt").contains("binding 'last'"));
    }

    static Stream<Arguments> kinds() {
        return RulesFile.kinds().stream()
                .map(rules -> Arguments.argumentSet(rules.kind().name(), rules));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void everyCreationAndEveryUpdateHasTheVerdictOfTheWebhook(KindRules<?> rules) {
        Kind<?> kind = rules.kind();
        String all = ServedKind.namespaced(kind).path(STRICT);
        StringBuilder messages = new StringBuilder();
        for (ObjectNode other : STORED.get(kind)) {
            messages.append(compare(
                    "POST", all, new Change.Create(FleetObject.read(kind, document(kind, other.path("spec"))))));
            for (ObjectNode before : STORED.get(kind)) {
                ObjectNode after = before.deepCopy().set("spec", other.path("spec"));
                messages.append(compare(
                        "PUT",
                        all + "/" + before.at("/metadata/name").asText(),
                        new Change.Update(FleetObject.read(kind, before), FleetObject.read(kind, after))));
            }
        }

        // The selector policies are the same for both kinds that have a selector.
        assertThat(rules.celRules())
                .as("each policy has denied something")
                .map(policy -> policy.check().message())
                .filteredOn(message -> !message.startsWith("spec.antiAffinity"))
                .allMatch(messages.toString()::contains);
    }

    @ParameterizedTest
    @CsvSource({
        "usual, .*denied request.*",
        "warned, Warning: .*an invalid label value.*",
        "exempt, ''",
        "kube-system, ''"
    })
    void aPolicyHasTheModeOfItsRuleInEachNamespace(String namespace, String messages)
            throws IOException, InterruptedException {
        assertThat(createInvalid(namespace)).matches(messages);
    }

    @Test
    void aTerminatingObjectMayChangeAndLoseItsFinalizer() {
        String wrong = ServedKind.namespaced(SolarKinds.PROFILE).path("usual") + "/wrong";
        release.person().delete(wrong);

        release.person()
                .patch(wrong, "{metadata: {finalizers: null}, spec: {targetSelector: {matchLabels: {b: '-'}}}}");

        assertThat(release.person().finds(wrong)).isFalse();
    }

    /** Returns the API server's response, which names the first policy that denies. */
    private static String compare(String method, String path, Change change) {
        RulePolicy strict = new RulePolicy(
                RULES_WITH_POLICY.stream()
                        .collect(Collectors.toMap(rule -> rule, _ -> new RuleModes(Mode.ENFORCE, Map.of()))),
                BlastRadiusLimits.DEFAULT);
        List<Problem> problems =
                new AdmissionRules(strict).validate(Fleet.empty(), change) instanceof Verdict.Denied denied
                        ? denied.problems()
                        : List.of();
        HttpResponse<String> response = release.person()
                .attempt(
                        method,
                        path + "?dryRun=All",
                        "application/json",
                        change.after().document().toString());
        assertThat(
                        problems.isEmpty()
                                ? response.isSuccessful()
                                : problems.stream()
                                        .anyMatch(problem ->
                                                response.body().contains("'fleetgate-" + problem.rule() + "'")))
                .as(
                        "%s to %s: the webhook finds %s, the API server says %s",
                        change instanceof Change.Update update
                                ? update.before().document().path("spec")
                                : "nothing",
                        change.after().document().path("spec"),
                        problems,
                        response.body())
                .isTrue();
        return response.body();
    }

    private static String createInvalid(String namespace) throws IOException, InterruptedException {
        return release.controlPlane()
                .kubectlWithInput("---\n" + INVALID, "create", "--dry-run=server", "-n", namespace, "-f-")
                .stderr()
                .strip();
    }

    private static ObjectNode store(Kind<?> kind, JsonNode spec) {
        String all = ServedKind.namespaced(kind).path(STRICT);
        JsonNode stored = release.person().create(all, document(kind, spec).toString());
        return (ObjectNode)
                (kind.equals(SolarKinds.RELEASE) && !spec.isEmpty()
                        ? release.person()
                                .patch(
                                        all + "/" + stored.at("/metadata/name").asText() + "/status",
                                        "{status: {effectiveUniqueName: effective}}")
                        : stored);
    }

    private static ObjectNode document(Kind<?> kind, JsonNode spec) {
        ObjectNode document = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", kind.apiVersion())
                .put("kind", kind.name());
        document.putObject("metadata")
                .put("namespace", STRICT)
                .put("name", UUID.randomUUID().toString());
        return document.set("spec", spec);
    }
}
