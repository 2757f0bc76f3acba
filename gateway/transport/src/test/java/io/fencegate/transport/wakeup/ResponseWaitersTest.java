package io.fencegate.transport.wakeup;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.transport.idle.ParkSignal;
import org.junit.jupiter.api.Test;

/** Which client threads sleep, and which of them a datagram wakes. */
class ResponseWaitersTest {
    private final ResponseWaiters waiters = new ResponseWaiters();

    @Test
    void threadsSleepOnlyInACrowdThatTheDriverWillWake() {
        final int cores = Runtime.getRuntime().availableProcessors();
        waiters.countWaiting(cores + 1);
        assertFalse(waiters.shouldSleep());

        waiters.enable();
        assertTrue(waiters.shouldSleep());

        waiters.countWaiting(-cores);
        assertFalse(waiters.shouldSleep(), "one thread always polls");
    }

    @Test
    void aDatagramWakesOnlyTheThreadOfItsStream() {
        final ParkSignal addressed = armed(7);
        final ParkSignal other = armed(8);
        final ParkSignal closed = armed(7);
        waiters.remove(closed);

        waiters.onData(7);

        assertTrue(addressed.await(0));
        assertFalse(other.await(0));
        assertFalse(closed.await(0));
    }

    @Test
    void aSignalLeavesOneStreamAndKeepsItsOthers() {
        final ParkSignal signal = armed(7);
        waiters.add(8, signal);
        waiters.remove(7, signal);

        waiters.onData(7);
        assertFalse(signal.await(0));
        waiters.onData(8);
        assertTrue(signal.await(0));
    }

    private ParkSignal armed(final int sessionId) {
        final ParkSignal signal = new ParkSignal();
        waiters.add(sessionId, signal);
        signal.arm();
        return signal;
    }
}
