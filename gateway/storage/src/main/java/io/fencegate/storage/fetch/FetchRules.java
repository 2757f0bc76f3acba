package io.fencegate.storage.fetch;

import io.fencegate.codecs.FetchModes;
import io.fencegate.core.grant.Verdict;

/**
 * Decides a fetch: its records continue exactly where the reader is, or it is refused (S7).
 *
 * <p>Deterministic. Not thread-safe; does not allocate.
 */
public final class FetchRules {
    /** What to do with a fetch. */
    public enum Step {
        /** Send {@link #verdict()}, and up to {@link #count()} records from {@link #offset()} on. */
        RESPOND,
        /** Decide again when the resource changes, or after {@link FetchQuery#expire()}. */
        PARK,
        /**
         * Wait for a barrier, call {@link FetchQuery#confirm()} and decide again. The reader may have seen more than
         * this gateway, which proves a loss only if this gateway is up to date.
         */
        CONFIRM
    }

    private Verdict verdict;
    private long offset;
    private int count;

    /** Decides a fetch. One that is parked is tied to the offset and incarnation at which it waits. */
    public Step decide(final FetchQuery query, final LogBounds log) {
        offset = offsetOf(query, log);
        verdict = verdictOf(query, log);
        count = 0;
        if (verdict == Verdict.TRIMMED
                && log.areChunksFrom(offset)
                && (!query.hasCursor() || hasSurvived(query, log))) {
            offset = log.offsetFirst();
        }
        if (verdict != Verdict.FOUND) {
            return verdict == Verdict.TRIMMED || query.isConfirmed() ? Step.RESPOND : Step.CONFIRM;
        }
        count = (int) Math.max(0, Math.min(query.countMax(), log.offsetNext() - offset));
        if (count > 0 || query.countMax() == 0 || !query.waits() || query.isExpired()) {
            return Step.RESPOND;
        }
        if (query.offset() != FetchModes.OFFSET_FIRST) {
            query.pin(offset, log.incarnation());
        }
        return Step.PARK;
    }

    /** Returns the verdict of the last decision. */
    public Verdict verdict() {
        return verdict;
    }

    /**
     * Returns the offset of the first record to send. With {@code TRIMMED} it is the first offset if the reader lacks
     * only chunks of snapshots, and else the requested one.
     */
    public long offset() {
        return offset;
    }

    /** Returns the most records to send. A response may carry fewer, but at least one of them. */
    public int count() {
        return count;
    }

    private static long offsetOf(final FetchQuery query, final LogBounds log) {
        if (query.offset() == FetchModes.OFFSET_NEXT) {
            return log.offsetNext();
        }
        return query.offset() == FetchModes.OFFSET_FIRST ? log.offsetFirst() : query.offset();
    }

    private Verdict verdictOf(final FetchQuery query, final LogBounds log) {
        if (query.incarnation() != 0 && query.incarnation() != log.incarnation()) {
            return Verdict.HISTORY_CHANGED;
        }
        if (query.hasCursor() && query.offset() >= 0) {
            return verdictAtCursor(query, log);
        }
        if (offset < log.offsetFirst()) {
            return Verdict.TRIMMED;
        }
        return offset > log.offsetNext() && !query.waits() ? Verdict.OFFSET_MISMATCH : Verdict.FOUND;
    }

    private Verdict verdictAtCursor(final FetchQuery query, final LogBounds log) {
        final long generationEnd = log.generationEnd(query.generationLast());
        final boolean isEndKnown = generationEnd != LogBounds.UNKNOWN;
        if (offset == 0 || offset > log.offsetNext() || isEndKnown && query.positionLast() > generationEnd) {
            return Verdict.HISTORY_CHANGED;
        }
        if (offset < log.offsetFirst()) {
            return Verdict.TRIMMED;
        }
        return hasSurvived(query, log) ? Verdict.FOUND : Verdict.HISTORY_CHANGED;
    }

    /** A generation never reuses a position, so a record has survived if its generation reaches its position. */
    private boolean hasSurvived(final FetchQuery query, final LogBounds log) {
        final long generation = query.generationLast();
        final long position = query.positionLast();
        final long generationEnd = log.generationEnd(generation);
        final boolean isReached =
                generationEnd == LogBounds.UNKNOWN ? log.hasReached(generation, position) : position <= generationEnd;
        return isReached && query.incarnation() != 0 || log.isRecord(offset - 1, generation, position);
    }
}
