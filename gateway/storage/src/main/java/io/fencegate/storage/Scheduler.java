package io.fencegate.storage;

import io.fencegate.transport.idle.WorkCountIdleStrategy;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.CompositeAgent;
import org.agrona.concurrent.IdleStrategy;

/**
 * Starts a gateway's agents on threads, according to the {@link SchedulerMode}. The agents do not know the mode: they
 * only report their work count, and whether they have work.
 *
 * <p>Shared mode shares only the check for work, never a thread that can block on a disk, a file or the media driver.
 * With two agents on one thread, an open would wait for a long sync, or the next segment for a checkpoint.
 *
 * <p>Used by the thread that launches the gateway.
 */
final class Scheduler {
    private final Waker waker = new Waker();
    private final Threading threading;
    private final FailStop failStop;
    private volatile Runnable wakeEventLoop = () -> {};

    /** Creates a scheduler that passes any agent's exception to {@code failStop}, on that agent's thread. */
    Scheduler(final Threading threading, final FailStop failStop) {
        this.threading = threading;
        this.failStop = failStop;
    }

    /** Starts the event loop. {@code wake} is called whenever another agent has done work. */
    AgentRunner runEventLoop(final Agent eventLoop, final IdleStrategy idle, final Runnable wake) {
        wakeEventLoop = wake;
        final Agent agent = switch (threading.mode()) {
            case SHARED -> withWaker(eventLoop);
            case DEDICATED -> eventLoop;
        };
        return start(agent, idle);
    }

    /**
     * Starts an agent that does file I/O on demand.
     *
     * @param hasWork whether it has work to do or to watch; called from any thread, and must not block or allocate
     * @param idle its idle strategy while it polls for work itself
     * @return stops the agent, and waits without a timeout, because an interrupt would close the file that it uses
     */
    AutoCloseable runOnDemand(final Agent agent, final BooleanSupplier hasWork, final IdleStrategy idle) {
        return runOnDemand(agent, hasWork, idle, threading.sleepMaxNs());
    }

    /** Like the other overload, for an agent that needs a duty cycle only every {@code sleepMaxNs} without work. */
    AutoCloseable runOnDemand(
            final Agent agent, final BooleanSupplier hasWork, final IdleStrategy idle, final long sleepMaxNs) {
        if (threading.mode() == SchedulerMode.DEDICATED) {
            final AgentRunner runner = run(agent, idle);
            return () -> runner.close(0, null);
        }
        final OnDemandIdleStrategy sleeper = new OnDemandIdleStrategy(hasWork, idle, sleepMaxNs);
        waker.add(sleeper::wakeForWork);
        final AgentRunner runner = run(agent, sleeper);
        return () -> {
            sleeper.stopSleeping();
            runner.close(0, null);
        };
    }

    /** In shared mode, has the event loop run a check that may wake an agent, and returns its work count. */
    void addWakeUp(final IntSupplier check) {
        if (threading.mode() == SchedulerMode.SHARED) {
            waker.add(check);
        }
    }

    /** Starts an agent that polls for its own work, on a timer or at the media driver. */
    AgentRunner run(final Agent agent, final IdleStrategy idle) {
        return start(agent, new WorkCountIdleStrategy(workCount -> {
            if (workCount > 0) {
                wakeEventLoop.run();
            }
            idle.idle(workCount);
        }));
    }

    /** For an event loop on the caller's own thread: returns the agent to call in each of its duty cycles. */
    Agent waker(final Runnable wake) {
        wakeEventLoop = wake;
        return waker;
    }

    private AgentRunner start(final Agent agent, final IdleStrategy idle) {
        final AgentRunner runner =
                new AgentRunner(idle, cause -> onError(agent, cause), null, new FailStopAgent(agent, failStop));
        AgentRunner.startOnThread(runner, threading.threads());
        return runner;
    }

    private Agent withWaker(final Agent eventLoop) {
        return new CompositeAgent(eventLoop, waker) {
            @Override
            public String roleName() {
                return eventLoop.roleName();
            }
        };
    }

    private void onError(final Agent agent, final Throwable cause) {
        // A termination exception follows a failure that has already been reported.
        if (!(cause instanceof AgentTerminationException)) {
            failStop.onFailure(agent.roleName(), cause);
        }
    }

    /** Wakes the sleeping agents that have work. Runs on the event loop, after a duty cycle's responses. */
    private static final class Waker implements Agent {
        private volatile IntSupplier[] checks = {};

        void add(final IntSupplier check) {
            final IntSupplier[] more = Arrays.copyOf(checks, checks.length + 1);
            more[more.length - 1] = check;
            checks = more;
        }

        @Override
        public int doWork() {
            int woken = 0;
            for (final IntSupplier check : checks) {
                woken += check.getAsInt();
            }
            return woken;
        }

        @Override
        public String roleName() {
            return "waker";
        }
    }
}
