package io.fencegate.transport.driver;

import io.fencegate.transport.idle.ParkSignal;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntUnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/**
 * Lets a thread that is awake anyway take over a {@link SharedAgent} whose own thread would otherwise spin too. That
 * thread, the owner, then sleeps until the borrower gives the agent back or stops polling it.
 *
 * <p>Any thread may borrow. Does not allocate.
 */
public final class AgentLoan {
    /** The owner takes the agent back once it has not been polled for this long. */
    private static final long STANDBY_MS = 10;

    private final AtomicBoolean wasPolled = new AtomicBoolean();
    private final ParkSignal returned = new ParkSignal();
    private final SharedAgent agent;
    private final IntUnaryOperator afterDutyCycle;
    private final IdleStrategy standBy;
    private volatile boolean isLent;

    /**
     * Prepares to lend an agent that nobody else invokes.
     *
     * @param afterDutyCycle runs on the borrower's thread after each duty cycle. It gets the work count and returns the
     *     total, or {@link SharedAgent#BUSY} to end the loan.
     */
    public AgentLoan(final SharedAgent agent, final IntUnaryOperator afterDutyCycle) {
        this.agent = agent;
        this.afterDutyCycle = afterDutyCycle;
        standBy = agent.idleStrategy(workCount -> awaitReturn());
    }

    /** Runs a duty cycle if the agent is lent, or else asks its owner for it. Returns the work count. */
    public int poll() {
        if (!wasPolled.get()) {
            wasPolled.setRelease(true);
        }
        final int workCount = isLent ? agent.tryInvoke(afterDutyCycle) : 0;
        if (workCount == SharedAgent.BUSY) {
            giveBack();
            return 0;
        }
        return workCount;
    }

    /** Makes the owner take over at once. A borrower calls it when it stops polling. */
    public void giveBack() {
        wasPolled.set(false);
        isLent = false;
        returned.wake();
    }

    /** Returns whether a borrower waits for {@link #lend()}. */
    public boolean isWanted() {
        return wasPolled.get();
    }

    /**
     * Returns once the loan has ended, and throws what a duty cycle has thrown on the borrower's thread. The owner calls
     * it between two duty cycles.
     */
    public void lend() {
        standBy.idle();
    }

    private void awaitReturn() {
        isLent = true;
        returned.arm();
        while (isLent && wasPolled.getAndSet(false)) {
            returned.await(STANDBY_MS);
            returned.arm();
        }
        returned.disarm();
        isLent = false;
    }
}
