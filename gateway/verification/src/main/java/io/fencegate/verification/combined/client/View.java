package io.fencegate.verification.combined.client;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.Follower;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.HistoryChangedException;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.OffsetMismatchException;
import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.LogRecord;
import io.fencegate.client.log.Offsets;
import io.fencegate.verification.checker.model.History;
import io.fencegate.verification.checker.model.OffsetRecord;
import io.fencegate.verification.checker.model.StoredRecord;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import org.agrona.LangUtil;

/**
 * An application's view of one resource, which resumes where it has stopped. Each record must continue the history that it
 * has seen, and each refusal must have a cause in the model. After a refusal it starts again from the first offset. One
 * thread at a time may call it.
 */
final class View implements AutoCloseable {
    private final History history;
    private final Mode mode;
    private final Coverage<Count> counts;
    private FencegateConnection connection;
    private Follower follower;
    private long offset = Offsets.FIRST;
    private boolean isRestoreUnseen;
    private volatile String bookmark;
    private volatile OffsetRecord last;

    /** How a view resumes. */
    enum Mode {
        /** Reads from a bookmark that it stores as text, also on a new connection. */
        POLL_BOOKMARK,
        /** Reads once, and then follows from the bookmark. */
        FOLLOW_BOOKMARK,
        /** Reads from the plain offset that its connection has returned. */
        POLL_OFFSET
    }

    View(final History history, final Mode mode, final Coverage<Count> counts) {
        this.history = history;
        this.mode = mode;
        this.counts = counts;
    }

    /** Moves to a connection, which is the same one after a restore. Another cannot check a plain offset. */
    void open(final FencegateConnection next) {
        isRestoreUnseen |= next == connection;
        if (next != connection) {
            close();
            last = mode == Mode.POLL_OFFSET ? null : last;
        }
        connection = next;
    }

    /** Reads on, and returns whether it has every acknowledged record. It throws the timeouts of the library. */
    boolean poll() {
        try {
            if (follower == null) {
                resume();
                isRestoreUnseen = false;
            } else if (follower.completion().isDone()) {
                LangUtil.rethrowUnchecked(OffsetFollower.failureOf(follower.completion()));
            }
            return last == null || history.mayEndWith(last);
        } catch (final HistoryChangedException changed) {
            restart(last == null || history.mayHaveEnded(last) || isRestoreUnseen && isLastTrimmed(), changed);
            counts.add(Count.HISTORY_CHANGES);
        } catch (final HistoryTrimmedException trimmed) {
            restart(last == null || trimmed.firstOffset() > history.offsetAfter(last), trimmed);
        } catch (final GatewayWentBackException restored) {
            restart(mode == Mode.POLL_OFFSET && isRestoreUnseen, restored);
        }
        return false;
    }

    /**
     * Without its last record, nothing can show that a restored journal has the view's history. A listing would need the
     * other partition too, which may be down or have ended its steps.
     */
    private boolean isLastTrimmed() {
        try {
            connection.read(history.name(), Bookmark.at(last.offset()), (record, after) -> {});
            return false;
        } catch (final HistoryTrimmedException trimmed) {
            return trimmed.firstOffset() > last.offset();
        } catch (final OffsetMismatchException beyondEnd) {
            return false;
        }
    }

    private void resume() {
        if (mode == Mode.POLL_OFFSET) {
            readFromOffset();
            return;
        }
        final Bookmark from = last == null ? Bookmark.at(Offsets.FIRST) : Bookmark.parse(bookmark);
        final Bookmark end = connection.read(history.name(), from, this::onRecord);
        bookmark = end.toString();
        if (mode == Mode.FOLLOW_BOOKMARK && last != null) {
            follower = connection.follow(history.name(), end, this::onRecord);
        }
    }

    /** A read that fails returns no offset, so the view is discarded if that has delivered any record. */
    private void readFromOffset() {
        final OffsetRecord before = last;
        try {
            offset = connection.read(history.name(), before == null ? Offsets.FIRST : offset, this::onRecord);
        } catch (final NotReachableException timeout) {
            last = last == before ? before : null;
            throw timeout;
        }
    }

    private void onRecord(final LogRecord record, final Bookmark after) {
        onRecord(record);
        bookmark = after.toString();
    }

    private void onRecord(final LogRecord record) {
        final StoredRecord stored = new StoredRecord(record.token(), 0, StoredRecord.contentOf(record.payload()));
        final OffsetRecord next = new OffsetRecord(record.offset(), stored, false, record.isLastOfBatch());
        if (last == null ? !history.mayStartWith(next) : !history.mayContinueWith(last, next)) {
            throw Checks.violation(this + " has got a record of another history, or after a gap: " + next);
        }
        last = next;
        counts.add(Count.VIEWED);
    }

    private void restart(final boolean isExplained, final RuntimeException refusal) {
        if (!isExplained) {
            throw Checks.violation(this + " has missed nothing, but was refused: " + refusal);
        }
        close();
        last = null;
    }

    @Override
    public String toString() {
        return "the view of " + history.name() + " by " + mode + " after " + last;
    }

    @Override
    public void close() {
        if (follower != null) {
            follower.close();
            follower = null;
        }
    }
}
