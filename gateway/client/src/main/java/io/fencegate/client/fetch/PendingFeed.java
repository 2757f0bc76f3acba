package io.fencegate.client.fetch;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.HistoryChangedException;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.session.reader.FeedPosition;
import io.fencegate.core.grant.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Follows a prefix at all partitions at once. There is a page only once every one of them has accepted the bookmark.
 *
 * <p>Used on the client's thread.
 */
public final class PendingFeed {
    private final String prefix;
    private final FeedPosition from;
    private final int countMax;

    /** Empty until the feed is attached, and if it has other partitions than the client. */
    private List<FeedRequest> partitions = List.of();

    private int partitionsFound;

    /**
     * Creates a feed, or throws {@link IllegalArgumentException} if the prefix is invalid or not the bookmark's.
     *
     * @param countMax the most records of a page from each partition, apart from the rest of a batch
     */
    public PendingFeed(final String prefix, final FeedBookmark from, final int countMax) {
        PendingList.checkBound("prefix", prefix);
        if (!from.position().isFor(prefix)) {
            throw new IllegalArgumentException("The bookmark is from the feed of another prefix: prefix=" + prefix);
        }
        this.prefix = prefix;
        this.from = from.position();
        this.countMax = countMax;
    }

    /** Starts or continues on a client's links, with an observer as in {@link LinkRequest#observe}. */
    public void attach(final FetchLinks links, final Runnable observer) {
        partitionsFound = links.count();
        if (isRepartitioned()) {
            return;
        }
        if (partitions.isEmpty()) {
            partitions = IntStream.range(0, partitionsFound)
                    .mapToObj(index -> new FeedRequest(
                            new Partition(index, partitionsFound), prefix, from.markOf(index), countMax))
                    .toList();
        }
        for (final FeedRequest request : partitions) {
            request.observe(observer);
            links.forFeeds(request.partition().index()).add(request);
        }
    }

    private boolean isRepartitioned() {
        return partitionsFound > 0 && partitionsExpected() != partitionsFound;
    }

    private int partitionsExpected() {
        if (!partitions.isEmpty()) {
            return partitions.size();
        }
        return from.isResolved() ? from.marks().size() : partitionsFound;
    }

    public void detach() {
        partitions.forEach(LinkRequest::detach);
    }

    /** Returns whether all partitions have accepted the bookmark. */
    public boolean isStarted() {
        return !partitions.isEmpty() && partitions.stream().allMatch(FeedRequest::isStarted);
    }

    /** Returns the bookmark before the first page of a feed that has started. */
    public FeedBookmark start() {
        return FeedBookmark.of(FeedPosition.of(
                prefix, partitions.stream().map(FeedRequest::markStart).toList()));
    }

    /** Returns whether the next page has records. */
    public boolean hasRecords() {
        return isStarted() && partitions.stream().anyMatch(FeedRequest::hasRecords);
    }

    /** Returns whether a partition fetches no more until the next page is taken. */
    public boolean isFull() {
        return isStarted() && partitions.stream().anyMatch(FeedRequest::isFull);
    }

    /** Returns whether the next page ends at or after the end that each journal had when the feed began. */
    public boolean isCaughtUp() {
        return isStarted() && partitions.stream().allMatch(FeedRequest::isCaughtUp);
    }

    /** Returns whether the feed cannot go on. The records before that can still be taken. */
    public boolean hasFailed() {
        return isRepartitioned() || partitions.stream().anyMatch(FeedRequest::isEnded);
    }

    /** Returns the bytes that have arrived and are not taken yet. */
    public long length() {
        return partitions.stream().mapToLong(FeedRequest::length).sum();
    }

    /** Returns the longest {@link LinkRequest#silentNs} of the partitions that have yet to respond. */
    public long silentNs(final long waitedNs) {
        return partitions.stream()
                .filter(request -> !request.isStarted())
                .mapToLong(request -> request.silentNs(waitedNs))
                .max()
                .orElse(waitedNs);
    }

    /** Takes the next page of a feed that has started or failed. Throws the failure once no record precedes it. */
    public ReceivedPage take() {
        checkFailure();
        final List<FeedResponse> responses = new ArrayList<>();
        final List<FeedPosition.Mark> marks = new ArrayList<>();
        for (final FeedRequest request : partitions) {
            marks.add(request.takeReady(responses));
        }
        return new ReceivedPage(responses, FeedPosition.of(prefix, marks), isCaughtUp());
    }

    /** Sends the fetches that have waited for {@link #take}. */
    public void onConsumed() {
        // A partition that fails must not stay hidden behind the records of the others.
        if (hasFailed()) {
            detach();
        }
        partitions.forEach(FeedRequest::onConsumed);
    }

    /** Throws the failure, if there is one and no record precedes it. */
    public void checkFailure() {
        if (hasFailed() && !hasRecords()) {
            throw failure();
        }
    }

    private FencegateException failure() {
        if (isRepartitioned()) {
            return HistoryChangedException.ofFeed(
                    prefix, "partitionsOfBookmark=" + partitionsExpected() + " partitions=" + partitionsFound);
        }
        final FeedRequest failed =
                partitions.stream().filter(FeedRequest::isEnded).findFirst().orElseThrow();
        final String details = "partition=" + failed.partition().index()
                + (failed.position() < 0 ? "" : " position=" + failed.position());
        return switch (failed.failure()) {
            case TRIMMED ->
                HistoryTrimmedException.ofFeed(prefix, details + " removedThrough=" + failed.positionTrimmed());
            case HISTORY_CHANGED -> HistoryChangedException.ofFeed(prefix, details);
            default -> new RefusedException(failed.failure(), prefix, 0, "during=feed " + details);
        };
    }

    /** Returns the exception for a caller whose time has run out. */
    public NotReachableException unreachable() {
        final String late = partitions.stream()
                .filter(request -> !request.isCaughtUp())
                .findFirst()
                .map(request -> " partition=" + request.partition().index() + request.outage())
                .orElse("");
        return NotReachableException.ofGateway("unreachable=gateway during=feed" + late, null);
    }
}
