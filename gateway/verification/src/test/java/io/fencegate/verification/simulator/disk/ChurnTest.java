package io.fencegate.verification.simulator.disk;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Reclaiming and deleting keep S3, S4, S5 and marks through kills and power losses, and leave an intact journal. */
@Tag("system")
@Tag("full")
class ChurnTest {
    private static final int SEEDS = 50_000;

    @Test
    @Timeout(3000)
    void noStaleTokenIsAdmittedAndNoRecordIsLost() {
        final Map<String, Integer> seen = new TreeMap<>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            final Churn churn = new Churn(seed);
            assertDoesNotThrow(churn::run, "seed " + seed);
            churn.seen.forEach((event, count) -> seen.merge(event, count, Integer::sum));
        }

        for (final String event : List.of(
                "reclaimed",
                "reclaimed with room",
                "start interrupted",
                "OPEN_REFUSED STALE_TOKEN",
                "OPEN_REFUSED TABLE_FULL",
                "WRITE_ACCEPTED ACCEPTED",
                "WRITE_REFUSED UNKNOWN_RESOURCE",
                "TRIMMED ACCEPTED",
                "LAST_RECORD FOUND",
                "REQUEST_REFUSED NO_RECORD")) {
            assertTrue(seen.getOrDefault(event, 0) > SEEDS / 20, () -> "too rare: " + event + " in " + seen);
        }
    }
}
