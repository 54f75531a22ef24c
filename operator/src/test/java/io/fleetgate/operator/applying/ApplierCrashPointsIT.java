package io.fleetgate.operator.applying;

import static org.assertj.core.api.Assertions.assertThat;

import io.fleetgate.operator.apiserver.Fault;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A part of what {@code make crash-points} shows. */
class ApplierCrashPointsIT {
    @Test
    void afterACrashBehindAnyCallNoOrphanIsForgottenAndNothingWantedIsDeleted() {
        ByteArrayOutputStream said = new ByteArrayOutputStream();

        CrashRun.atEveryCall(List.of(Fault.KILL_AFTER), new PrintStream(said, true, StandardCharsets.UTF_8));

        assertThat(said.toString(StandardCharsets.UTF_8)).matches("the applier: [1-9][0-9]+ combinations, 0 wrong\n");
    }
}
