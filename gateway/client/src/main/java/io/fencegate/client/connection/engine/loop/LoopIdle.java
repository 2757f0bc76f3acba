package io.fencegate.client.connection.engine.loop;

import io.fencegate.client.connection.engine.jvm.RelayLoops;
import io.fencegate.client.link.ResponseSignal;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * How a connection's background thread waits between duty cycles. After each one it takes the first {@link Pause} that
 * applies. One thread idles; any thread may call the other methods.
 */
public final class LoopIdle {
    private enum Pause {
        /** A caller that writes in a burst polls for itself. The thread stays out of its way. */
        STAND_BY,

        /** The burst is over. A duty cycle follows at once, and finds the writes that did not wake the thread. */
        RESUME,

        /** A caller sleeps on the sockets. The thread stays off them, and only runs the timers. */
        BEHIND_CALLER,

        /** Every response of a proxy wakes the thread, so it sleeps as its {@link RelaySleep} has planned. */
        ON_PROXY,

        /** Only queued acquires wait, and a grant wakes the thread, so it sleeps at once. */
        ON_GRANT,

        /**
         * Most responses wake nobody, so the thread sleeps in proportion to the time since the last activity. Those to
         * follows do wake it, and so are no activity.
         */
        BACK_OFF
    }

    static final long SLEEP_MAX_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** How long a request may wait for the caller's next one. */
    public static final long LINGER_NS = TimeUnit.MICROSECONDS.toNanos(500);

    /** Just under the time after which an embedded driver stops relying on its client's polls. */
    private static final long REST_MAX_NS = TimeUnit.MILLISECONDS.toNanos(35);

    private static final long YIELD_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long SIGNAL_SLEEP_MIN_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long BURST_GAP_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long STANDBY_MIN_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final long STANDBY_MAX_NS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final int SLEEP_DIVISOR = 8;

    private final Thread thread;

    /** Null unless the connection uses a proxy. */
    private final RelaySleep relay;

    private final CallerSleep callerSleep;

    private volatile long activeNs = System.nanoTime();
    private volatile long sleepMaxNs = SLEEP_MAX_NS;

    /** Null unless responses to follows trigger it. */
    private volatile ResponseSignal signal;

    /** Null unless the loop waits only for grants, and they trigger it. */
    private volatile ResponseSignal grantSignal;

    /** The signal that was armed before the last duty cycle, or null. */
    private volatile ResponseSignal armed;

    private volatile long burstPolledNs = activeNs - BURST_GAP_NS;
    private volatile long burstStartNs = burstPolledNs;
    private volatile long lingerEndNs = activeNs;
    private volatile Pause pause = Pause.BACK_OFF;

    /** Whether the thread may be asleep for longer than {@link #SLEEP_MAX_NS}. */
    private volatile boolean isRestingNow;

    private volatile boolean hasCallerPolled;
    private volatile boolean isFollowerPolling;

    LoopIdle(final Thread thread, final RelaySleep relay, final CallerSleep callerSleep) {
        this.thread = thread;
        this.relay = relay;
        this.callerSleep = callerSleep;
    }

    /** Returns whether the loop and its callers may keep a core while they wait. */
    boolean maySpin() {
        return relay == null || !RelayLoops.isCrowded();
    }

    boolean hasFollows() {
        return signal != null;
    }

    /** Returns whether a caller has polled for itself since the last call. */
    boolean takeCallerPolled() {
        final boolean hasPolled = hasCallerPolled;
        hasCallerPolled = false;
        return hasPolled;
    }

    /** Sets whether nobody waits for the loop, so that it may sleep longer. */
    void setResting(final boolean isResting) {
        sleepMaxNs = isResting ? REST_MAX_NS : SLEEP_MAX_NS;
    }

    /** Returns the longest time between two duty cycles of a loop that is not held up. */
    long sleepMaxNs() {
        return sleepMaxNs;
    }

    /** Ends a long sleep if a caller's duty cycles have started something, such as a lease with a short TTL. */
    void onCallerLeft() {
        if (isRestingNow && sleepMaxNs == SLEEP_MAX_NS) {
            isRestingNow = false;
            interruptSleep();
        }
    }

    /** Makes the loop take over from a caller that has slept on the sockets, if anything else awaits a response. */
    void onSleeperLeft() {
        if (sleepMaxNs == SLEEP_MAX_NS) {
            wake();
        } else if (hasFollows()) {
            interruptSleep();
        }
    }

    public void setSignal(final ResponseSignal responseSignal) {
        signal = responseSignal;
    }

    public void setGrantSignal(final ResponseSignal responseSignal) {
        if (grantSignal != responseSignal) {
            grantSignal = responseSignal;
        }
    }

    void onActivity(final long nowNs) {
        activeNs = nowNs;
    }

    /** A caller takes its own datagrams from the sockets, and they should not wake the loop. */
    void onCallerPolled() {
        if (!hasCallerPolled) {
            hasCallerPolled = true;
        }
    }

    /** A caller has stopped polling before its result, so the loop must watch the sockets. */
    public void onCallerAsleep() {
        hasCallerPolled = false;
        wake();
    }

    /** While a follower's thread polls for its records, they need not wake the loop. */
    public void setFollowerPolling(final boolean isPolling) {
        isFollowerPolling = isPolling;
    }

