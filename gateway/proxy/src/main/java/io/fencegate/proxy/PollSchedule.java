package io.fencegate.proxy;

import io.fencegate.proxy.backend.Backend;
import io.fencegate.proxy.relay.Relays;
import io.fencegate.transport.driver.DriverPoller;
import io.fencegate.transport.idle.SpinPhase;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Decides how the event loop waits. A socket wakes it from the selector, but shared memory has to be polled. */
final class PollSchedule {
    /** Makes Netty poll the sockets without waiting. */
    static final long NO_WAIT = -1;

    /** Covers a server's response, or a nearby client's next request after a reply. */
    private static final long AWAKE_NS = TimeUnit.MICROSECONDS.toNanos(200);

    /** The selector cannot sleep for less than a millisecond, so a response that needs a disk is awaited by parking. */
    private static final long PARKING_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(20);
    private static final long WAITER_POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long TIMER_POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long IDLE_POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final SpinPhase spinPhase = new SpinPhase(AWAKE_NS);
    private final Backend backend;
    private final Relays relays;
    private long activeNs;

    PollSchedule(final Backend backend, final Relays relays, final long nowNs) {
        this.relays = relays;
        this.backend = backend;
        activeNs = nowNs;
    }

    /** Like {@link #idle}, for a loop that each response wakes. It neither spins nor polls, and times out only for timers. */
    long sendAndSleep(final DriverPoller driver, final int workCount, final long nowNs) {
        final int driverWork = driver.send();
        if (workCount > 0) {
            activeNs = nowNs;
        }
        if (workCount > 0 || driverWork > 0 || relays.hasTurns() || backend.hasReadyCalls()) {
            return NO_WAIT;
        }
        final boolean isWaiting = backend.isAwaitingResponse() || backend.hasWaiters() || relays.hasWaiters();
        if (relays.needsPolls()) {
            return isWaiting || relays.isAwaitingResponse() ? WAITER_POLL_NS : IDLE_POLL_NS;
        }
        final long timersNs = isWaiting ? TIMER_POLL_NS : Math.max(IDLE_POLL_NS, nowNs - activeNs);
        return Math.min(timersNs, TimeUnit.MILLISECONDS.toNanos(driver.sleepMaxMs()));
    }

    /**
     * Ends a duty cycle, perhaps with a short pause. Returns how long the next one may wait for a socket.
     *
     * @param clientWork the work after which a client's next request is worth staying awake for
     */
    long idle(final int clientWork, final int otherWork, final long nowNs) {
        final boolean isAwaitingResponse = backend.isAwaitingResponse() || relays.isAwaitingResponse();
        if (clientWork > 0 || (otherWork > 0 && isAwaitingResponse)) {
            activeNs = nowNs;
            return NO_WAIT;
        }
        final long waitedNs = nowNs - activeNs;
        if (otherWork > 0 || relays.hasTurns() || spinPhase.tryWait(waitedNs)) {
            return NO_WAIT;
        }
        if (isAwaitingResponse && waitedNs < PARKING_NS) {
            LockSupport.parkNanos(PARK_NS);
            return NO_WAIT;
        }
        return isAwaitingResponse || backend.hasWaiters() || relays.hasWaiters() ? WAITER_POLL_NS : IDLE_POLL_NS;
    }
}
