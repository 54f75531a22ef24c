package io.fleetgate.webhook.watched;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.template.budget.RenderLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RenderTurnsTest {
    private static final long GIBI = 1L << 30;

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 64})
    void allTurnsTogetherLeaveHalfOfTheHeapWhateverIsRendered(int processors) throws IOException {
        assertThat(turns(shippedHeap(), processors) * RenderLimits.DEFAULT.bytes())
                .isLessThanOrEqualTo(shippedHeap() / 2);
    }

    @ParameterizedTest
    @CsvSource({"1, 4", "8, 9", "64, 32"})
    void aLargerHeapHasRoomForAsManyAsAreOfUse(int processors, int turns) {
        assertThat(turns(GIBI, processors)).isEqualTo(turns);
    }

    private static int turns(long heap, int processors) {
        try (RenderTurns turns = RenderTurns.of(heap, processors, Set.of())) {
            return turns.most();
        }
    }

    /** What the launcher gives the process. */
    private static long shippedHeap() throws IOException {
        Matcher heap = Pattern.compile("(?m)^-Xmx([0-9]+)m$")
                .matcher(Files.readString(Path.of("../deploy/launcher/fleetgate-webhook.options")));
        assertThat(heap.find()).isTrue();
        return Long.parseLong(heap.group(1)) << 20;
    }
}