    /** A caller that writes in a burst polls for itself. The loop stays out of its way, and takes over when it stops. */
    public void onBurst(final long nowNs) {
        if (nowNs - burstPolledNs >= BURST_GAP_NS) {
            burstStartNs = nowNs;
        }
        burstPolledNs = nowNs;
    }

    /** Has the loop send an asynchronous write and receive its response, unless it is on standby for a burst. */
    public void onWrite(final long nowNs) {
        if (pause != Pause.STAND_BY) {
            activeNs = nowNs;
            interruptSleep();
        }
    }

    /** Makes the loop leave the duty cycles to its callers for {@link #LINGER_NS}, even if it is woken. */
    public void linger() {
        lingerEndNs = System.nanoTime() + LINGER_NS;
    }

    /** Ends a sleep, and keeps the next ones short. */
    void wake() {
        activeNs = System.nanoTime();
        burstStartNs = activeNs;
        interruptSleep();
    }

    public void interruptSleep() {
        LockSupport.unpark(thread);
        if (relay != null) {
            relay.wake();
        }
        final ResponseSignal sleepingOn = armed;
        if (sleepingOn != null) {
            sleepingOn.wake();
        }
    }

    void idle(final boolean hasWorked) {
        sleep(hasWorked);
        // Read once, so that a series of calls cannot keep the loop from running.
        final long endNs = lingerEndNs;
        for (long leftNs = endNs - System.nanoTime(); leftNs > 0; leftNs = endNs - System.nanoTime()) {
            LockSupport.parkNanos(leftNs);
        }
    }

    private void sleep(final boolean hasWorked) {
        // An interrupt from the host would turn every sleep into a spin.
        Thread.interrupted();
        final long nowNs = System.nanoTime();
        final long quietNs = nowNs - activeNs;
        // In proportion to the length of a burst, so that a short one is not delayed.
        final long standByNs = Math.min((burstPolledNs - burstStartNs) / SLEEP_DIVISOR, STANDBY_MAX_NS);
        final ResponseSignal grants = grantSignal;
        final Pause next = choose(standByNs >= STANDBY_MIN_NS && nowNs - burstPolledNs < BURST_GAP_NS, grants != null);
        if (next != pause) {
            isRestingNow = false;
            pause = next;
        }
        switch (next) {
            case STAND_BY -> park(standByNs);
            case RESUME -> activeNs = nowNs;
            case BEHIND_CALLER -> park(SLEEP_MAX_NS);
            case ON_PROXY -> sleepOnProxy(hasWorked, quietNs);
            case ON_GRANT -> sleepOn(grants, hasWorked, SLEEP_MAX_NS);
            case BACK_OFF -> backOff(hasWorked, quietNs);
            default -> throw new IllegalStateException("pause=" + next);
        }
    }

    private Pause choose(final boolean isInBurst, final boolean awaitsGrant) {
        if (isInBurst) {
            return Pause.STAND_BY;
        }
        if (pause == Pause.STAND_BY) {
            return Pause.RESUME;
        }
        if (callerSleep.hasSleeper()) {
            return Pause.BEHIND_CALLER;
        }
        if (relay != null) {
            return Pause.ON_PROXY;
        }
        return awaitsGrant ? Pause.ON_GRANT : Pause.BACK_OFF;
    }

    private void park(final long durationNs) {
        disarm();
        LockSupport.parkNanos(durationNs);
    }

    private void backOff(final boolean hasWorked, final long quietNs) {
        // Set first, so that either this thread sees a caller's shorter limit or the caller sees this.
        isRestingNow = true;
        final long sleepNs = Math.min(quietNs / SLEEP_DIVISOR, sleepMaxNs);
        isRestingNow = sleepNs > SLEEP_MAX_NS;
        final ResponseSignal follows = signal;
        if (follows != null && sleepNs >= SIGNAL_SLEEP_MIN_NS && !isFollowerPolling) {
            sleepOn(follows, hasWorked, sleepNs);
        } else if (hasWorked || quietNs < YIELD_NS) {
            disarm();
            Thread.yield();
        } else {
            park(sleepNs);
        }
    }

    private void sleepOnProxy(final boolean hasWorked, final long quietNs) {
        if (quietNs < YIELD_NS && grantSignal == null && maySpin() && !callerSleep.isPreferred()) {
            Thread.yield();
        } else if (hasWorked || !relay.isShared()) {
            relay.sleep();
        } else if (grantSignal != null || hasFollows() && !isFollowerPolling) {
            relay.sleepShared(SIGNAL_SLEEP_MIN_NS);
        } else {
            LockSupport.parkNanos(Math.min(quietNs / SLEEP_DIVISOR, SLEEP_MAX_NS));
        }
    }

    /** A duty cycle must come between arming and sleeping, so the first call only arms. */
    private void sleepOn(final ResponseSignal current, final boolean hasWorked, final long sleepNs) {
        if (armed != current) {
            disarm();
            current.arm();
            armed = current;
        } else if (!hasWorked) {
            final boolean isShared = takeCallerPolled();
            current.watchSockets(!isShared);
            if (current.await(TimeUnit.NANOSECONDS.toMillis(isShared ? SIGNAL_SLEEP_MIN_NS : sleepNs))) {
                disarm();
            }
        }
    }

    private void disarm() {
        final ResponseSignal sleepingOn = armed;
        if (sleepingOn != null) {
            armed = null;
            sleepingOn.disarm();
        }
    }
}
