package io.fencegate.storage;

import io.fencegate.codecs.idle.WorkCountIdleStrategy;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.CompositeAgent;
import org.agrona.concurrent.IdleStrategy;

/**
 * Composes a gateway's agents and threads as its {@link SchedulerMode} says. Agents know nothing of that: they tell how much
 * they did, and whether there is something to do.
 *
 * <p>What is shared is the looking for work, never the waiting for a disk, a file or the media driver: two agents on one thread
 * would put an open behind a long sync, or the writers' space behind a checkpoint.
 *
 * <p>The thread that launches the gateway.
 */
final class Scheduler {
    private final Waker waker = new Waker();
    private final Threading threading;
    private final FailStop failStop;
    private volatile Runnable wakeLine = () -> {};

    /**
     * Runs nobody yet.
     *
     * @param threading mode, threads, and how the line waits
     * @param failStop told of whatever an agent throws, on that agent's thread
     */
    Scheduler(final Threading threading, final FailStop failStop) {
        this.threading = threading;
        this.failStop = failStop;
    }

    /** Starts an event loop that has to be woken whenever another agent has done work. @return what ends it */
    AgentRunner runLine(final Agent line, final IdleStrategy idle, final Runnable wake) {
        wakeLine = wake;
        final Agent duty = switch (threading.mode()) {
            case SHARED -> withWaker(line);
            case DEDICATED -> line;
        };
        return start(duty, idle);
    }

    /**
     * Starts an agent that works on files when clients give it cause.
     *
     * @param agent to run
     * @param hasWork whether it has something to do or to watch; asked by any thread, neither waits nor allocates
     * @param idle how it waits while it looks for work itself
     * @return what ends it, and waits for that however long it takes: an interrupt would close the file that it syncs or reads
     */
    AutoCloseable runOnDemand(final Agent agent, final BooleanSupplier hasWork, final IdleStrategy idle) {
        if (threading.mode() == SchedulerMode.DEDICATED) {
            final AgentRunner runner = run(agent, idle);
            return () -> runner.close(0, null);
        }
        final Sleeper sleeper = new Sleeper(hasWork, idle, threading.sleepMaxNs());
        waker.add(sleeper);
        final AgentRunner runner = run(agent, sleeper);
        return () -> {
            sleeper.dismiss();
            runner.close(0, null);
        };
    }

    /** Starts an agent that finds its work itself, by the clock or at the media driver. @return what ends it */
    AgentRunner run(final Agent agent, final IdleStrategy idle) {
        return start(agent, new WorkCountIdleStrategy(workCount -> {
            if (workCount > 0) {
                wakeLine.run();
            }
            idle.idle(workCount);
        }));
    }

    /** For an event loop on another owner's thread: returns the agent that its duty cycle has to run. */
    Agent waker(final Runnable wake) {
        wakeLine = wake;
        return waker;
    }

    private AgentRunner start(final Agent agent, final IdleStrategy idle) {
        final AgentRunner runner =
                new AgentRunner(idle, cause -> onError(agent, cause), null, new FailStopAgent(agent, failStop));
        AgentRunner.startOnThread(runner, threading.threads());
        return runner;
    }

    private Agent withWaker(final Agent line) {
        return new CompositeAgent(line, waker) {
            @Override
            public String roleName() {
                return line.roleName();
            }
        };
    }

    private void onError(final Agent agent, final Throwable cause) {
        // A termination is how the agent ends after the fail-stop was told of it.
        if (!(cause instanceof AgentTerminationException)) {
            failStop.onFailure(agent.roleName(), cause);
        }
    }

    /** Looks for the work of those who sleep. The line's thread, behind the answers of a turn. */
    private static final class Waker implements Agent {
        private volatile Sleeper[] sleepers = {};

        void add(final Sleeper sleeper) {
            final Sleeper[] more = Arrays.copyOf(sleepers, sleepers.length + 1);
            more[more.length - 1] = sleeper;
            sleepers = more;
        }

        @Override
        public int doWork() {
            int woken = 0;
            for (final Sleeper sleeper : sleepers) {
                woken += sleeper.wakeForWork();
            }
            return woken;
        }

        @Override
        public String roleName() {
            return "waker";
        }
    }
}
