package io.fencegate.storage.session;

import io.fencegate.core.grant.Verdict;

/**
 * How much of a batch a session has sent. It is tracked even for a batch whose records are discarded, because the
 * response follows the last part.
 *
 * <p>Mutable and reused; event loop only.
 */
public final class BatchProgress {
    private final BatchHeader header = new BatchHeader();
    private int count;
    private int payloadLength;
    private Verdict refusal;

    /** Starts a batch, in place of any unfinished one. */
    public void begin(final BatchHeader first) {
        header.copyFrom(first);
        clear();
    }

    /** Returns whether a part that is not a first one is the next part of the unfinished batch. */
    public boolean isContinuedBy(final BatchHeader part, final int index) {
        return index == count && header.matches(part);
    }

    /** Counts the records of a part. */
    public void onPart(final int partCount, final int partPayloadLength) {
        count += partCount;
        payloadLength += partPayloadLength;
    }

    /** Returns the payload bytes of the parts so far. */
    public int payloadLength() {
        return payloadLength;
    }

    /** Notes why the batch can no longer be accepted, unless it has an earlier reason. */
    public void refuse(final Verdict verdict) {
        refusal = refusal == null ? verdict : refusal;
    }

    /** Returns the first verdict given to {@link #refuse}, or null. */
    public Verdict refusal() {
        return refusal;
    }

    /** Ends the batch, so that no part continues it. */
    public void clear() {
        count = 0;
        payloadLength = 0;
        refusal = null;
    }
}
