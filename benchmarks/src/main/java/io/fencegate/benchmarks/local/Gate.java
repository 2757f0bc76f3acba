package io.fencegate.benchmarks.local;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * Gates the idle strategies of a system's threads. While it is closed they sleep, so that two busy systems can share a
 * process, and only the one that is measured takes the cores. It starts open. Thread-safe.
 */
public final class Gate {
    /** A cluster's sleep behind a closed gate: a small part of the leader's heartbeat timeout. */
    public static final long CLUSTER_PARK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long AGENT_PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final long parkNs;
    private final boolean sleepsAfterWork;
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    private volatile boolean isOpen = true;

    private Gate(final long parkNs, final boolean sleepsAfterWork) {
        this.parkNs = parkNs;
        this.sleepsAfterWork = sleepsAfterWork;
    }

    /** Returns a gate behind which an agent sleeps whenever it has no work. */
    public static Gate ofAgent() {
        return new Gate(AGENT_PARK_NS, false);
    }

    /** Returns a gate behind which a cluster's threads sleep after every duty cycle, and still send heartbeats. */
    public static Gate ofCluster() {
        return new Gate(CLUSTER_PARK_NS, true);
    }

    public void open(final boolean open) {
        isOpen = open;
    }

    /** Returns the strategy for one thread, which idles as {@code open} does while the gate is open. */
    public IdleStrategy before(final IdleStrategy open) {
        return new Gated(open);
    }

    /** Returns the CPU time of the live threads behind the gate. */
    public long cpuNs() {
        long cpuNs = 0;
        for (final Thread thread : threads) {
            cpuNs += Math.max(0, THREADS.getThreadCpuTime(thread.threadId()));
        }
        return cpuNs;
    }

    private final class Gated implements IdleStrategy {
        private final IdleStrategy open;
        private Thread thread;

        Gated(final IdleStrategy open) {
            this.open = open;
        }

        @Override
        public void idle(final int workCount) {
            note();
            if (isOpen) {
                open.idle(workCount);
            } else if (sleepsAfterWork || workCount == 0) {
                LockSupport.parkNanos(parkNs);
            }
        }

        @Override
        public void idle() {
            note();
            if (isOpen) {
                open.idle();
            } else {
                LockSupport.parkNanos(parkNs);
            }
        }

        @Override
        public void reset() {
            open.reset();
        }

        @Override
        public String alias() {
            return "gated-" + open.alias();
        }

        private void note() {
            if (thread == null) {
                thread = Thread.currentThread();
                if (!threads.contains(thread)) {
                    threads.add(thread);
                }
            }
        }
    }
}
