package io.fencegate.proxy.engine;

import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.backend.StoredRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reads a page of records. A blocked read follows the resource, and ends with a linearizable fetch, because a dead
 * gateway is as silent as one without new records.
 */
final class ReadCall extends CursorCall<List<StoredRecord>> {
    private static final int PAGE_LENGTH = 1 << 20;

    /** Counted for each record, so that empty ones fill a page too. */
    private static final int RECORD_OVERHEAD_LENGTH = 64;

    private final List<StoredRecord> page = new ArrayList<>();
    private final int count;
    private final long blockEndNs;
    private boolean isFollowing;
    private long length;

    /** The offset is a record's, or one of the {@link FetchModes}. */
    ReadCall(
            final Scope scope,
            final String name,
            final long offset,
            final int count,
            final long blockMs,
            final Result<List<StoredRecord>> result) {
        super(scope, name, result);
        this.count = count;
        isFollowing = blockMs > 0;
        blockEndNs = startNs + TimeUnit.MILLISECONDS.toNanos(blockMs);
        fetch(LogPosition.at(offset), isFollowing, count);
        wake();
    }

    @Override
    void onRecords(final RecordQueue records) {
        while (records.next()) {
            final byte[] payload = new byte[records.payloadLength()];
            records.buffer().getBytes(records.payloadOffset(), payload);
            page.add(new StoredRecord(records.offset(), records.token(), payload));
            length += payload.length + RECORD_OVERHEAD_LENGTH;
            if (records.isLastOfBatch() && (page.size() >= count || length >= PAGE_LENGTH)) {
                succeed(page);
                return;
            }
        }
        final FetchCursor cursor = request.cursor();
        if (cursor.failure() == null && (cursor.isEnded() || !page.isEmpty() && !cursor.isBehind())) {
            succeed(page);
        } else if (isFollowing) {
            deadlineNs = context.nowNs() + context.callTimeoutNs + TimeUnit.MILLISECONDS.toNanos(FetchCursor.WAIT_MS);
            setWaiting(!cursor.isBehind());
        }
    }

    /** The records so far are whole batches. The next read meets the failure again, if it lasts. */
    @Override
    void onFailed(final Failure failure) {
        if (page.isEmpty()) {
            fail(failure);
        } else {
            succeed(page);
        }
    }

    @Override
    long keptLength() {
        return length;
    }

    @Override
    void work(final long nowNs) {
        if (isEnded()) {
            return;
        }
        if (nowNs >= deadlineNs) {
            onFailed(Failures.of(request.unreachable()));
            return;
        }
        if (isFollowing && nowNs >= blockEndNs) {
            final FetchCursor cursor = request.cursor();
            isFollowing = false;
            setWaiting(false);
            deadlineNs = Math.min(deadlineNs, nowNs + context.callTimeoutNs);
            fetch(
                    new LogPosition(cursor.offsetToDeliver(), cursor.incarnation(), 0, 0, cursor.gateway()),
                    false,
                    count);
        }
        wakeBy(isFollowing ? Math.min(blockEndNs, deadlineNs) : deadlineNs);
    }
}
