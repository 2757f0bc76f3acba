package io.fencegate.client.fetch;

import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.FeedPage;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.session.reader.FeedPosition;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Verdict;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A response on a fetch connection, through the client's decoder into a cursor or a listing. Nothing may throw, and
 * what reaches the application must be whole batches, and names without a repeat.
 */
public final class FetchResponseFuzz {
    private FetchResponseFuzz() {}

    /** Called by Jazzer with any message. */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        for (final FetchCursor.Snapshots snapshots : FetchCursor.Snapshots.values()) {
            final Reader reader = new Reader(snapshots);
            new FetchAdapter(reader).onFragment(new UnsafeBuffer(bytes), 0, bytes.length, null);
            check(reader.calls == 1, "calls=" + reader.calls);
        }
    }

    private static void check(final boolean holds, final String details) {
        if (!holds) {
            throw new AssertionError(details);
        }
    }

    private static final class Reader implements FetchAdapter.Listener {
        private final FetchCursor.Snapshots snapshots;
        private int calls;

        Reader(final FetchCursor.Snapshots snapshots) {
            this.snapshots = snapshots;
        }

        @Override
        public void onFetched(final FetchedMessage message) {
            calls++;
            final FetchCursor cursor = new FetchCursor(LogPosition.at(FetchModes.OFFSET_FIRST), false, snapshots);
            cursor.onSent();
            cursor.onResponse(message);
            if (snapshots == FetchCursor.Snapshots.SKIP) {
                return;
            }
            final RecordQueue records = cursor.records();
            for (long offset = message.offsetFirst(); records.next(); offset++) {
                check(records.offset() == offset, "offset=" + records.offset() + " expected=" + offset);
                check(records.hasNext() || records.isLastOfBatch(), "a batch is torn: offset=" + offset);
            }
        }

        @Override
        public void onFeed(final FeedResponse response) {
            calls++;
            try {
                final FeedPosition after = FeedPosition.of("", List.of(response.mark()));
                final FeedPage page = new ReceivedPage(List.of(response), after, false).decode();
                check(page.records().size() <= response.count(), "page=" + page);
                check(FeedBookmark.parse(page.bookmark().toString()).equals(page.bookmark()), "page=" + page);
            } catch (final RefusedException damaged) {
                check(damaged.verdict() == Verdict.CORRUPT_PAYLOAD, damaged.getMessage());
            }
        }

        @Override
        public void onResources(
                final long correlationId, final Verdict verdict, final List<ResourceInfo> page, final boolean hasMore) {
            calls++;
            final PageRequest request = new PageRequest(Partition.WHOLE, "", "", Integer.MAX_VALUE);
            request.onPage(verdict, page, hasMore);
            final List<ResourceInfo> entries = request.entries();
            check(entries.stream().map(ResourceInfo::name).distinct().count() == entries.size(), "page=" + page);
            final boolean isComplete = request.isEnded() && request.failure() == null;
            check(!isComplete || verdict == Verdict.FOUND && !hasMore && entries.equals(page), "page=" + page);
        }

        @Override
        public void onRefused(final Verdict verdict) {
            calls++;
        }

        @Override
        public void onEnded(final Verdict verdict, final long positionFirst) {
            calls++;
        }

        @Override
        public boolean onStreamed(
                final MessageHeaderDecoder header, final DirectBuffer buffer, final int body, final int bodyLength) {
            return false;
        }

        @Override
        public void onUnreadable(final String details) {
            calls++;
        }
    }
}
