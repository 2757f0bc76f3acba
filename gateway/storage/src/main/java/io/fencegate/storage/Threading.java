package io.fencegate.storage;

import io.fencegate.codecs.idle.AdaptiveBackoffIdleStrategy;
import io.fencegate.storage.admission.AdmissionAgent;
import io.fencegate.storage.durability.CheckpointAgent;
import io.fencegate.storage.durability.SealingAgent;
import io.fencegate.storage.durability.SegmentAgent;
import io.fencegate.storage.durability.SyncAgent;
import io.fencegate.storage.line.LineAgent;
import io.fencegate.storage.replay.ReplayAgent;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * How the gateway's threads wait: each agent has one, and asks for its strategy once. Immutable; any thread.
 *
 * @param mode who looks for the agents' work
 * @param sleepMaxNs after which an agent that nobody woke has a duty cycle all the same, for what it does by the clock; in
 *     nanoseconds, positive
 * @param line what the line does when nothing comes
 * @param sync what the agent that syncs does when nothing was appended
 * @param admission what the agents that admit clients, and replay, do when nobody asks
 * @param threads makes the threads; each has one of {@link #NAMES} before it starts
 * @param isWoken whether the event loop sleeps until it is woken; {@code line} then applies only where nobody can wake it
 */
public record Threading(
        SchedulerMode mode,
        long sleepMaxNs,
        Supplier<IdleStrategy> line,
        Supplier<IdleStrategy> sync,
        Supplier<IdleStrategy> admission,
        ThreadFactory threads,
        boolean isWoken) {
    /** Name of the line's thread. */
    public static final String LINE = LineAgent.ROLE_NAME;

    /**
     * Names of all threads, and the order in which cores are given to them: those that clients wait for come first. The one that
     * admits clients runs the conductor of the gateway's Aeron client, too.
     */
    public static final List<String> NAMES = List.of(
            LINE,
            SyncAgent.FENCES_ROLE_NAME,
            SyncAgent.RECORDS_ROLE_NAME,
            SegmentAgent.ROLE_NAME,
            ReplayAgent.ROLE_NAME,
            AdmissionAgent.ROLE_NAME,
            SealingAgent.ROLE_NAME,
            CheckpointAgent.ROLE_NAME,
            KeyAgent.ROLE_NAME);

    /** As often as a full disk is asked for space again. */
    private static final long SLEEP_MAX_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The line shares its core: when nothing comes it backs off, up to a millisecond, so that an idle gateway costs little. */
    public static final Threading SHARED = new Threading(
            SchedulerMode.SHARED,
            SLEEP_MAX_NS,
            () -> backoff(1000),
            () -> backoff(1000),
            () -> backoff(1000),
            Thread::new);

    /** The line has a core of its own: it spins. */
    public static final Threading DEDICATED =
            new Threading(() -> BusySpinIdleStrategy.INSTANCE, () -> backoff(100), () -> backoff(1000));

    /** Checks every value. */
    public Threading {
        Objects.requireNonNull(mode, "mode");
        Objects.requireNonNull(line, "line");
        Objects.requireNonNull(sync, "sync");
        Objects.requireNonNull(admission, "admission");
        Objects.requireNonNull(threads, "threads");
        if (sleepMaxNs <= 0) {
            throw new IllegalArgumentException("out of range: sleepMaxNs=" + sleepMaxNs + " min=1");
        }
    }

    /** Threads whose event loop polls; the parameters are the record's components. */
    public Threading(
            final SchedulerMode mode,
            final long sleepMaxNs,
            final Supplier<IdleStrategy> line,
            final Supplier<IdleStrategy> sync,
            final Supplier<IdleStrategy> admission,
            final ThreadFactory threads) {
        this(mode, sleepMaxNs, line, sync, admission, threads, false);
    }

    /**
     * Each agent looks for its own work, on a thread that runs wherever the system puts it.
     *
     * @param line what the line does when nothing comes
     * @param sync what the agent that syncs does when nothing was appended
     * @param admission what the agents that admit clients, and replay, do when nobody asks
     */
    public Threading(
            final Supplier<IdleStrategy> line,
            final Supplier<IdleStrategy> sync,
            final Supplier<IdleStrategy> admission) {
        this(SchedulerMode.DEDICATED, SLEEP_MAX_NS, line, sync, admission, Thread::new);
    }

    /**
     * The same waiting on other threads.
     *
     * @param factory that makes them, to pin them for example
     * @return a copy
     */
    public Threading withThreads(final ThreadFactory factory) {
        return new Threading(mode, sleepMaxNs, line, sync, admission, factory, isWoken);
    }

    /**
     * The same threads with a line that waits otherwise.
     *
     * @param lineIdles what the line does when nothing comes
     * @return a copy
     */
    public Threading withLine(final Supplier<IdleStrategy> lineIdles) {
        return new Threading(mode, sleepMaxNs, lineIdles, sync, admission, threads, false);
    }

    /**
     * The same threads with an event loop that sleeps until a client, a datagram or another agent wakes it.
     *
     * @return a copy
     */
    public Threading withWakeUps() {
        return new Threading(mode, sleepMaxNs, SHARED.line, sync, admission, threads, true);
    }

    private static IdleStrategy backoff(final long parkMaxUs) {
        return new AdaptiveBackoffIdleStrategy(TimeUnit.MICROSECONDS.toNanos(parkMaxUs));
    }
}
