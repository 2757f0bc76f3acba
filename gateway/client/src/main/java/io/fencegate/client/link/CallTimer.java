package io.fencegate.client.link;

import io.fencegate.client.session.PatientClock;
import io.fencegate.codecs.idle.ResponseIdleStrategy;
import java.util.function.IntSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * The time of one blocking call, which ends at its deadline or when its thread is interrupted, and how it idles
 * meanwhile: it does what else the client has to do (renews leases, keeps sessions alive), and then rests.
 *
 * <p>The client's thread.
 */
public final class CallTimer {

    private final IdleStrategy idleStrategy;
    private final PatientClock clock = new PatientClock(System.nanoTime());
    private final IntSupplier aside;
    private long deadlineNs;
    private long realNs;

    /**
     * A timer of calls to one side.
     *
     * @param aside polls the client's other side, and returns the work done
     */
    public CallTimer(final IntSupplier aside) {
        this(aside, new ResponseIdleStrategy());
    }

    /**
     * A timer that waits in a given way.
     *
     * @param aside polls the client's other side, and returns the work done
     * @param idleStrategy of this timer alone
     */
    public CallTimer(final IntSupplier aside, final IdleStrategy idleStrategy) {
        this.aside = aside;
        this.idleStrategy = idleStrategy;
    }

    /** A call begins. @param timeoutNs its longest time in nanoseconds */
    public void begin(final long timeoutNs) {
        deadlineNs = nowNs() + timeoutNs;
        idleStrategy.reset();
    }

    /** The patient time: for deadlines and retries within a call. @return in nanoseconds */
    public long nowNs() {
        realNs = System.nanoTime();
        return clock.advance(realNs);
    }

    /** {@return the monotonic clock's time at the last {@link #nowNs()}, which saves a second reading} */
    public long realNs() {
        return realNs;
    }

    /** Whether the call's time is over. @return true if so, or if the thread was interrupted */
    public boolean isOver() {
        return nowNs() - deadlineNs >= 0 || Thread.currentThread().isInterrupted();
    }

    /** Does what the other side has to do, and rests if nothing was done. @param workCount work done on this side */
    public void idle(final int workCount) {
        idleStrategy.idle(workCount + aside.getAsInt());
    }
}
