package io.fencegate.verification.simulator.sequencer;

import io.fencegate.core.grant.LeaseEventKind;
import io.fencegate.core.grant.Token;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reckons a second time how long leases last: in the log's time, which neither a new term nor a clock that jumps moves by
 * more than one step. No lease may expire before its time, nor outlive it while the sequencer ticks. After a release
 * with a delay, nothing but a revocation changes the lease's end, and its holder is never told that it has time left.
 *
 * <p>One thread.
 */
final class LeaseTimes {
    private static final long STEP_MAX_MS = 5_000;
    private static final int TICKS_MAX = 8;
    private static final long NO_TERM = -1;

    private final Map<String, Run> runs = new TreeMap<>();
    private final Set<Long> releasedTokens = new HashSet<>();
    private long term = NO_TERM;
    private long timestampMs;
    private long logTimeMs;
    private int reckoned;
    private boolean isWatching;
    private String violation;

    /** A lease that runs. */
    private static final class Run {
        private final long token;
        private final long deadlineMs;
        private int ticksOver;
        private boolean isReleased;

        /** It may have been renewed, or have ended, without a report. Its deadline is then only a lower bound. */
        private boolean isUnreported;

        Run(final long token, final long deadlineMs) {
            this.token = token;
            this.deadlineMs = deadlineMs;
        }
    }

    /** The first lease that lasted too short or too long, as a sentence. @return null if none did */
    String violation() {
        return violation;
    }

    /** Behind this many entries other ones will stand, and leases that had ended may run again. */
    void forgetAfter(final int kept) {
        runs.clear();
        term = NO_TERM;
        reckoned = Math.min(reckoned, kept);
    }

    /** The next log begins at position 0. Leases keep the time that they had left. */
    void onContinued() {
        reckoned = 0;
    }

    /**
     * A node is about to be told of an entry, the first node of all.
     *
     * @param isWatchMissing whether that node started from a snapshot that was taken after the auditor's watch
     */
    void onDelivered(final int position, final LogEntry entry, final boolean isWatchMissing) {
        if (position <= reckoned) {
            return;
        }
        reckoned = position;
        if (entry.term() == term) {
            logTimeMs += Math.max(0, Math.min(STEP_MAX_MS, entry.timestamp() - timestampMs));
        }
        term = entry.term();
        timestampMs = entry.timestamp();
        isWatching &= entry.kind() != LogEntry.Kind.TERM;
        if (entry.kind() != LogEntry.Kind.TERM && entry.number() != Auditor.SESSION) {
            if (!isWatching) {
                // No renewal or expiry is reported if the sequencer refused the watch.
                runs.clear();
            } else if (isWatchMissing) {
                runs.values().forEach(run -> run.isUnreported = true);
            }
        }
        if (entry.kind() == LogEntry.Kind.TIMER && !entry.founds()) {
            runs.forEach(this::onTick);
        }
    }

    long logTimeMs() {
        return logTimeMs;
    }

    private void onTick(final String resource, final Run run) {
        if (!run.isUnreported && run.deadlineMs <= logTimeMs && ++run.ticksOver > TICKS_MAX) {
            say("a lease outlives its time", resource, run);
        }
    }

    void onRuns(final String resource, final long token, final long remainingMs) {
        final Run run = runs.get(resource);
        if (run == null || run.token != token || !run.isReleased) {
            runs.put(resource, new Run(token, logTimeMs + remainingMs));
        } else if (logTimeMs + remainingMs != run.deadlineMs) {
            say("the end of a released lease has moved", resource, run);
        }
    }

    /** A release with a delay has succeeded. Its repeats change nothing. */
    void onReleasedLater(final String resource, final long token, final long delayMs) {
        final Run run = runs.get(resource);
        if (releasedTokens.add(token) && run != null && run.token == token) {
            final Run released = new Run(token, logTimeMs + delayMs);
            released.isReleased = true;
            released.isUnreported = run.isUnreported;
            runs.put(resource, released);
        }
    }

    /** A response reports how much time a lease has left. */
    void onConfirmed(final String resource, final long token, final long remainingMs) {
        final Run run = runs.get(resource);
        if (run != null && run.token == token && run.isReleased && remainingMs > 0) {
            say("a released lease is confirmed to its holder", resource, run);
        }
    }

    void onEnded(final String resource, final long token, final LeaseEventKind kind) {
        final Run run = runs.remove(resource);
        if (run == null || run.token != token || kind == LeaseEventKind.REVOKED || logTimeMs >= run.deadlineMs) {
            return;
        }
        if (kind == LeaseEventKind.EXPIRED || run.isReleased) {
            say("a lease expires before its time", resource, run);
        }
    }

    /** What ended while nobody watched is not missed. */
    void onWatching() {
        isWatching = true;
        runs.values().removeIf(run -> run.deadlineMs <= logTimeMs);
    }

    private void say(final String what, final String resource, final Run run) {
        if (violation == null) {
            violation = what + ": resource=" + resource + " token=" + Token.describe(run.token) + " deadlineMs="
                    + run.deadlineMs + " logTimeMs=" + logTimeMs;
        }
    }
}
