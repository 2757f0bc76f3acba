package io.fencegate.storage;

import io.fencegate.storage.admission.AdmissionAgent;
import io.fencegate.storage.durability.CheckpointAgent;
import io.fencegate.storage.durability.SealingAgent;
import io.fencegate.storage.durability.SegmentAgent;
import io.fencegate.storage.durability.SyncAgent;
import io.fencegate.storage.eventloop.EventLoopAgent;
import io.fencegate.storage.replay.ReplayAgent;
import io.fencegate.transport.idle.AdaptiveBackoffIdleStrategy;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * The threads and idle strategies of a gateway. Each agent has its own thread and obtains its idle strategy once.
 *
 * <p>Immutable.
 *
 * @param mode how background agents are scheduled
 * @param sleepMaxNs the longest an agent sleeps before it runs its timed work, in nanoseconds; positive
 * @param eventLoop supplies the event loop's idle strategy
 * @param sync supplies the sync agents' idle strategies
 * @param admission supplies the idle strategies of the admission and replay agents
 * @param threads creates the threads; each is given one of {@link #NAMES} before it starts
 * @param isWoken whether the event loop sleeps until woken; {@code eventLoop} then applies only when wake-ups are
 *     unavailable
 */
public record Threading(
        SchedulerMode mode,
        long sleepMaxNs,
        Supplier<IdleStrategy> eventLoop,
        Supplier<IdleStrategy> sync,
        Supplier<IdleStrategy> admission,
        ThreadFactory threads,
        boolean isWoken) {
    /** The name of the event loop's thread. */
    public static final String EVENT_LOOP = EventLoopAgent.ROLE_NAME;

    /**
     * The names of all threads in the order that cores are assigned, latency-critical threads first. The admission
     * thread also runs the conductor of the gateway's Aeron client.
     */
    public static final List<String> NAMES = List.of(
            EVENT_LOOP,
            SyncAgent.FENCES_ROLE_NAME,
            SyncAgent.RECORDS_ROLE_NAME,
            SegmentAgent.ROLE_NAME,
            ReplayAgent.ROLE_NAME,
            AdmissionAgent.ROLE_NAME,
            SealingAgent.ROLE_NAME,
            CheckpointAgent.ROLE_NAME,
            KeyAgent.ROLE_NAME);

    /** Matches the interval at which allocation is retried on a full disk. */
    private static final long SLEEP_MAX_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Threading for shared cores: an idle event loop backs off for up to 1 ms to save CPU time. */
    public static final Threading SHARED = new Threading(
            SchedulerMode.SHARED,
            SLEEP_MAX_NS,
            () -> backoff(1000),
            () -> backoff(1000),
            () -> backoff(1000),
            Thread::new,
            false);

    /** Threading for a dedicated core: the event loop busy-spins. This does not pin it; see {@link #withThreads}. */
    public static final Threading DEDICATED = new Threading(
            SchedulerMode.DEDICATED,
            SLEEP_MAX_NS,
            () -> BusySpinIdleStrategy.INSTANCE,
            () -> backoff(100),
            () -> backoff(1000),
            Thread::new,
            false);

    /**
     * Validates the values.
     *
     * @throws NullPointerException if an argument is null
     * @throws IllegalArgumentException if {@code sleepMaxNs} is not positive
     */
    public Threading {
        Objects.requireNonNull(mode, "mode");
        Objects.requireNonNull(eventLoop, "eventLoop");
        Objects.requireNonNull(sync, "sync");
        Objects.requireNonNull(admission, "admission");
        Objects.requireNonNull(threads, "threads");
        if (sleepMaxNs <= 0) {
            throw new IllegalArgumentException("out of range: sleepMaxNs=" + sleepMaxNs + " min=1");
        }
    }

    /**
     * Returns a copy with a different thread factory.
     *
     * @param factory creates the threads, for example to pin them to cores
     * @return the modified copy
     */
    public Threading withThreads(final ThreadFactory factory) {
        return new Threading(mode, sleepMaxNs, eventLoop, sync, admission, factory, isWoken);
    }

    /**
     * Returns a copy whose event loop polls with the given idle strategy. This disables wake-ups.
     *
     * @param idleStrategies supplies the event loop's idle strategy
     * @return the modified copy
     */
    public Threading withEventLoop(final Supplier<IdleStrategy> idleStrategies) {
        return new Threading(mode, sleepMaxNs, idleStrategies, sync, admission, threads, false);
    }

    /**
     * Returns a copy whose event loop sleeps until a client, a datagram or another agent wakes it.
     *
     * @return the modified copy
     */
    public Threading withWakeUps() {
        return new Threading(mode, sleepMaxNs, SHARED.eventLoop, sync, admission, threads, true);
    }

    private static IdleStrategy backoff(final long parkMaxUs) {
        return new AdaptiveBackoffIdleStrategy(TimeUnit.MICROSECONDS.toNanos(parkMaxUs));
    }
}
