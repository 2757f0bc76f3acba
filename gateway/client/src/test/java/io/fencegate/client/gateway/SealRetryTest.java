package io.fencegate.client.gateway;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.error.RefusedException;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.registry.BoundFloor;
import org.junit.jupiter.api.Test;

/** Which refusals of a new grant are retried, and for how long. */
class SealRetryTest {
    private static final long TOKEN = BoundFloor.above(0, 5) + 1;
    private static final long TIMEOUT_NS = 5 * SealRetry.PAUSE_NS;

    private final SealRetry retry = new SealRetry(TIMEOUT_NS);

    @Test
    void retriesUntilTheTimeout() {
        final RefusedException refusal = new RefusedException(Verdict.BAD_SEAL, "a", TOKEN, "");
        assertTrue(retry.shouldRetry(refusal, TIMEOUT_NS));
        assertTrue(retry.shouldRetry(refusal, TIMEOUT_NS + SealRetry.PAUSE_NS));
        assertFalse(retry.shouldRetry(refusal, 2 * TIMEOUT_NS));
    }

    @Test
    void doesNotRetryWhatNoCheckInCanChange() {
        assertFalse(retry.shouldRetry(new RefusedException(Verdict.BAD_SEAL, "a", 1, ""), 0));
        assertFalse(retry.shouldRetry(new RefusedException(Verdict.NOT_ALLOWED, "a", TOKEN, ""), 0));
    }
}
