package io.fencegate.client.session.writer;

import io.fencegate.codecs.WireLimits;

/**
 * Derives the offsets of a writer's records from their sequences, which rise in step. Each open reports the difference,
 * and a deletion restarts the offsets at 0. Not thread-safe.
 */
final class Offsets {
    private long base = WriterSession.NO_OFFSETS;
    private long nextAtOpen;
    private long sequenceAtOpen;

    /** Adopts what an open reported: the next offset minus the last sequence, or {@link WriterSession#NO_OFFSETS}. */
    void onOpened(final long offsetBase, final long sequenceLast) {
        base = offsetBase;
        sequenceAtOpen = sequenceLast;
        nextAtOpen = of(sequenceLast + 1);
    }

    /** The gateway has no offsets after all. */
    void forget() {
        base = WriterSession.NO_OFFSETS;
    }

    /** Returns the next record's offset. The open may have found more records than this writer has had acknowledged. */
    long next(final long sequenceAcknowledged) {
        return of(Math.max(sequenceAcknowledged, sequenceAtOpen) + 1);
    }

    long nextAtOpen() {
        return nextAtOpen;
    }

    void onDeleted(final long sequence) {
        base = areKnown() ? -sequence : base;
    }

    boolean areKnown() {
        return base != WriterSession.NO_OFFSETS;
    }

    /** Returns the offset of a record after the last deletion, or {@link WireLimits#NO_OFFSET}. */
    long of(final long sequence) {
        return areKnown() ? base + sequence - 1 : WireLimits.NO_OFFSET;
    }
}
