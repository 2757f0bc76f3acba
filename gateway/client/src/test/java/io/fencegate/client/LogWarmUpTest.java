package io.fencegate.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** In use the warm-up ignores its failures, so only this test shows that the stand-ins still serve a take-over. */
class LogWarmUpTest {
    @Test
    void everyCycleTakesOverAndAppends() {
        final LogWarmUp warmUp = new LogWarmUp();
        try {
            for (int steps = 0; !warmUp.step(); steps++) {
                assertTrue(steps < 100 * LogWarmUp.CYCLES, "the warm-up makes no progress");
            }
        } finally {
            warmUp.close();
        }
    }
}
