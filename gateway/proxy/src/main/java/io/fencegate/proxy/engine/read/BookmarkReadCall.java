package io.fencegate.proxy.engine.read;

import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.fetch.ReadStart;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.grant.Verdict;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.backend.Page;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.backend.StoredRecord;
import io.fencegate.proxy.engine.call.Scope;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads from a bookmark. A read from the first offset is refused if a snapshot is stored there, because the records
 * after it are not the whole state.
 */
public final class BookmarkReadCall extends ReadCall<Page> {
    /** It includes the record's bookmark. */
    private static final int RECORD_OVERHEAD_LENGTH = 256;

    private final List<Page.Entry> entries = new ArrayList<>();
    private final ReadStart start;

    /** The first offset at which a read from there has begun; otherwise 0. */
    private long offsetFirst;

    private boolean isFirstUnresolved;

    public BookmarkReadCall(
            final Scope scope, final ReadStart start, final int count, final long blockMs, final Result<Page> result) {
        super(scope, start.resource(), count, blockMs, RECORD_OVERHEAD_LENGTH, result);
        this.start = start;
        isFirstUnresolved = start.offset() == FetchModes.OFFSET_FIRST;
        fetchFrom(start, blockMs > 0);
    }

    private void fetchFrom(final ReadStart from, final boolean isFollowing) {
        final CursorRequest next = from.request(isFollowing, FetchCursor.Snapshots.SKIP);
        next.cursor().limitFirstFetch(count);
        fetch(next);
    }

    @Override
    protected void onRecords(final RecordQueue records) {
        final FetchCursor cursor = request.cursor();
        if (isFirstUnresolved && cursor.isAccepted()) {
            isFirstUnresolved = false;
            offsetFirst = cursor.offsetFirst();
        }
        // Only the chunks of a snapshot are skipped.
        if (offsetFirst > 0 && entries.isEmpty() && cursor.offsetToDeliver() > offsetFirst) {
            fail(new Failure(
                    Verdict.TRIMMED.name(),
                    "A snapshot has replaced the earlier records, and only the Java client can load it: resource="
                            + NameText.printable(name) + " firstOffset=" + offsetFirst
                            + ". If the later records are enough, read from that offset or from next."));
        } else {
            super.onRecords(records);
        }
    }

    @Override
    void add(final StoredRecord stored, final RecordQueue records) {
        final String after = start.bookmarkAt(records.positionAfter()).toString();
        entries.add(new Page.Entry(stored, after, records.isLastOfBatch()));
    }

    @Override
    Page page() {
        final FetchCursor cursor = request.cursor();
        final String after = entries.isEmpty()
                ? start.bookmarkAt(cursor.markDelivered().toPosition()).toString()
                : entries.getLast().bookmark();
        return new Page(entries, after, cursor.offsetNext());
    }

    @Override
    void fetchRest(final FetchCursor cursor) {
        final ReadStart reached = cursor.isAccepted() || !entries.isEmpty()
                ? ReadStart.of(name, start.bookmarkAt(cursor.markDelivered().toPosition()))
                : start;
        fetchFrom(reached, false);
    }
}
