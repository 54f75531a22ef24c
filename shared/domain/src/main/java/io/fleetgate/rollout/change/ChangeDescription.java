package io.fleetgate.rollout.change;

import io.fleetgate.core.text.Count;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.rollout.chart.name.RegistryAddress;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.content.ReleaseContent;
import io.fleetgate.rollout.content.ReleaseSettings;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change in words. It names no target and no Release, so targets with equal outcomes can be reported together.
 *
 * @param subject such as {@code kyverno 1.0.0 → 2.0.0}
 * @param details what else changes, such as {@code values change}
 */
public record ChangeDescription(TargetChange type, boolean isDowngrade, String subject, List<String> details) {

    /** Sorts losses first, then downgrades, other switches and gains. */
    static final Comparator<ChangeDescription> MOST_SEVERE_FIRST = Comparator.comparing(ChangeDescription::type)
            .thenComparing(outcome -> !outcome.isDowngrade())
            .thenComparing(ChangeDescription::subject)
            .thenComparing(ChangeDescription::remarks);

    /** Describes a change. The text contains no Helm values. */
    public static ChangeDescription of(ReleaseChange change) {
        String name = PrintableText.plain(change.uniqueName()) + " ";
        return switch (change) {
            case ReleaseChange.Lose(Candidate from) ->
                new ChangeDescription(change.type(), false, name + version(from), List.of());
            case ReleaseChange.Gain(Candidate to) ->
                new ChangeDescription(change.type(), false, name + version(to), List.of());
            case ReleaseChange.Switch each ->
                new ChangeDescription(change.type(), each.isDowngrade(), name + versions(each), details(each));
        };
    }

    /** The version of a candidate, safe to print. */
    public static String version(Candidate candidate) {
        String version = candidate.content().version();
        return PrintableText.plain(version.replace('+', '_')).startsWith("\"")
                ? PrintableText.quoted(version)
                : version;
    }

    /** Such as {@code downgrade, values change}; empty if there is nothing to add to the subject. */
    public String remarks() {
        return Stream.concat(isDowngrade ? Stream.of("downgrade") : Stream.empty(), details.stream())
                .collect(Collectors.joining(", "));
    }

    /** Such as {@code kyverno 2.0.0 → 1.0.0 on 1,000 targets (downgrade)}. */
    public String on(int targets) {
        String remarks = remarks();
        return subject + " on " + Count.of(targets, "target") + (remarks.isEmpty() ? "" : " (" + remarks + ")");
    }

    private static String versions(ReleaseChange.Switch change) {
        return change.aspects().contains(Aspect.VERSION)
                ? version(change.from()) + " → " + version(change.to())
                : version(change.to());
    }

    private static List<String> details(ReleaseChange.Switch change) {
        return Stream.concat(
                        change.aspects().stream().map(aspect -> detail(aspect, change)),
                        change.settings().stream().map(setting -> detail(setting, change)))
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private static String detail(Aspect aspect, ReleaseChange.Switch change) {
        ReleaseContent old = change.from().content();
        ReleaseContent next = change.to().content();
        return switch (aspect) {
            case RELEASE -> change.changed().size() == 1 ? "same content from another Release" : "";
            case COMPONENT ->
                "component " + (crossesNamespaces(change) ? "changes" : arrow(old.component(), next.component()));
            case VERSION ->
                change.aspects().contains(Aspect.CHART)
                                || old.chart().repository().isEmpty()
                                || next.chart().repository().isEmpty()
                        ? ""
                        : "same chart";
            case CHART -> {
                String chart = chart(old, next);
                if (crossesNamespaces(change)) {
                    yield chart.isEmpty() ? "" : "chart changes";
                }
                yield change.aspects().contains(Aspect.COMPONENT) ? "" : chart;
            }
        };
    }

    /** Prints only strings. Any other setting can be large or hold secrets. */
    private static String detail(ReleaseSettings.Difference setting, ReleaseChange.Switch change) {
        if (setting.from() instanceof String old && setting.to() instanceof String next && !crossesNamespaces(change)) {
            return setting.field() + " " + arrow(old, next);
        }
        return setting.field() + (setting.field().equals(ReleaseSettings.VALUES) ? " change" : " changes");
    }

    /** Admission does not know whether the caller may read the Release of another namespace. */
    private static boolean crossesNamespaces(ReleaseChange.Switch change) {
        return !change.from().release().namespace().equals(change.to().release().namespace());
    }

    /** Omits a new chart tag that equals the new version. */
    private static String chart(ReleaseContent old, ReleaseContent next) {
        ReleaseContent.Chart from = old.chart();
        ReleaseContent.Chart to = next.chart();
        if (!Aspect.isSameRepository(from, to)) {
            return "chart " + arrow(RegistryAddress.shown(from.repository()), RegistryAddress.shown(to.repository()));
        }
        if (from.isInsecure() != to.isInsecure()) {
            return to.isInsecure() ? "chart is pulled over plain HTTP" : "chart is pulled over HTTPS";
        }
        return from.tag().equals(old.version()) && to.tag().equals(next.version())
                ? ""
                : "chart " + arrow(from.tag(), to.tag());
    }

    private static String arrow(String old, String next) {
        return Stream.of(old, next)
                .map(text -> text.isEmpty() ? "none" : PrintableText.plain(text))
                .collect(Collectors.joining(" → "));
    }
}
