package io.fencegate.storage.flow;

import java.util.concurrent.TimeUnit;

/**
 * Measures the backlog: the bytes of writes that were accepted and are not durable yet. Every request waits for the
 * backlog ahead of it, and a commit carries no more than the backlog, so its limit trades latency for throughput.
 *
 * <p>Like a delay-based congestion window, the limit is a multiple of the bytes that become durable in the time of an
 * unloaded commit. A request then takes about that multiple of its unloaded time, on a fast disk and on a slow one.
 *
 * <p>Event loop only; does not allocate.
 */
final class CommitWindow {
    /** The smallest limit beside a quiet client. Less than this adds little to the time of a commit. */
    static final int SHARED_LENGTH_MIN = 32 << 10;

    /** The smallest limit without a quiet client. */
    static final int UNSHARED_LENGTH_MIN = 1 << 20;

    static final int LENGTH_MAX = 8 << 20;

    /** A write may wait for the commit in progress and then for its own, so the limit would not grow with only two. */
    static final int SHARED_COMMITS = 3;

    static final int UNSHARED_COMMITS = 8;

    /** After this long under load, the backlog is drained so that an unloaded commit can be timed again. */
    static final long PROBE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    /** The fastest commit is remembered for half this time to all of it, because a disk may become slower. */
    static final long FASTEST_MEMORY_NS = TimeUnit.SECONDS.toNanos(10);

    /** Beyond this many duty cycles with pending writes, later writes join the newest one. */
    private static final int CYCLES_MAX = 1024;

    private final Cycle[] cycles = new Cycle[CYCLES_MAX];
    private int head;
    private int count;
    private long backlog;
    private long positionLast;
    private long nowNs;

    /** The time of an unloaded commit, or 0 before the first. */
    private long commitNs;

    private long commitTimedNs;

    /** Bulk writes that saturate the CPUs also slow an unloaded commit. A quiet client does not pay for more than twice this. */
    private final RecentMinimum fastest = new RecentMinimum(FASTEST_MEMORY_NS);

    /** The bytes that become durable in {@link #commitNs}. */
    private long commitLength;

    /** The writes that one duty cycle has accepted. */
    private static final class Cycle {
        long startNs;
        long positionLast;
        long length;

        /** The backlog before the last of them, and with it. */
        long backlogBefore;

        long backlogAfter;
    }

    CommitWindow() {
        for (int i = 0; i < CYCLES_MAX; i++) {
            cycles[i] = new Cycle();
        }
    }

    void onDutyCycle(final long timeNs) {
        nowNs = timeNs;
    }

    /** Returns whether the backlog is below its limit, which is lower if a quiet client shares the gateway. */
    boolean hasRoom(final boolean isShared) {
        if (backlog < SHARED_LENGTH_MIN) {
            return true;
        }
        if (commitNs == 0 || nowNs - commitTimedNs > PROBE_INTERVAL_NS) {
            return false;
        }
        final long limit = isShared
                ? SHARED_COMMITS * commitLength * Math.min(commitNs, 2 * fastest.get()) / commitNs
                : Math.max(UNSHARED_LENGTH_MIN, UNSHARED_COMMITS * commitLength);
        return backlog < Math.min(limit, LENGTH_MAX);
    }

    /** Adds a request whose response waits for a journal position. It counts only if it has appended that record. */
    void onRequest(final int length, final long position) {
        if (position <= positionLast) {
            return;
        }
        positionLast = position;
        if (count == 0 || count < CYCLES_MAX && cycleAt(count - 1).startNs != nowNs) {
            final Cycle added = cycleAt(count++);
            added.startNs = nowNs;
            added.length = 0;
        }
        final Cycle newest = cycleAt(count - 1);
        newest.positionLast = position;
        newest.length += length;
        newest.backlogBefore = backlog;
        backlog += length;
        newest.backlogAfter = backlog;
    }

    /** Removes the writes up to a journal position from the backlog, and learns from the time that they took. */
    void onDurable(final long position) {
        Cycle last = null;
        Cycle lastUnloaded = null;
        while (count > 0 && cycles[head].positionLast <= position) {
            last = cycles[head];
            backlog -= last.length;
            lastUnloaded = last.backlogBefore < SHARED_LENGTH_MIN ? last : lastUnloaded;
            // An empty ring starts again at its first entry, which is in the CPU's cache.
            head = --count == 0 ? 0 : (head + 1) % CYCLES_MAX;
        }
        if (lastUnloaded != null) {
            timeCommit(lastUnloaded);
        }
        if (last != null && last.startNs != nowNs) {
            final long elapsedNs = elapsedNs(last);
            final long length = last.backlogAfter * commitNs / Math.max(elapsedNs, commitNs);
            // Writes that were not delayed only show that a commit can carry at least as much.
            commitLength = elapsedNs <= 2 * commitNs ? Math.max(commitLength, length) : length;
        }
    }

    /** A stall moves the average no more than a sample of twice its value. */
    private void timeCommit(final Cycle cycle) {
        final long elapsedNs = elapsedNs(cycle);
        if (commitNs == 0) {
            commitNs = elapsedNs;
        } else {
            // Up to half of a long record's time is taken to be its transfer.
            final long sampleNs =
                    cycle.backlogAfter > SHARED_LENGTH_MIN ? Math.clamp(commitNs, elapsedNs / 2, elapsedNs) : elapsedNs;
            commitNs = Math.ceilDiv(commitNs + Math.min(sampleNs, 2 * commitNs), 2);
        }
        commitTimedNs = nowNs;
        fastest.add(commitNs, nowNs);
    }

    private long elapsedNs(final Cycle cycle) {
        return Math.max(1, nowNs - cycle.startNs);
    }

    private Cycle cycleAt(final int index) {
        return cycles[(head + index) % CYCLES_MAX];
    }

    /** Forgets everything, because a deposed leader's records may never become durable. */
    void clear() {
        count = 0;
        backlog = 0;
        positionLast = 0;
        commitNs = 0;
        fastest.clear();
        commitLength = 0;
    }
}
