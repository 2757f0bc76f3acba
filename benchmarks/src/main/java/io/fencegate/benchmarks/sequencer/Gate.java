package io.fencegate.benchmarks.sequencer;

import io.fencegate.benchmarks.run.Idling;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * Gates the idle strategies of all threads of a cluster. While it is closed, each thread sleeps after every duty cycle,
 * so that the cluster keeps sending heartbeats but leaves the cores to the other one. Thread-safe.
 */
final class Gate {
    /** The sleep behind a closed gate: a small part of the leader's heartbeat timeout. */
    static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Idling idling;
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    private volatile boolean isOpen = true;

    /** Creates an open gate. With {@link Idling#BACKOFF}, each thread keeps its shipped strategy. */
    Gate(final Idling idling) {
        this.idling = idling;
    }

    void open(final boolean open) {
        isOpen = open;
    }

    /** Returns the gated strategy for a thread that would otherwise have the shipped one. */
    IdleStrategy before(final IdleStrategy shipped) {
        return new Gated(idling == Idling.BACKOFF ? shipped : idling.strategy());
    }

    /** Returns the CPU time of the live threads behind the gate. */
    long cpuNs() {
        long cpuNs = 0;
        for (final Thread thread : threads) {
            cpuNs += Math.max(0, THREADS.getThreadCpuTime(thread.getId()));
        }
        return cpuNs;
    }

    /** Returns the number of threads that have idled here. */
    int threads() {
        return threads.size();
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
            } else {
                LockSupport.parkNanos(PARK_NS);
            }
        }

        @Override
        public void idle() {
            note();
            if (isOpen) {
                open.idle();
            } else {
                LockSupport.parkNanos(PARK_NS);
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
