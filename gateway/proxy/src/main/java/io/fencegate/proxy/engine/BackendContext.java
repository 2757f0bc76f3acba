package io.fencegate.proxy.engine;

import io.fencegate.client.session.PatientClock;
import io.fencegate.client.session.WakeupScheduler;
import java.util.LinkedHashSet;
import java.util.Set;

/** What the sessions of all principals share: the clock, the scheduler, the limits and the counts of calls. */
final class BackendContext {
    final WakeupScheduler<Task> scheduler = new WakeupScheduler<>();
    final BackendLimits limits;
    final MemoryBudget reads;
    final MemoryBudget appends;
    final long callTimeoutNs;

    /** The cached writers, least recently created or renewed first. */
    final Set<LeaseWriter> writers = new LinkedHashSet<>();

    /** The calls in progress. */
    int calls;

    /** Those of them that expect no response soon. */
    int waitingCalls;

    private final PatientClock clock = new PatientClock(System.nanoTime());

    BackendContext(final BackendLimits limits, final long callTimeoutNs) {
        this.limits = limits;
        this.callTimeoutNs = callTimeoutNs;
        reads = new MemoryBudget("reads", limits.readBytesMax());
        appends = new MemoryBudget("appends", limits.appendBytesMax());
    }

    /** Reads the pause-tolerant clock of all deadlines. It starts at 0, so times may be compared directly. */
    long nowNs() {
        return clock.advance(System.nanoTime());
    }

    /** Runs the tasks that are ready or due, and returns their number. */
    int runTasks() {
        final long nowNs = nowNs();
        final int count = scheduler.wakeDue(nowNs);
        for (int i = 0; i < count; i++) {
            scheduler.takeReady().work(nowNs);
        }
        return count;
    }
}
