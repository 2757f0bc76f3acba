package io.fencegate.storage.replay;

import io.fencegate.codecs.WireLimits;
import io.fencegate.journal.index.FeedScan;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.storage.eventloop.GatewayCounters;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What all of the replay agent's connections share. A response is encoded when there is room to send it, so one buffer
 * serves them all. Each kind of reader has its own quota, so followers never keep out a reader that catches up.
 *
 * <p>The replay agent's thread.
 */
final class ReadContext implements AutoCloseable {
    /** The most fetches that wait for records, over all connections. */
    static final int PARKED_MAX = 65_536;

    final UnsafeBuffer message = new UnsafeBuffer(ByteBuffer.allocateDirect(WireLimits.MESSAGE_LENGTH_MAX));
    final RecordView record = new RecordView();
    final ReplayPublisher replayPublisher = new ReplayPublisher(message);
    final ArrayDeque<Fetch> freeFetches = new ArrayDeque<>();
    final ArrayDeque<FeedFetch> freeFeedFetches = new ArrayDeque<>();
    final Quota parkedFetches = new Quota(PARKED_MAX);

    /** Only counted, because the trunks limit their streams. */
    final Quota relayedFetchConnections = new Quota(Integer.MAX_VALUE);

    final Quota boundedReplays;
    final Quota followingReplays;
    final Quota fetchConnections;
    final ReplaySource source;
    final Barrier barrier;
    final GatewayCounters counters;
    final FetchPublisher fetchPublisher;
    final FeedPublisher feedPublisher;
    final ListPublisher listPublisher;
    final ReaderWakeUps wakeUps;

    /** When a client was last sent records. */
    long recordsSentNs;

    /** Null until the first feed. */
    private FeedScan feedScan;

    /** {@code readersMax} limits both the following replays and the connections for fetches. */
    ReadContext(
            final ReplaySource source,
            final Barrier barrier,
            final GatewayCounters counters,
            final ReaderWakeUps wakeUps,
            final int readersMax) {
        this.source = source;
        this.barrier = barrier;
        this.counters = counters;
        this.wakeUps = wakeUps;
        counters.readersMax(ReplayAgent.REPLAYS_MAX, readersMax);
        boundedReplays =
                new Quota(ReplayAgent.REPLAYS_MAX, used -> counters.readers(GatewayCounter.REPLAYS_BOUNDED, used));
        followingReplays = new Quota(readersMax, used -> counters.readers(GatewayCounter.REPLAYS_FOLLOWING, used));
        fetchConnections = new Quota(readersMax, used -> counters.readers(GatewayCounter.READERS, used));
        fetchPublisher = new FetchPublisher(source, message);
        feedPublisher = new FeedPublisher(source.index(), message);
        listPublisher = new ListPublisher(source.index(), message);
    }

    FeedScan feedScan() {
        if (feedScan == null) {
            feedScan = new FeedScan(source.index());
        }
        return feedScan;
    }

    ReadPoint newReadPoint() {
        return new ReadPoint(source, barrier);
    }

    @Override
    public void close() {
        final ByteBuffer bytes = message.byteBuffer();
        message.wrap(0, 0);
        BufferUtil.free(bytes);
        CloseHelper.closeAll(feedScan, wakeUps);
    }
}
