package io.fencegate.client.takeover;

import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.session.reader.RecordQueue;
import java.util.function.LongSupplier;

/**
 * Runs a {@link TrimCheck} before a holder's blocking trims. Nobody else writes during its tenure, so a resource that
 * was found to be no log is not read again. Thread-safe if its source is.
 */
public final class TrimGuard {
    private final String resource;
    private final LogSource source;
    private volatile boolean isPlain;

    public TrimGuard(final String resource, final LogSource source) {
        this.resource = resource;
        this.source = source;
    }

    /** Throws if the trim is unsafe, or what a read throws. An offset that is out of range is left to the trim. */
    public void check(final long before, final LongSupplier nextOffset) {
        if (before <= 0 || isPlain || before > nextOffset.getAsLong()) {
            return;
        }
        final TrimCheck check = new TrimCheck(resource, before);
        try (RecordFeed feed = source.start(check.newRequest(), false)) {
            RecordQueue records;
            do {
                records = feed.take();
            } while (records != null && !check.onRecords(records));
        } catch (final RefusedException refused) {
            if (!TrimCheck.isEndOfRecords(refused.verdict())) {
                throw refused;
            }
        }
        check.throwIfUnsafe();
        isPlain = check.isPlain();
    }

    /** Like {@link #check}, but ignores interrupts, and preserves the flag. */
    public void checkUninterruptibly(final long before, final LongSupplier nextOffset) {
        boolean wasInterrupted = false;
        try {
            while (true) {
                wasInterrupted |= Thread.interrupted();
                try {
                    check(before, nextOffset);
                    return;
                } catch (final NotReachableException unreachable) {
                    if (!Thread.currentThread().isInterrupted()) {
                        throw unreachable;
                    }
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Forgets the result, because a log marks its resource with a forced trim, and may then write snapshots. */
    public void onForcedTrim() {
        isPlain = false;
    }
}
