package io.fleetgate.rollout.conflict;

import io.fleetgate.core.selector.LabelTable;
import io.fleetgate.core.selector.ParsedSelector;
import io.fleetgate.core.selector.Selector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Admits candidates in order, unless anti-affinity in either direction conflicts with one already admitted. Each
 * selector is matched once, against all candidates. A match among the admitted candidates rejects the selector's owner.
 * If the owner is admitted, its matches among later candidates are rejected.
 */
final class AntiAffinity {
    private static final BitSet NOTHING = new BitSet();
    private static final int NONE = Integer.MAX_VALUE;

    private final List<Candidate> candidates;
    private final List<Candidate> accepted = new ArrayList<>();
    private final BitSet admitted = new BitSet();
    private final BitSet repelled = new BitSet();
    private final int[] repelledBy;
    private @Nullable LabelTable labels;

    /** Candidates are identified by position and must be admitted in ascending order. */
    AntiAffinity(List<Candidate> candidates) {
        this.candidates = candidates;
        this.repelledBy = new int[candidates.size()];
        Arrays.fill(repelledBy, NONE);
    }

    /** The candidates admitted so far, in order. */
    List<Candidate> accepted() {
        return List.copyOf(accepted);
    }

    /** Admits a candidate and returns null, or returns its loss to the first conflicting candidate. */
    @Nullable
    Loss admit(int position) {
        Candidate candidate = candidates.get(position);
        if (candidate.antiAffinity() instanceof ParsedSelector.Invalid(var problems)) {
            return new Loss.InvalidAntiAffinity(candidate, problems);
        }
        BitSet matched = candidate.antiAffinity() instanceof Selector rule ? labels().matching(rule) : NOTHING;
        int repels = firstAdmitted(matched);
        int by = repelledBy[position];
        if (repels == NONE && by == NONE) {
            add(position, matched);
            return null;
        }
        return repels <= by
                ? new Loss.RepelsAccepted(candidate, candidates.get(repels))
                : new Loss.RepelledByAccepted(candidate, candidates.get(by));
    }

    private int firstAdmitted(BitSet matched) {
        if (!matched.intersects(admitted)) {
            return NONE;
        }
        BitSet both = new BitSet();
        both.or(matched);
        both.and(admitted);
        return both.nextSetBit(0);
    }

    private void add(int position, BitSet matched) {
        accepted.add(candidates.get(position));
        admitted.set(position);
        BitSet first = new BitSet();
        first.or(matched);
        first.andNot(repelled);
        first.stream().forEach(other -> repelledBy[other] = position);
        repelled.or(matched);
    }

    /** Built lazily, because most targets have no anti-affinity. */
    private LabelTable labels() {
        LabelTable table = labels;
        if (table == null) {
            table = new LabelTable(candidates.stream().map(Candidate::labels).toList());
            labels = table;
        }
        return table;
    }
}
