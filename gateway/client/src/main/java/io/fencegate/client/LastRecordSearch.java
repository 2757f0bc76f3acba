package io.fencegate.client;

import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.fetch.FetchLink;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.codecs.FetchModes;
import io.fencegate.core.grant.Verdict;

/**
 * Finds the last record of a resource that ends with chunks of snapshots. It reads ever longer tails by offset, each to
 * the resource's end, so its result is linearizable. An abandoned search stops after its current read.
 *
 * <p>Used on the client's thread.
 */
final class LastRecordSearch {
    private static final int GROWTH = 4;

    private final FetchLink link;
    private final String resource;
    private CursorRequest request;
    private long offsetStart;
    private long tailCount = 1;
    private LastRecord found;

    LastRecordSearch(final FetchLink link, final String resource) {
        this.link = link;
        this.resource = resource;
        readFrom(FetchModes.OFFSET_NEXT);
    }

    /** Returns the record, or null until it is found. Throws as {@link FencegateClient#read(String)} does. */
    LastRecord poll() {
        link.poll();
        final FetchCursor cursor = request.cursor();
        if (!cursor.isEnded()) {
            return null;
        }
        if (isOvertaken(cursor.failure())) {
            readFrom(FetchModes.OFFSET_NEXT);
            return null;
        }
        request.checkFailure();
        if (found != null) {
            return found;
        }
        if (offsetStart == 0) {
            throw new RefusedException(Verdict.NO_RECORD, resource, 0, "");
        }
        if (offsetStart > 0 && offsetStart <= cursor.offsetFirst()) {
            throw new HistoryTrimmedException(resource, cursor.offsetFirst(), false);
        }
        tailCount = Math.min(GROWTH * tailCount, Math.max(1, cursor.offsetNext()));
        readFrom(Math.max(cursor.offsetFirst(), cursor.offsetNext() - tailCount));
        return null;
    }

    /** Whether a trim or a deletion has changed the offsets since the read was planned. */
    private static boolean isOvertaken(final Verdict failure) {
        return failure == Verdict.TRIMMED || failure == Verdict.OFFSET_MISMATCH || failure == Verdict.HISTORY_CHANGED;
    }

    private void readFrom(final long offset) {
        offsetStart = offset;
        found = null;
        request = new CursorRequest(resource, LogPosition.at(offset), false, FetchCursor.Snapshots.SKIP);
        request.observe(this::onResponse);
        link.add(request);
    }

    private void onResponse() {
        final RecordQueue records = request.cursor().records();
        while (records.next()) {
            if (!records.hasNext()) {
                found = copyOf(records);
            }
        }
        if (request.cursor().isEnded()) {
            request.detach();
        } else {
            request.onConsumed();
        }
    }

    private LastRecord copyOf(final RecordQueue record) {
        final byte[] payload = new byte[record.payloadLength()];
        record.buffer().getBytes(record.payloadOffset(), payload);
        return new LastRecord(
                resource,
                record.token(),
                record.sequence(),
                record.generation(),
                record.position(),
                payload,
                record.offset());
    }
}
