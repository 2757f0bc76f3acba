package io.fencegate.verification.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.verification.SharedClassData;
import io.fencegate.verification.TestForm;
import io.fencegate.verification.harness.ChaosRun;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The faults of {@code chaos gateway} that happen once for each journal. */
@Tag("system")
@ExtendWith(SharedClassData.class)
class GatewayFaultsTest {
    static List<String> faults() {
        final List<String> full = List.of("full-disk/tmpfs", "full-disk/ext4");
        final List<String> others = List.of("outage", "overtaken", "empty-journal", "older-journal");
        return TestForm.IS_FULL ? Stream.concat(full.stream(), others.stream()).toList() : full;
    }

    @ParameterizedTest
    @MethodSource("faults")
    @Timeout(value = 300, unit = TimeUnit.SECONDS)
    void writersGetTheRightOutcomeAndNothingIsLost(final String fault) {
        final ChaosRun run = ChaosRun.pass("chaos", "gateway", "--only=" + fault);

        assertTrue(run.summary().get("acknowledged") > 0, run::toString);
        assertEquals(0, run.summary().get("lost"));
    }
}
