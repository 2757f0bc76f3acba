package io.fencegate.transport.driver;

import io.fencegate.transport.idle.WorkCountIdleStrategy;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;

/**
 * An agent that has its own thread, and whose duty cycle other threads may run while that thread idles. This saves the
 * hand-off, as an {@code AgentInvoker} does, but the agent keeps running when those threads block or leave.
 *
 * <p>It relies on Aeron's thread factories receiving the {@code AgentRunner}, and on the call stack to tell the idle
 * strategy of {@code ClusteredServiceAgent} from that of its runner. No upstream issue is known.
 *
 * <p>A lock serializes the duty cycles. The agent's thread holds it except while it idles, so no other thread runs an
 * agent that is starting or closing. An exception from a duty cycle on another thread is rethrown on the agent's
 * thread, for its runner to handle.
 */
public final class SharedAgent {
    /** Returned by {@link #tryInvoke()} if the duty cycle was not run. */
    public static final int BUSY = -1;

    private static final long RETRY_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final AtomicBoolean isLocked = new AtomicBoolean(true);
    private Agent agent;
    private final Step dutyCycle = () -> agent.doWork();
    private Throwable failure;

    /** Work on the agent's state that returns a work count. */
    @FunctionalInterface
    interface Step {
        int run() throws Throwable;
    }

    /**
     * Wraps the factory for {@link AgentRunner#startOnThread(AgentRunner, ThreadFactory)}, to obtain the runner's
     * agent.
     */
    public ThreadFactory threadFactory(final ThreadFactory threads) {
        return runner -> {
            agent = ((AgentRunner) runner).agent();
            return threads.newThread(runner);
        };
    }

    /**
     * Wraps the idle strategy of the agent's runner. The agent must not use the result inside a duty cycle.
     *
     * @param idle waits, given the work count of the last duty cycle
     * @return a strategy that frees the agent while it waits
     */
    public IdleStrategy idleStrategy(final IntConsumer idle) {
        return new WorkCountIdleStrategy(workCount -> {
            isLocked.setRelease(false);
            try {
                idle.accept(workCount);
            } finally {
                while (!tryLock()) {
                    LockSupport.parkNanos(RETRY_NS);
                }
            }
            rethrowFailure();
        });
    }

    /**
     * Returns a strategy for an Aeron context, which gives one instance to the runner and another to the agent itself.
     * Each instance finds out at its first use which of the two has it.
     *
     * @param idle waits between two duty cycles
     * @param withinCycle waits inside a duty cycle, on whichever thread runs it
     */
    public IdleStrategy idleStrategy(final IntConsumer idle, final IntConsumer withinCycle) {
        return chooseByCaller(idleStrategy(idle)::idle, withinCycle);
    }

    /** Like {@link #idleStrategy(IntConsumer, IntConsumer)}, but the agent stays locked between its duty cycles. */
    public IdleStrategy chooseByCaller(final IntConsumer betweenCycles, final IntConsumer withinCycle) {
        return new WorkCountIdleStrategy(new IntConsumer() {
            private IntConsumer chosen;

            @Override
            public void accept(final int workCount) {
                if (chosen == null) {
                    chosen = isCalledByAgent() ? withinCycle : betweenCycles;
                }
                chosen.accept(workCount);
            }
        });
    }

    private boolean isCalledByAgent() {
        final String name = agent.getClass().getName();
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(name)));
    }

    /** Runs one duty cycle on the calling thread if the agent is free. Returns its work count, or {@link #BUSY}. */
    public int tryInvoke() {
        return tryInvoke(workCount -> workCount);
    }

    /** Like {@link #tryInvoke()}, but passes the work count through {@code then} before it frees the agent. */
    int tryInvoke(final IntUnaryOperator then) {
        return tryRun(dutyCycle, then);
    }

    private int tryRun(final Step step, final IntUnaryOperator then) {
        // An interrupt would close the files and sockets that the agent uses.
        if (Thread.currentThread().isInterrupted() || !tryLock()) {
            return BUSY;
        }
        try {
            return failure == null ? then.applyAsInt(step.run()) : BUSY;
        } catch (final Throwable thrown) {
            failure = thrown;
            return BUSY;
        } finally {
            isLocked.setRelease(false);
        }
    }

    /** Like {@link #tryInvoke()}, but runs a step in place of the duty cycle. */
    int tryRun(final Step step) {
        return tryRun(step, workCount -> workCount);
    }

    Agent agent() {
        return agent;
    }

    private boolean tryLock() {
        return !isLocked.get() && isLocked.compareAndSet(false, true);
    }

    private void rethrowFailure() {
        final Throwable thrown = failure;
        if (thrown != null) {
            failure = null;
            LangUtil.rethrowUnchecked(thrown);
        }
    }
}
