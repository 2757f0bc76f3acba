package io.fencegate.benchmarks.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.WrongResponseException;
import org.junit.jupiter.api.Test;

/** The output of {@code redis-benchmark --csv}. */
class RedisBenchmarkTest {
    private static final String OUTPUT = """
            WARNING: Could not fetch server CONFIG
            "test","rps","avg_latency_ms","min_latency_ms","p50_latency_ms","p95_latency_ms"
            "FG.APPEND ticket * x","25000.00","0.035","0.016","0.031","0.055"
            """;

    @Test
    void aBlockHasTheRateAndTheMedian() {
        final Block block = RedisBenchmark.parse(0, OUTPUT, 5_000);

        assertEquals(5_000, block.exchanges());
        assertEquals(25_000, block.rate(), 1);
        assertEquals(31, block.p50Us(), 0.1);
    }

    @Test
    void anErrorReplyOrAFailedProgramFailsTheRun() {
        final String refused = "Error from server: STALE_TOKEN\n" + OUTPUT;

        assertTrue(assertThrows(WrongResponseException.class, () -> RedisBenchmark.parse(0, refused, 1))
                .getMessage()
                .contains("STALE_TOKEN"));
        assertThrows(WrongResponseException.class, () -> RedisBenchmark.parse(1, OUTPUT, 1));
    }
}
