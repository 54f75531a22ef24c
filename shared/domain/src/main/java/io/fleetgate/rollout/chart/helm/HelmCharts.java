package io.fleetgate.rollout.chart.helm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fleetgate.api.solar.BootstrapRendering;
import io.fleetgate.api.solar.HelmChart;
import io.fleetgate.api.solar.ReleaseRendering;
import io.fleetgate.api.solar.RenderTaskSpec;
import io.fleetgate.api.solar.ResolvedResourceAccess;
import io.fleetgate.core.object.FieldName;
import io.fleetgate.core.text.DnsLabel;
import io.fleetgate.core.text.DnsSubdomain;
import io.fleetgate.core.text.FirstFew;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.rollout.chart.task.TaskType;
import io.fleetgate.rollout.content.CanonicalJson;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Builds the chart of a RenderTask. Tasks with {@linkplain io.fleetgate.rollout.chart.task.SpecEquality equal specs} get the same files. */
public final class HelmCharts {

    private static final String COMPONENT_VERSION = "ComponentVersion spec";

    private HelmCharts() {}

    /** Builds a release or bootstrap chart. Errors name the field of the user's object that the task copied. */
    public static ChartFiles build(RenderTaskSpec task, ChartNaming naming) throws InvalidChartException {
        return TaskType.isBootstrap(task) ? bootstrap(task.bootstrap()) : release(task.release(), naming);
    }

    private static ChartFiles bootstrap(BootstrapRendering bootstrap) throws InvalidChartException {
        FluxChart chart = new FluxChart("release", "10m");
        JsonNode userdata = bootstrap.input().userdata();
        String values = CanonicalJson.isNothing(userdata)
                ? ""
                : chart.file(
                        "values.json", "{\"userdata\": " + ChartJson.write(userdata, "Target spec.userdata") + "}");
        for (var release : new TreeMap<>(bootstrap.input().releases()).entrySet()) {
            requireName(release.getKey(), "Release spec.uniqueName");
            // A release chart that waited for a slow application would time out first, and its remediation would
            // uninstall that.
            chart.add(release.getKey(), release.getValue())
                    .put("valuesFile", values)
                    .put("disableWait", true);
        }
        return chart.build(
                bootstrap.chart().name(), bootstrap.chart().version(), "Installs the releases of one Target");
    }

    private static ChartFiles release(ReleaseRendering release, ChartNaming naming) throws InvalidChartException {
        String component = release.input().component().name();
        ResolvedResourceAccess entrypoint = entrypoint(release.input());
        requireName(component, COMPONENT_VERSION + ".componentRef.name");
        FluxChart chart = new FluxChart("component", "4m");
        ObjectNode entry = chart.add(component, entrypoint).put("targetNamespace", targetNamespace(release));
        if (!CanonicalJson.isNothing(release.values())) {
            entry.put("valuesFile", chart.file("values.json", values(release.values())));
        }
        HelmChart helm = entrypoint.helm();
        if (helm != null && !helm.valuesTemplate().isEmpty()) {
            String field = resourceField(release.input()) + ".helm.valuesTemplate";
            String defaults = ChartJson.write(TextNode.valueOf(helm.valuesTemplate()), field);
            entry.put("defaultsFile", chart.file("defaults.json", defaults));
        }
        String name =
                naming == ChartNaming.CONSTANT ? "release" : release.chart().name();
        return chart.build(name, release.chart().version(), "Installs " + component);
    }

    private static ResolvedResourceAccess entrypoint(ReleaseRendering.Input input) throws InvalidChartException {
        String name = input.entrypoint().resourceName();
        ResolvedResourceAccess resource = input.resources().get(name);
        if (resource == null) {
            List<String> known = input.resources().keySet().stream()
                    .sorted()
                    .map(PrintableText::plain)
                    .toList();
            throw new InvalidChartException(
                    COMPONENT_VERSION + ".entrypoint.resourceName",
                    (name.isEmpty() ? "is not set" : PrintableText.quoted(name) + " is not in spec.resources")
                            + (known.isEmpty()
                                    ? "; add the Helm chart to spec.resources and name it here"
                                    : "; set it to one of: " + FirstFew.of(known)));
        }
        if (!Set.of("", "helm").contains(input.entrypoint().type())) {
            throw new InvalidChartException(
                    COMPONENT_VERSION + ".entrypoint.type",
                    PrintableText.quoted(input.entrypoint().type())
                            + " is not supported; use a Helm chart and type helm");
        }
        if (resource.repository().isEmpty()) {
            throw new InvalidChartException(
                    resourceField(input) + ".repository", "is not set; set the chart's registry host and path");
        }
        if (resource.tag().isEmpty()) {
            throw new InvalidChartException(
                    resourceField(input) + ".tag", "is not set; set the chart's tag or @digest");
        }
        return resource;
    }

    private static String resourceField(ReleaseRendering.Input input) {
        return FieldName.below(
                COMPONENT_VERSION + ".resources", input.entrypoint().resourceName());
    }

    private static String targetNamespace(ReleaseRendering release) throws InvalidChartException {
        String namespace = release.targetNamespace();
        if (!namespace.isEmpty() && !DnsLabel.isValid(namespace)) {
            throw new InvalidChartException(
                    "Release spec.targetNamespace",
                    PrintableText.quoted(namespace) + " is not a namespace name; use at most 63 of a-z, 0-9 and '-'");
        }
        return namespace;
    }

    private static String values(JsonNode values) throws InvalidChartException {
        String field = "Release spec.values";
        if (!values.isObject()) {
            throw new InvalidChartException(
                    field, "is not a map; write it like a Helm values file, not as a string or list");
        }
        return ChartJson.write(values, field);
    }

    private static void requireName(String name, String field) throws InvalidChartException {
        if (!DnsSubdomain.isValid(name)) {
            throw new InvalidChartException(
                    field,
                    PrintableText.quoted(name) + " cannot be part of a Helm release name; use a-z, 0-9, '-' and '.'");
        }
    }
}
