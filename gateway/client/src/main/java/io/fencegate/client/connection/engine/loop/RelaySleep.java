package io.fencegate.client.connection.engine.loop;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.client.relay.SleepPlan;
import io.fencegate.client.relay.SocketWait;
import io.fencegate.client.session.PatientClock;
import io.fencegate.client.session.engine.LeaseEngine;
import io.fencegate.client.session.lease.LeaseSession;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Lets the loop of a connection through a proxy sleep until a frame, a caller or its next timer. The loop plans each sleep
 * with the mutex, and a caller that outdates the plan wakes it. Only the sleeps and wake-ups do not need the mutex.
 */
final class RelaySleep {
    /** A task may start a request without reporting progress, and only the next duty cycle sends it. */
    private static final int QUIET_CYCLES_MIN = 2;

    private static final long RECONNECTING_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** With load delays up to these parts of the TTL and the timeout, a move from a silent proxy is still in time. */
    private static final int TTL_DIVISOR = 8;

    private static final int TIMEOUT_DIVISOR = 3;

    private final ClientLoop loop;
    private final SocketWait sleeper;

    /** Null before the first client. */
    private volatile RelayLink link;

    private IntSupplier clientPoll;
    private long events;
    private long eventNs = System.nanoTime();
    private int quietCycles;
    private long sleepNs;
    private boolean isShared;

    RelaySleep(final ClientLoop loop, final SocketWait sleeper) {
        this.loop = loop;
        this.sleeper = sleeper;
    }

    void use(final FencegateClient client, final RelayLink clientLink) {
        clientPoll = client::poll;
        link = clientLink;
    }

    /** Thread-safe. */
    long exchangeDelayNs() {
        return link == null ? 0 : link.exchangeDelayNs();
    }

    int pollClient() {
        return link.cycle(clientPoll);
    }

    /**
     * Plans the sleep after a duty cycle of the loop's own thread.
     *
     * @param isBrief whether the loop has to watch something that wakes nobody
     */
    void plan(
            final List<Task> tasks,
            final LoopLocks locks,
            final Activity activity,
            final boolean hasWorked,
            final boolean isBrief) {
        final long nowNs = System.nanoTime();
        isShared = loop.idle().takeCallerPolled() || loop.callers().isAnyPolling();
        quietCycles = hasWorked || isShared ? 0 : Math.min(quietCycles + 1, QUIET_CYCLES_MIN);
        // Also for a closed link, or each unlock would take its last events for new ones and prevent the sleep.
        if (link != null && events != link.events()) {
            events = link.events();
            eventNs = nowNs;
            quietCycles = 0;
        }
        if (!loop.hasClient()) {
            sleepNs = RECONNECTING_NS;
            return;
        }
        link.limitLoadDelay(
                Math.min(locks.ttlShortestNs() / TTL_DIVISOR, loop.configuredTimeoutNs() / TIMEOUT_DIVISOR));
        final SleepPlan plan = link.plan();
        for (int i = 0; i < tasks.size(); i++) {
            plan.wakeWithin(tasks.get(i).quietNs(nowNs));
        }
        if (activity != Activity.RESTING) {
            plan.onCallerWaiting();
        }
        if (activity == Activity.BUSY) {
            plan.onPending();
        }
        planLeases(plan, nowNs);
        if (isBrief) {
            plan.wakeWithin(LoopIdle.SLEEP_MAX_NS);
        }
        sleepNs = link.prepareSleep(nowNs, nowNs - eventNs);
    }

    private void planLeases(final SleepPlan plan, final long nowNs) {
        final LeaseEngine engine = loop.sequencer().engine();
        final LeaseSession session = engine.session();
        final long quietNs = engine.quietNs(nowNs);
        plan.wakeWithin(quietNs);
        if (session.unanswered() > 0) {
            plan.onCommandInFlight(nowNs);
        } else {
            plan.onRenewalDue(nowNs + quietNs);
        }
        if (session.size() > session.unanswered()) {
            // The repeat timer counts only STEP_MAX_NS of a sleep, so a busy proxy gets fewer repeated acquires.
            // A repeat comes just before the probe would, and replaces it.
            plan.wakeWithin(PatientClock.STEP_MAX_NS + link.loadDelayNs() * 7 / 8);
        }
        if (session.unanswered() > 0) {
            plan.onPending();
        }
        link.setWaiting(session.size() > session.unanswered()
                || session.watches() > 0
                || loop.idle().hasFollows());
    }

    /** Wakes the loop if the holder of the mutex has left work for it, or has used the socket. */
    void onUnlock(final boolean hasLeftWork) {
        if (!isShared && (hasLeftWork || link != null && events != link.events())) {
            sleeper.wake();
        }
    }

    /** Returns whether callers read the socket themselves. The loop then takes only short sleeps, without the socket. */
    boolean isShared() {
        return isShared;
    }

    /** Sleeps as planned, unless more duty cycles must come first. */
    void sleep() {
        if (quietCycles == QUIET_CYCLES_MIN) {
            quietCycles = 0;
            sleeper.sleep(sleepNs, true);
        }
    }

    /** Sleeps until a caller has received a grant or a record, at most for the given time. */
    void sleepShared(final long durationNs) {
        sleeper.sleep(durationNs, false);
    }

    void wake() {
        sleeper.wake();
    }
}
