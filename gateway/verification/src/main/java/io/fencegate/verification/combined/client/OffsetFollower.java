package io.fencegate.verification.combined.client;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.Follower;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.LogRecord;
import io.fencegate.verification.checker.model.LogModel;
import io.fencegate.verification.checker.model.OffsetRecord;
import io.fencegate.verification.checker.model.StoredRecord;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import java.util.concurrent.CompletableFuture;

/**
 * Follows a kept resource from offset 0, and compares each record with the model. When a trim overtakes it, it goes on
 * from the first offset. One thread at a time may call it.
 */
final class OffsetFollower implements AutoCloseable {
    private final FencegateConnection connection;
    private final LogModel model;
    private final Coverage<Count> counts;
    private Follower follower;
    private volatile long offsetNext;

    /** Starts nothing yet. */
    OffsetFollower(final FencegateConnection connection, final LogModel model, final Coverage<Count> counts) {
        this.connection = connection;
        this.model = model;
        this.counts = counts;
    }

    /** Follows unless it does already, and returns whether it has every record that is known to be stored. */
    boolean poll() {
        try {
            if (follower == null) {
                // As a plain offset it may equal one that a view on this connection holds from before a restore.
                follower = connection.follow(model.name(), Bookmark.at(offsetNext), (record, next) -> onRecord(record));
            }
            final Throwable failure = failureOf(follower.completion());
            if (failure instanceof HistoryTrimmedException trimmed) {
                throw trimmed;
            } else if (failure != null) {
                throw Checks.violation(this + " has failed: " + failure);
            }
        } catch (final HistoryTrimmedException trimmed) {
            if (trimmed.firstOffset() <= model.skipChunks(offsetNext)) {
                throw Checks.violation(this + " has missed no record, but was refused: " + trimmed.getMessage());
            }
            model.checkFirst(toString(), trimmed.firstOffset(), Long.MAX_VALUE);
            offsetNext = trimmed.firstOffset();
            follower = null;
            return false;
        }
        return model.skipChunks(offsetNext) >= model.offsetCertain();
    }

    /** Returns the exception with which a follower or a log has ended, or null. */
    static Throwable failureOf(final CompletableFuture<Void> completion) {
        return completion
                .handle((none, thrown) -> thrown == null ? null : thrown.getCause())
                .getNow(null);
    }

    private void onRecord(final LogRecord record) {
        if (record.offset() != model.skipChunks(offsetNext)) {
            throw Checks.violation(this + " has got offset " + record.offset());
        }
        final StoredRecord stored = new StoredRecord(record.token(), 0, StoredRecord.contentOf(record.payload()));
        model.checkRecord(toString(), new OffsetRecord(record.offset(), stored, false, record.isLastOfBatch()));
        offsetNext = record.offset() + 1;
        counts.add(Count.FOLLOWED_BY_OFFSET);
    }

    @Override
    public String toString() {
        return "the follower of " + model.name() + " at offset " + offsetNext;
    }

    @Override
    public void close() {
        if (follower != null) {
            follower.close();
        }
    }
}
