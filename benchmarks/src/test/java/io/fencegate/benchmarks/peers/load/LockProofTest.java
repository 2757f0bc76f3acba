package io.fencegate.benchmarks.peers.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.benchmarks.driver.WrongResponseException;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The proof of a lock: what it says about one that excludes and counts, and about others. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
class LockProofTest {

    @Test
    void aLockThatExcludesAndCountsPasses() throws Exception {
        final FakeLock lock = new FakeLock(true, number -> number);
        lock.prove();
        assertEquals(3, lock.grants.get());
    }

    @Test
    void aTokenThatFallsOrIsRepeatedIsWrong() {
        assertWrong("a later grant is not higher: grant=8 before=9", new FakeLock(true, number -> 10 - number));
        assertWrong("a later grant is not higher: grant=2 before=2", new FakeLock(true, number -> Math.min(number, 2)));
    }

    @Test
    void aLockThatTwoHoldIsWrong() {
        assertWrong(
                "a lock that is held was granted to another client: grant=2", new FakeLock(false, number -> number));
    }

    private static void assertWrong(final String message, final FakeLock lock) {
        assertEquals(
                message, assertThrows(WrongResponseException.class, lock::prove).getMessage());
    }

    /** A lock that excludes or not, with the numbers of its grants, counted from 1, changed as asked for. */
    static final class FakeLock {
        private final AtomicReference<Object> holder = new AtomicReference<>();
        private final AtomicLong grants = new AtomicLong();
        private final boolean isExclusive;
        private final LongUnaryOperator numbers;

        FakeLock(final boolean isExclusive, final LongUnaryOperator numbers) {
            this.isExclusive = isExclusive;
            this.numbers = numbers;
        }

        void prove() throws Exception {
            LockProof.show(ofClient(), ofClient());
        }

        PeerLock ofClient() {
            return new PeerLock() {
                @Override
                public long acquire() {
                    return tryAcquire().orElseThrow();
                }

                @Override
                public OptionalLong tryAcquire() {
                    if (!holder.compareAndSet(null, this) && isExclusive) {
                        return OptionalLong.empty();
                    }
                    return OptionalLong.of(numbers.applyAsLong(grants.incrementAndGet()));
                }

                @Override
                public void release() {
                    assertTrue(holder.compareAndSet(this, null));
                }

                @Override
                public void close() {
                    // Nothing is held.
                }
            };
        }
    }
}
