package io.fencegate.client.link;

import io.fencegate.client.session.PatientClock;
import io.fencegate.transport.idle.ResponseIdleStrategy;
import java.util.function.IntSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * The deadline and idle strategy of one blocking call at a time. While the call waits, the timer runs the client's
 * other work, such as lease renewals and keep-alives.
 *
 * <p>Used on the client's thread.
 */
public final class CallTimer {

    private final IdleStrategy idleStrategy;
    private final PatientClock clock = new PatientClock(System.nanoTime());
    private final IntSupplier otherWork;
    private long deadlineNs;
    private long realNs;

    /**
     * Creates a timer with the default idle strategy.
     *
     * @param otherWork runs the client's other work, and returns the work count
     */
    public CallTimer(final IntSupplier otherWork) {
        this(otherWork, new ResponseIdleStrategy());
    }

    /**
     * Creates a timer.
     *
     * @param otherWork runs the client's other work, and returns the work count
     * @param idleStrategy a strategy that nothing else uses
     */
    public CallTimer(final IntSupplier otherWork, final IdleStrategy idleStrategy) {
        this.otherWork = otherWork;
        this.idleStrategy = idleStrategy;
    }

    /** Starts timing a call. */
    public void begin(final long timeoutNs) {
        deadlineNs = nowNs() + timeoutNs;
        idleStrategy.reset();
    }

    /** Returns the time of a {@link PatientClock}, for deadlines and retries. */
    public long nowNs() {
        realNs = System.nanoTime();
        return clock.advance(realNs);
    }

    /** {@return the monotonic clock's time at the last {@link #nowNs()}, which saves a second reading} */
    public long realNs() {
        return realNs;
    }

    /** Returns whether the deadline has passed or the thread is interrupted. */
    public boolean isOver() {
        return nowNs() - deadlineNs >= 0 || Thread.currentThread().isInterrupted();
    }

    /** Runs the client's other work, and idles if that and the caller's {@code workCount} are both 0. */
    public void idle(final int workCount) {
        idleStrategy.idle(workCount + otherWork.getAsInt());
    }
}
