package io.fencegate.client.fetch;

import io.fencegate.client.session.reader.FeedPosition.Mark;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.codecs.FeedModes;
import io.fencegate.codecs.wire.FetchFeedEncoder;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Fetches one partition's part of a feed, only as fast as the consumer takes it. The gateway keeps no state for it, so a
 * new connection or leader just gets the next request. Used on the client's thread.
 */
final class FeedRequest extends LinkRequest {
    /** With this many bytes ready, no more are fetched. */
    private static final int READY_LENGTH_MAX = 512 << 10;

    private static final long END_UNKNOWN = Long.MAX_VALUE;

    /** The responses with entries that the consumer has not taken. The first {@link #readyCount} have whole batches. */
    private final List<FeedResponse> received = new ArrayList<>();

    private final Partition partition;
    private final byte[] prefix;
    private final int burstFlag;
    private int countLeft;
    private int readyCount;
    private int length;

    /** Before the first record. It has a special position until the gateway has resolved that. */
    private Mark markStart;

    /** After the last response. */
    private Mark mark;

    /** After the ready responses. */
    private Mark markReady;

    private long positionEnd = END_UNKNOWN;

    /** The end of the journal when the feed began. */
    private long positionTarget = END_UNKNOWN;

    private boolean isPartial;
    private boolean isInFlight;
    private Verdict failure;
    private long positionTrimmed;

    /** {@code countMax} limits the records that wait for the consumer, apart from the rest of a batch. Only an unlimited feed asks for bursts. */
    FeedRequest(final Partition partition, final String prefix, final Mark from, final int countMax) {
        this.partition = partition;
        this.prefix = prefix.getBytes(StandardCharsets.UTF_8);
        markStart = from;
        mark = from;
        markReady = from;
        countLeft = countMax;
        burstFlag = countMax == Integer.MAX_VALUE ? FeedModes.BURST : 0;
    }

    /** Returns false if the gateway cannot serve the request now, so that the next one should be delayed. */
    boolean onResponse(final FeedResponse response) {
        isInFlight = response.hasMore();
        final Verdict verdict = response.verdict();
        if (verdict == Verdict.RECOVERING || verdict == Verdict.OVERLOADED) {
            return false;
        }
        if (verdict != Verdict.FOUND || response.mark().position() < mark.position()) {
            positionTrimmed = response.mark().position();
            fail(verdict == Verdict.FOUND ? Verdict.MALFORMED : verdict);
            return true;
        }
        // First, because it may fail on a full heap, and the response is then fetched again.
        if (response.count() > 0) {
            received.add(response);
        }
        countLeft -= response.count();
        length += response.entries().capacity();
        mark = response.mark();
        markStart = markStart.position() < 0 ? mark : markStart;
        positionEnd = response.positionEnd();
        positionTarget = isStarted() ? positionTarget : positionEnd;
        isPartial = response.isPartial();
        if (!isPartial) {
            readyCount = received.size();
            markReady = mark;
        }
        return true;
    }

    /** Moves the responses with whole batches to a list, and returns the mark after them. */
    Mark takeReady(final List<FeedResponse> target) {
        final List<FeedResponse> ready = received.subList(0, readyCount);
        for (final FeedResponse response : ready) {
            target.add(response);
            countLeft += response.count();
            length -= response.entries().capacity();
        }
        ready.clear();
        readyCount = 0;
        return markReady;
    }

    /** Sends the next fetch, if it has waited for the consumer. */
    void onConsumed() {
        if (link != null && wantsRequest()) {
            link.sendSoon(this);
        }
    }

    /** Returns whether the gateway has accepted the start. */
    boolean isStarted() {
        return positionTarget != END_UNKNOWN;
    }

    Mark markStart() {
        return markStart;
    }

    boolean hasRecords() {
        return readyCount > 0;
    }

    int length() {
        return length;
    }

    boolean isFull() {
        return !isPartial && (countLeft <= 0 || length >= READY_LENGTH_MAX);
    }

    boolean isCaughtUp() {
        return markReady.position() >= positionTarget;
    }

    Partition partition() {
        return partition;
    }

    Verdict failure() {
        return failure;
    }

    long position() {
        return mark.position();
    }

    /** After {@code TRIMMED}, returns the last position that retention has removed. */
    long positionTrimmed() {
        return positionTrimmed;
    }

    @Override
    boolean wantsRequest() {
        return !isInFlight && !isEnded() && !isFull();
    }

    @Override
    boolean encode(final FetchConnection connection, final long correlationId) {
        final boolean waits = mark.position() >= positionEnd;
        connection.encodeFeed(waits, encoder -> encode(encoder.correlationId(correlationId), waits));
        return waits;
    }

    private void encode(final FetchFeedEncoder encoder, final boolean waits) {
        encoder.position(mark.position())
                .fingerprint(mark.fingerprint())
                .countMax(Math.max(1, countLeft))
                .waitMs(waits ? FetchCursor.WAIT_MS : 0)
                .partitionIndex(partition.index())
                .partitionCount(partition.count())
                .flags((short) ((isStarted() ? 0 : FeedModes.LINEARIZABLE)
                        | (isPartial ? FeedModes.CONTINUED : 0)
                        | burstFlag))
                .putPrefix(prefix, 0, prefix.length);
        if (mark.position() < 0) {
            // The mark before the first record must be known, should that record's batch not arrive whole.
            encoder.countMax(0);
        }
    }

    @Override
    void onSent() {
        isInFlight = true;
    }

    @Override
    void onConnectionLost() {
        isInFlight = false;
    }

    @Override
    protected void fail(final Verdict verdict) {
        failure = verdict;
    }

    @Override
    protected boolean isEnded() {
        return failure != null;
    }
}
