package io.fencegate.verification.capacity;

import io.fencegate.verification.harness.ResultLine;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;

/** Times and work of one kind of callback: how many there were, and the longest. One thread. */
final class Stopwatch {
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private long count;
    private long longestNs;
    private long longestCpuNs;
    private long workMost;
    private long beganNs;
    private long beganCpuNs;

    /** One more begins. */
    void start() {
        beganCpuNs = threads.getCurrentThreadCpuTime();
        beganNs = System.nanoTime();
    }

    /** It has ended. */
    void stop() {
        final long ns = System.nanoTime() - beganNs;
        count++;

        longestNs = Math.max(longestNs, ns);
        longestCpuNs = Math.max(longestCpuNs, threads.getCurrentThreadCpuTime() - beganCpuNs);
    }

    /** It was so much work. */
    void work(final long work) {
        workMost = Math.max(workMost, work);
    }

    long count() {
        return count;
    }

    /** The longest by what it took of a processor: what the machine did meanwhile is left out. */
    long longestCpuNs() {
        return longestCpuNs;
    }

    /** The most work of one callback. */
    long workMost() {
        return workMost;
    }

    void appendTo(final ResultLine line, final String name) {
        line.with(name + "MaxUs", TimeUnit.NANOSECONDS.toMicros(longestNs))
                .with(name + "CpuMaxUs", TimeUnit.NANOSECONDS.toMicros(longestCpuNs))
                .with(name + "EventsMax", workMost);
    }
}
