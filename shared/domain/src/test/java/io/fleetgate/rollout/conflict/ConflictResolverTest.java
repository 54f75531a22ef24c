package io.fleetgate.rollout.conflict;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.fixture.Rounds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConflictResolverTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            the higher priority wins           | ns/p1(ky 1)  ns/p2(ky 2)                                         | ns/p2         | ns/p1 LowerPriority ns/p2
            component names compete too        | ns/a(ky 1)  ns/b(ky 5)                                           | ns/b          | ns/a LowerPriority ns/b
            a tie goes to the first name       | ns-z/zeta(ky 0)  ns-a/alpha(ky 0)                                | ns-a/alpha    | ns-z/zeta TieBrokenByName ns-a/alpha
            names compare as whole bytes       | a/x(k 0)  a-b/x(k 0)                                             | a-b/x         | a/x TieBrokenByName a-b/x
            a prefix comes first               | ns/b1(k 0)  ns/b.1(k 0)  ns/b-1(k 0)  ns/b(k 0)                  | ns/b          | ns/b-1 TieBrokenByName ns/b, ns/b.1 TieBrokenByName ns/b, ns/b1 TieBrokenByName ns/b
            anti-affinity excludes the lower   | ns/istio(istio 10; c=mesh)  ns/linkerd(linkerd 5; aa c=mesh)     | ns/istio      | ns/linkerd RepelsAccepted ns/istio
            and so in the other direction      | ns/a(a 10; aa c=mesh)  ns/b(b 5; c=mesh)                         | ns/a          | ns/b RepelledByAccepted ns/a
            equal priorities go by name        | ns/linkerd(l 0; c=mesh; aa c=mesh)  ns/istio(i 0; c=mesh; aa c=mesh) | ns/istio  | ns/linkerd RepelsAccepted ns/istio
            no fallback to a runner-up         | ns/ky2(ky 9; x=pol)  ns/ky1(ky 1)  ns/opa(opa 10; aa x=pol)      | ns/opa        | ns/ky1 LowerPriority ns/ky2, ns/ky2 RepelledByAccepted ns/opa
            only the accepted repel            | ns/a(a 10; g=1)  ns/b(b 5; g=2; aa g=1)  ns/c(c 1; g=3; aa g=2)  | ns/a ns/c     | ns/b RepelsAccepted ns/a
            an empty rule matches everything   | ns/a(a 1)  ns/z(z 0; aa {})                                      | ns/a          | ns/z RepelsAccepted ns/a
            an empty rule of the first repels  | ns/a(a 1; aa {})  ns/y(y 0)  ns/z(z 0)                           | ns/a          | ns/y RepelledByAccepted ns/a, ns/z RepelledByAccepted ns/a
            a release ignores its own rule     | ns/a(a 0; c=mesh; aa c=mesh)                                     | ns/a          | -
            an absent key satisfies NotIn      | ns/a(a 5)  ns/b(b 1; aa tier!=edge)                              | ns/a          | ns/b RepelsAccepted ns/a
            explicit and fallback names mix    | ns/one(ky 0)  ns/two(ky 3)                                       | ns/two        | ns/one LowerPriority ns/two
            one release bound twice            | ns/manual(ky 0)  ns/prof-abcde(ky 0)                             | ns/manual     | ns/prof-abcde TieBrokenByName ns/manual
            negative priorities are numbers    | ns/m(k -1)  ns/z(k 0)                                            | ns/z          | ns/m LowerPriority ns/z
            an invalid rule is never accepted  | ns/hi(k 5; aa bogus)  ns/lo(k 1)                                 | -             | ns/lo LowerPriority ns/hi, ns/hi InvalidAntiAffinity -
            different names do not compete     | ns-a/b(c-a 0)  ns-b/b(c-b 0)                                     | ns-a/b ns-b/b | -
            a rule that matches nothing is idle | ns/a(a 0; aa c=none)                                            | ns/a          | -
            """)
    void resolves(String rule, String candidates, String accepted, String losses) {
        Winners winners = ConflictResolver.resolve(Candidates.parse(candidates), Fallback.NONE);

        assertThat(names(winners)).as(rule).isEqualTo(accepted == null ? "" : accepted);
        assertThat(losses(winners)).as(rule).isEqualTo(losses == null ? "" : losses.replace(" -", ""));
    }

    @Test
    void nothingBoundResolvesToNothing() {
        assertThat(ConflictResolver.resolve(List.of(), Fallback.NONE)).isEqualTo(new Winners(List.of(), List.of()));
    }

    @Test
    void theOrderOfCandidatesHasNoMeaning() {
        Random random = new Random(4);
        for (int round = 0; round < Rounds.of(200, 2_000); round++) {
            List<Candidate> candidates = RandomCandidates.of(random, 8);
            Winners expected = ConflictResolver.resolve(candidates, Fallback.NONE);

            List<Candidate> shuffled = new ArrayList<>(candidates);
            Collections.shuffle(shuffled, random);

            assertThat(ConflictResolver.resolve(shuffled, Fallback.NONE)).isEqualTo(expected);
        }
    }

    private static String names(Winners winners) {
        return winners.accepted().stream()
                .map(candidate -> candidate.binding().toString())
                .collect(Collectors.joining(" "));
    }

    private static String losses(Winners winners) {
        return winners.losses().stream().map(ConflictResolverTest::loss).collect(Collectors.joining(", "));
    }

    private static String loss(Loss loss) {
        String by = switch (loss) {
            case Loss.LowerPriority(var loser, var winner) -> " " + winner.binding();
            case Loss.TieBrokenByName(var loser, var winner) -> " " + winner.binding();
            case Loss.RepelsAccepted(var loser, var accepted) -> " " + accepted.binding();
            case Loss.RepelledByAccepted(var loser, var accepted) -> " " + accepted.binding();
            case Loss.InvalidAntiAffinity(var loser, var problems) -> "";
        };
        return loss.loser().binding() + " " + loss.getClass().getSimpleName() + by;
    }
}
