package io.fleetgate.dryrun.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.fleetgate.core.object.ObjectKey;
import io.fleetgate.core.text.Count;
import io.fleetgate.core.text.FirstFew;
import io.fleetgate.core.text.PrintableText;
import io.fleetgate.dryrun.plan.TargetPlan;
import io.fleetgate.rollout.change.Aspect;
import io.fleetgate.rollout.change.ReleaseChange;
import io.fleetgate.rollout.change.Rollout;
import io.fleetgate.rollout.change.TargetChange;
import io.fleetgate.rollout.chart.DeliveryChange;
import io.fleetgate.rollout.conflict.Candidate;
import io.fleetgate.rollout.content.CanonicalJson;
import io.fleetgate.rollout.resolution.RejectionReason;
import io.fleetgate.rollout.resolution.TargetResolution;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The targets of a short plan, grouped by outcome. */
final class TargetEntries {

    /** Starts the detail that names the targets of an entry. */
    static final String TARGETS = "targets: ";

    private static final int MAX_CHANGES = 50;
    private static final int MAX_REJECTIONS = 10;

    private final SortedMap<ObjectKey, TargetPlan> targets = new TreeMap<>();
    private final List<Rollout> rollouts;

    TargetEntries(List<TargetPlan> plans) {
        plans.forEach(target -> targets.put(target.target(), target));
        this.rollouts = TargetPlan.rollouts(plans);
    }

    /** Every loss; this list is never cut. */
    List<Entry> losses() {
        return entries(TargetChange.LOSE);
    }

    /** Switches, gains, new rejections, changes that wait for paused targets, and the unchanged targets if the plan lists them. */
    List<Entry> others() {
        return Stream.of(
                        Entry.first(
                                MAX_CHANGES, entries(TargetChange.SWITCH), "group of switches", "groups of switches"),
                        deliveries(),
                        Entry.first(MAX_CHANGES, entries(TargetChange.GAIN), "gain", "gains"),
                        Entry.first(MAX_REJECTIONS, rejections(), "rejection", "rejections"),
                        paused(),
                        unchanged())
                .flatMap(List::stream)
                .toList();
    }

    /** The entries that the paused targets would have if they were not paused. */
    private List<Entry> paused() {
        List<TargetPlan> waiting = TargetPlan.waiting(targets.values());
        if (waiting.isEmpty()) {
            return List.of();
        }
        TargetEntries held = new TargetEntries(waiting);
        return Stream.of(
                        held.losses(),
                        Entry.first(
                                MAX_CHANGES,
                                held.entries(TargetChange.SWITCH),
                                "group of switches",
                                "groups of switches"),
                        held.deliveries(),
                        Entry.first(MAX_CHANGES, held.entries(TargetChange.GAIN), "gain", "gains"))
                .flatMap(List::stream)
                .map(entry -> new Entry(
                        "paused", entry.label() + " " + entry.headline() + " after unpausing", entry.details()))
                .toList();
    }

    private List<Entry> entries(TargetChange type) {
        return rollouts.stream()
                .filter(rollout -> rollout.description().type() == type)
                .map(this::entry)
                .toList();
    }

    private Entry entry(Rollout rollout) {
        TargetChange type = rollout.description().type();
        List<String> details = new ArrayList<>();
        details.add(names(
                type == TargetChange.LOSE ? Entry.NAMES_OF_LOSSES : Entry.NAMES,
                rollout.changes().keySet()));
        details.add("Release " + FirstFew.of(distinct(rollout, (_, change) -> releases(change))));
        distinct(rollout, this::cause).stream().findFirst().ifPresent(cause -> details.add("why: " + cause));
        List<String> values = distinct(rollout, (_, change) -> changedValues(change));
        if (values.size() == 1) {
            details.add("values: " + values.getFirst());
        }
        return new Entry(type.wireName(), rollout.text(), details);
    }

    /** Applies a function to each pair of Releases in a rollout, and returns the distinct non-empty results. */
    private static List<String> distinct(Rollout rollout, BiFunction<ObjectKey, ReleaseChange, String> text) {
        Set<String> seen = new HashSet<>();
        return rollout.changes().entrySet().stream()
                .filter(each -> seen.add(releases(each.getValue())))
                .map(each -> text.apply(each.getKey(), each.getValue()))
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList();
    }

