package io.fleetgate.rollout.conflict;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Resolves the candidates of one target in two steps: one winner per unique name, then anti-affinity among the winners
 * in order. If anti-affinity excludes a winner, the candidates that lost to it stay rejected, unless the {@linkplain
 * Fallback#RUNNER_UP fallback} is enabled.
 */
public final class ConflictResolver {
    private ConflictResolver() {}

    /** Resolves candidates. The result does not depend on their order. */
    public static Winners resolve(Collection<Candidate> candidates, Fallback fallback) {
        List<Candidate> winnerFirst = new ArrayList<>(candidates);
        winnerFirst.sort(Candidate.WINNER_FIRST);
        return switch (fallback) {
            case NONE -> resolveWinners(winnerFirst);
            case RUNNER_UP -> resolveAll(winnerFirst);
        };
    }

    private static Winners resolveWinners(List<Candidate> candidates) {
        List<Loss> losses = new ArrayList<>();
        Map<String, Candidate> winners = LinkedHashMap.newLinkedHashMap(candidates.size());
        for (Candidate candidate : candidates) {
            Candidate winner = winners.putIfAbsent(candidate.uniqueName(), candidate);
            if (winner != null) {
                losses.add(lostTo(winner, candidate));
            }
        }
        AntiAffinity antiAffinity = new AntiAffinity(List.copyOf(winners.values()));
        for (int i = 0; i < winners.size(); i++) {
            Loss loss = antiAffinity.admit(i);
            if (loss != null) {
                losses.add(loss);
            }
        }
        return new Winners(antiAffinity.accepted(), List.copyOf(losses));
    }

    /** One pass in priority order. A candidate loses if an accepted one already has its unique name. */
    private static Winners resolveAll(List<Candidate> candidates) {
        List<Loss> losses = new ArrayList<>();
        Map<String, Candidate> holders = new HashMap<>();
        AntiAffinity antiAffinity = new AntiAffinity(candidates);
        for (int i = 0; i < candidates.size(); i++) {
            Candidate candidate = candidates.get(i);
            Candidate holder = holders.get(candidate.uniqueName());
            Loss loss = holder == null ? antiAffinity.admit(i) : lostTo(holder, candidate);
            if (loss == null) {
                holders.put(candidate.uniqueName(), candidate);
            } else {
                losses.add(loss);
            }
        }
        return new Winners(antiAffinity.accepted(), List.copyOf(losses));
    }

    private static Loss lostTo(Candidate winner, Candidate loser) {
        return winner.priority() > loser.priority()
                ? new Loss.LowerPriority(loser, winner)
                : new Loss.TieBrokenByName(loser, winner);
    }
}
