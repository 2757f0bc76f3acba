package io.fencegate.client.fetch;

import io.aeron.logbuffer.Header;
import io.fencegate.client.gateway.RequestStream;
import io.fencegate.client.gateway.SessionChannel;
import io.fencegate.client.link.ResponseSignal;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.FetchEncoder;
import io.fencegate.codecs.wire.FetchFeedEncoder;
import io.fencegate.codecs.wire.ListResourcesEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.ReplayEncoder;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Verdict;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One connection on the replay streams, for fetches and lists, or for one replay. A lost connection stays lost.
 *
 * <p>Used on the client's thread. It never blocks, and a fetch does not allocate.
 */
final class FetchConnection implements AutoCloseable {

    private final UnsafeBuffer request = new UnsafeBuffer(new byte[WireLimits.SEQUENCER_MESSAGE_LENGTH_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FetchEncoder fetch = new FetchEncoder();
    private final FetchFeedEncoder feed = new FetchFeedEncoder();
    private final ListResourcesEncoder list = new ListResourcesEncoder();
    private final SessionChannel streams;
    private final FetchAdapter adapter;
    private final ResponseSignal signal;
    private RequestStream requests;
    private boolean hasFollowed;
    private int bodyLength;
    private String lossReason;

    FetchConnection(
            final SessionChannel.Factory channels, final FetchAdapter.Listener listener, final ResponseSignal signal) {
        this.signal = signal;
        adapter = new FetchAdapter(listener);
        streams = channels.open(this::onMessage, this::lose);
    }

    /** A response that could not be handled, as on a full heap, is fetched again on a new connection. */
    private void onMessage(final DirectBuffer buffer, final int offset, final int length, final Header frame) {
        if (isLost()) {
            return;
        }
        boolean isHandled = false;
        try {
            adapter.onFragment(buffer, offset, length, frame);
            isHandled = true;
        } finally {
            if (!isHandled) {
                lose("failed=response");
            }
        }
    }

    /** Receives responses, and returns the number of fragments. */
    int poll(final int fragmentLimit) {
        if (requests == null && !isLost()) {
            requests = streams.takeRequests();
        }
        if (requests == null || isLost()) {
            return 0;
        }
        final int fragments = streams.poll(fragmentLimit);
        if (fragments == 0 && streams.isEnded()) {
            lose("ended=responses");
        }
        return fragments;
    }

    boolean canSend() {
        return !isLost() && requests != null && streams.canSend();
    }

    void encodeFetch(final long correlationId, final byte[] name, final FetchCursor cursor) {
        attachSignalIf(cursor.waitMs() > 0);
        bodyLength = fetch.wrapAndApplyHeader(request, 0, header)
                .correlationId(correlationId)
                .recordOffset(cursor.recordOffset())
                .incarnation(cursor.incarnation())
                .generationLast(cursor.generationLast())
                .positionLast(cursor.positionLast())
                .lengthMax(FetchCursor.LENGTH_MAX)
                .countMax(cursor.countMax())
                .waitMs(cursor.waitMs())
                .flags((short) cursor.flags())
                .putResource(name, 0, name.length)
                .encodedLength();
    }

    void encodeFeed(final boolean waits, final Consumer<FetchFeedEncoder> fields) {
        attachSignalIf(waits);
        fields.accept(feed.wrapAndApplyHeader(request, 0, header));
        bodyLength = feed.encodedLength();
    }

    private void attachSignalIf(final boolean waits) {
        if (waits && !hasFollowed) {
            hasFollowed = true;
            streams.attach(signal);
        }
    }

    void encodeList(
            final long correlationId,
            final Partition partition,
            final byte[] prefix,
            final byte[] after,
            final int countMax) {
        bodyLength = list.wrapAndApplyHeader(request, 0, header)
                .correlationId(correlationId)
                .countMax(countMax)
                .partitionIndex(partition.index())
                .partitionCount(partition.count())
                .putPrefix(prefix, 0, prefix.length)
                .putAfter(after, 0, after.length)
                .encodedLength();
    }

    void encodeStream(final StreamRequest stream) {
        final ReplayEncoder replay = new ReplayEncoder().wrapAndApplyHeader(request, 0, header);
        stream.encode(replay);
        bodyLength = replay.encodedLength();
    }

    /** Offers the request that was encoded last, and returns whether it was sent. */
    boolean offer() {
        SchemaHistory.WIRE.stamp(request);
        return streams.isSent(requests.offer(request, WireLimits.HEADER_LENGTH + bodyLength));
    }

    /** See {@link SessionChannel#logsIn}. */
    boolean logsIn(final Verdict refusal) {
        return streams.logsIn(refusal);
    }

    /** Returns whether a response ends a sleep on the signal. */
    boolean isSignalled() {
        return streams.isSignalled();
    }

    /** The first reason is kept. */
    void lose(final String reason) {
        if (lossReason == null) {
            lossReason = reason;
        }
    }

    boolean isLost() {
        return lossReason != null;
    }

    String lossReason() {
        return lossReason;
    }

    @Override
    public void close() {
        streams.close();
    }
}