    private static String releases(ReleaseChange change) {
        return Stream.concat(change.before().stream(), change.after().stream())
                .map(candidate -> candidate.release().toString())
                .distinct()
                .collect(Collectors.joining(" → "));
    }

    private String cause(ObjectKey target, ReleaseChange change) {
        TargetResolution after = Objects.requireNonNull(targets.get(target)).after();
        return switch (change) {
            case ReleaseChange.Lose(Candidate lost) ->
                TargetTable.rejection(after, lost).orElse("the Release is no longer bound to the target");
            case ReleaseChange.Switch each when each.aspects().contains(Aspect.RELEASE) -> after.rule(each.to());
            case ReleaseChange.Switch _, ReleaseChange.Gain _ -> "";
        };
    }

    /** The top-level keys that differ. Two different Releases have no diff that would show them. */
    private static String changedValues(ReleaseChange change) {
        if (!(change instanceof ReleaseChange.Switch each && each.aspects().contains(Aspect.RELEASE))) {
            return "";
        }
        JsonNode old = each.from().content().settings().values();
        JsonNode next = each.to().content().settings().values();
        return FirstFew.of(
                Entry.NAMES,
                Stream.concat(old.propertyStream(), next.propertyStream())
                        .map(Map.Entry::getKey)
                        .distinct()
                        .filter(key -> !CanonicalJson.areEqual(old.path(key), next.path(key)))
                        .sorted()
                        .map(PrintableText::plain)
                        .toList());
    }

    private List<Entry> deliveries() {
        List<Entry> entries = new ArrayList<>();
        for (DeliveryChange change : DeliveryChange.values()) {
            List<ObjectKey> affected = select(target -> target.delivery().contains(change));
            if (!affected.isEmpty()) {
                entries.add(new Entry(
                        TargetChange.SWITCH.wireName(),
                        change.text() + on(affected),
                        List.of(names(Entry.NAMES, affected))));
            }
        }
        return entries;
    }

    /** The Releases that are bound but will not be deployed. Those that ran before are losses or switches instead. */
    private List<Entry> rejections() {
        record Group(ObjectKey release, RejectionReason reason) {}
        Map<Group, String> rules = new LinkedHashMap<>();
        Map<Group, SortedSet<ObjectKey>> affected = new HashMap<>();
        targets.values()
                .forEach(target -> target.newRejections().stream()
                        .filter(rejection -> target.before().accepted().stream()
                                .noneMatch(ran -> ran.release().equals(rejection.release())))
                        .forEach(rejection -> {
                            Group group = new Group(rejection.release(), rejection.reason());
                            rules.putIfAbsent(group, rejection.rule());
                            affected.computeIfAbsent(group, _ -> new TreeSet<>())
                                    .add(target.target());
                        }));
        List<Entry> entries = new ArrayList<>();
        rules.forEach((group, rule) -> {
            Set<ObjectKey> keys = Objects.requireNonNull(affected.get(group));
            entries.add(new Entry(
                    "reject",
                    "Release " + group.release() + on(keys) + " ("
                            + group.reason().wireName() + ")",
                    List.of(names(Entry.NAMES, keys), "why: " + rule)));
        });
        return entries;
    }

    /** A plan has these only if the caller asked for all targets, so all are named. */
    private List<Entry> unchanged() {
        List<ObjectKey> same = select(target -> !target.isChanged());
        return same.isEmpty()
                ? List.of()
                : List.of(new Entry(
                        TargetChange.UNCHANGED.wireName(),
                        Count.of(same.size(), "target"),
                        List.of(names(same.size(), same))));
    }

    private List<ObjectKey> select(Predicate<TargetPlan> filter) {
        return targets.values().stream().filter(filter).map(TargetPlan::target).toList();
    }

    private static String on(Collection<ObjectKey> targets) {
        return " on " + Count.of(targets.size(), "target");
    }

    private static String names(int max, Collection<ObjectKey> targets) {
        return TARGETS + FirstFew.of(max, targets);
    }
}
