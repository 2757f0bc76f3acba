package io.fencegate.journal.disk;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Keeps a gateway's background threads from delaying its event loop. With more busy threads than cores, a thread that
 * never pauses can hold the event loop's core for a scheduler time slice of 3 to 4 ms. A thread that has called
 * {@link #enter} therefore parks briefly after each short step of work.
 *
 * <p>Long operations call {@link #rest} regularly. On other threads, such as those that start a gateway or verify a
 * journal, that call does nothing.
 */
public final class Background {
    /** The bytes of a file to allocate, map or unmap in one step. */
    public static final int STEP_LENGTH = 32 << 10;

    /** The working time after which a thread pauses. */
    static final long STEP_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private static final ThreadLocal<Background> CURRENT = new ThreadLocal<>();

    private final long pauseNs;
    private final BooleanSupplier isUrgent;
    private final NanoClock clock;
    private long busySinceNs;

    Background(final long pauseNs, final BooleanSupplier isUrgent, final NanoClock clock) {
        this.pauseNs = pauseNs;
        this.isUrgent = isUrgent;
        this.clock = clock;
        startStep();
    }

    /**
     * Registers the calling thread as a background thread.
     *
     * @param pauseUs the pause after each 100 µs of work, in microseconds; longer if no core is free afterwards
     * @param isUrgent returns true while the event loop will soon need this thread's work, which suspends the pauses
     */
    public static void enter(final long pauseUs, final BooleanSupplier isUrgent) {
        CURRENT.set(new Background(TimeUnit.MICROSECONDS.toNanos(pauseUs), isUrgent, SystemNanoClock.INSTANCE));
    }

    /**
     * Restarts the calling thread's working time after it was idle, so that its first step is not delayed by a pause.
     */
    public static void wake() {
        final Background current = CURRENT.get();
        if (current != null) {
            current.startStep();
        }
    }

    /** Parks the calling thread briefly, if it is a background thread and a pause is due. */
    public static void rest() {
        final Background current = CURRENT.get();
        if (current != null && current.isPauseDue()) {
            LockSupport.parkNanos(current.pauseNs);
            current.startStep();
        }
    }

    void startStep() {
        busySinceNs = clock.nanoTime();
    }

    boolean isPauseDue() {
        return clock.nanoTime() - busySinceNs >= STEP_NS && !isUrgent.getAsBoolean();
    }
}
