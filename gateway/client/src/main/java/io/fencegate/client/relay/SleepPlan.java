package io.fencegate.client.relay;

import io.fencegate.client.session.PatientClock;
import java.util.concurrent.TimeUnit;

/**
 * Collects, during a duty cycle, how long a client may sleep on its socket afterwards. A timer that must be exact is
 * passed to {@link #wakeWithin}. Timeouts and retries share a tick, which runs only while something is pending, and slows
 * down while nothing happens. Used on the client's thread.
 */
public final class SleepPlan {
    private static final long TICK_MIN_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long TICK_MAX_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int LOAD_DELAY_DIVISOR = 6;

    /** With the default TTL, this maps the time until a renewal onto the longest load delay. */
    private static final int RECONNECT_DIVISOR = 3;

    private long limitNs;
    private boolean isPending;
    private boolean hasCaller;
    private boolean hasEnded;
    private long wakeNs;
    private long renewalNs = System.nanoTime();

    SleepPlan() {}

    void start() {
        limitNs = Heartbeats.IDLE_INTERVAL_NS;
        isPending = false;
        hasCaller = false;
    }

    public void wakeWithin(final long durationNs) {
        limitNs = Math.min(limitNs, durationNs);
    }

    /** Notes that a response, a session or a retry is awaited. */
    public void onPending() {
        isPending = true;
    }

    /** Notes that the client has more to do than to keep its locks. */
    public void onCallerWaiting() {
        hasCaller = true;
    }

    boolean hasCaller() {
        return hasCaller;
    }

    /** Notes when the next renewal is due. */
    public void onRenewalDue(final long dueNs) {
        renewalNs = dueNs;
    }

    /** Notes that a command is in flight. If it is a renewal, the time at which that was due is kept. */
    public void onCommandInFlight(final long nowNs) {
        renewalNs = nowNs + Math.min(0, untilRenewalNs(nowNs));
    }

    /** Returns the time until the next renewal, which is negative if that is overdue. */
    long untilRenewalNs(final long nowNs) {
        return renewalNs - nowNs;
    }

    /** Returns the pause after a proxy's loss, by which its clients reach the next in the order of their leases' ends. */
    long reconnectDelayNs(final long nowNs, final long loadDelayNs) {
        return Math.max(0, Math.min(untilRenewalNs(nowNs) / RECONNECT_DIVISOR, loadDelayNs));
    }

    /** Drops the tick, for a client that can do nothing until it has a proxy. */
    void dropTick() {
        isPending = false;
    }

    /** Returns the length of the sleep. {@code quietNs} is the time since the last frame. */
    long end(final long nowNs, final long quietNs, final long loadDelayNs) {
        if (isPending) {
            wakeWithin(Math.max(TICK_MIN_NS, Math.min(quietNs / 2, TICK_MAX_NS)) + loadDelayNs / LOAD_DELAY_DIVISOR);
        }
        hasEnded = true;
        wakeNs = nowNs + limitNs;
        return limitNs;
    }

    /** Returns whether the time since the last duty cycle is a planned sleep, and not a pause of the process. */
    public boolean covers(final long nowNs) {
        return hasEnded && nowNs - wakeNs < PatientClock.STEP_MAX_NS;
    }
}
