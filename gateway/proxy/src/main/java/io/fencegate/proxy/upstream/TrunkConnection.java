package io.fencegate.proxy.upstream;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.fencegate.client.gateway.GatewayConnection;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.transport.trunk.TrunkProtocol;
import io.fencegate.transport.trunk.TrunkPublisher;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/** The Aeron streams of a trunk, and what its pings show of the gateway. A lost connection stays lost. */
final class TrunkConnection implements AutoCloseable {
    private static final int FRAGMENTS_PER_POLL = 128;

    /** Timeouts count these intervals, so that a pause of the proxy is not taken for the gateway's silence. */
    private static final long PING_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int PINGS_UNTIL_SILENT = 4;
    private static final int PINGS_UNTIL_FAILED = 12;

    /** Aeron notices a dead gateway sooner. A live one may only be waiting for its disk. */
    private static final int PINGS_UNTIL_LOST = 40;

    /** Longer messages may fill only a part of the publication's window, because the short ones queue after them. */
    private static final int SHORT_LENGTH_MAX = 4096;

    /** That part is 128 KiB by default. It must exceed an eighth, the step by which Aeron frees an IPC window. */
    private static final int LONG_SHARE_DIVISOR = 4;

    private final GatewayConnection streams;
    private final FragmentHandler handler;

    /** Null until the gateway is connected. */
    private TrunkPublisher publisher;

    private long roomMax;
    private long pingedNs;
    private int pingsUnanswered;
    private boolean hasState;
    private boolean isServing;
    private boolean isRefused;
    private String lossReason;

    /** The position after the last frame, if the media driver has not been told of it, or else 0. */
    private long positionUnannounced;

    /** {@code handler} receives the frames that belong to a stream. */
    TrunkConnection(
            final Aeron aeron,
            final GatewayPlace gateway,
            final StreamKind kind,
            final FragmentHandler handler,
            final long nowNs) {
        this.handler = handler;
        pingedNs = nowNs;
        streams = GatewayConnection.ofTrunk(aeron, gateway, kind, this::onFrame, this::lose);
    }

    int poll(final long nowNs) {
        if (nowNs - pingedNs >= PING_INTERVAL_NS) {
            pingedNs = nowNs;
            ping();
        }
        if (lossReason != null || !streams.isAdded()) {
            return 0;
        }
        if (publisher == null && streams.canSend()) {
            publisher = new TrunkPublisher(streams.requests());
            pingsUnanswered = 0;
            ping();
        }
        if (positionUnannounced > 0) {
            // Once for a duty cycle, so that the requests of many clients share datagrams.
            streams.isSent(positionUnannounced);
            positionUnannounced = 0;
        }
        final int fragments = streams.poll(FRAGMENTS_PER_POLL);
        if (fragments == 0 && streams.isEnded()) {
            lose("ended=responses");
        }
        return fragments;
    }

    private void ping() {
        if (++pingsUnanswered > (hasState ? PINGS_UNTIL_LOST : PINGS_UNTIL_FAILED)) {
            lose("timedOut=trunk");
        } else if (publisher != null && trySend(TrunkProtocol.PING, 0, 0) && !streams.canSend()) {
            lose("ended=requests");
        }
    }

    private void onFrame(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        final int type = TrunkProtocol.type(header.reservedValue());
        pingsUnanswered = 0;
        if (type == TrunkProtocol.UNTAGGED) {
            isRefused = true;
            lose("refused=trunk gatewayVersion=before-0.5.0");
        } else if (type == TrunkProtocol.STATE) {
            hasState = true;
            isServing = TrunkProtocol.value(buffer, offset, length) == 1;
        } else {
            handler.onFragment(buffer, offset, length, header);
        }
    }

    boolean trySend(final int type, final long streamId, final int value) {
        return lossReason == null && isSent(publisher.offerControl(type, streamId, value));
    }

    boolean trySend(final long streamId, final DirectBuffer buffer, final int offset, final int length) {
        if (lossReason != null || length > SHORT_LENGTH_MAX && !hasRoom()) {
            return isSent(Publication.BACK_PRESSURED);
        }
        return isSent(publisher.offer(streamId, buffer, 0, buffer, offset, length));
    }

    private boolean isSent(final long result) {
        positionUnannounced = Math.max(positionUnannounced, result);
        return result > 0 || streams.isSent(result);
    }

    /** Returns whether a message of any length can be sent. */
    boolean hasRoom() {
        final long room = publisher.room();
        roomMax = Math.max(roomMax, room);
        return roomMax - room < roomMax / LONG_SHARE_DIVISOR;
    }

    int messageLengthMax() {
        return streams.requests().maxMessageLength();
    }

    /** Returns whether the gateway has responded lately. */
    boolean isResponding() {
        return hasState && publisher != null && pingsUnanswered < PINGS_UNTIL_SILENT && lossReason == null;
    }

    /** Returns false if the gateway is recovering, or is a member that does not lead. */
    boolean isServing() {
        return isServing;
    }

    /** Returns whether the gateway is older than 0.5.0, and so has no trunks. */
    boolean isRefused() {
        return isRefused;
    }

    /** Returns why the connection is lost, or null. */
    String lossReason() {
        return lossReason;
    }

    private void lose(final String reason) {
        lossReason = lossReason == null ? reason : lossReason;
    }

    @Override
    public void close() {
        streams.close();
    }
}
