package io.fencegate.client.replay;

import io.fencegate.client.gateway.SessionChannel;
import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.ReplayEncoder;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Verdict;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The connection for one replay request. It does not reconnect once it is lost.
 *
 * <p>Runs on the client's thread. It never blocks, and does not allocate per record.
 */
final class ReplaySession implements AutoCloseable {
    private final UnsafeBuffer request = new UnsafeBuffer(new byte[WireLimits.SEQUENCER_MESSAGE_LENGTH_MAX]);
    private final ReplayResponseHandler responseHandler;
    private final SessionChannel connection;
    private final int requestLength;
    private boolean isRequestSent;
    private String lossReason = "";

    ReplaySession(
            final SessionChannel.Factory channels,
            final long clientId,
            final ReplayRange range,
            final short mode,
            final ReplayResponseHandler responseHandler) {
        this.responseHandler = responseHandler;
        final UnsafeBuffer name = new UnsafeBuffer(new byte[ResourceName.LENGTH_MAX]);
        final int nameLength = ResourceName.encode(range.resource(), name, 0);
        final ReplayEncoder replay = new ReplayEncoder();
        replay.wrapAndApplyHeader(request, 0, new MessageHeaderEncoder())
                .clientId(clientId)
                .position(range.position())
                .token(range.token())
                .sequence(range.sequence())
                .following(mode)
                .putResource(name, 0, nameLength);
        SchemaHistory.WIRE.stamp(request);
        requestLength = WireLimits.HEADER_LENGTH + replay.encodedLength();
        connection = channels.open(new ReplayAdapter(responseHandler, this::onRefused), this::markLost);
    }

    /** Sends the request or reads one fragment, so that the caller can stop after any record. */
    int poll() {
        if (connection.takeRequests() == null) {
            return 0;
        }
        if (!isRequestSent && connection.canSend()) {
            return sendRequest();
        }
        final int fragments = connection.poll(1);
        if (fragments == 0 && connection.isEnded()) {
            markLost("ended=records");
        }
        return fragments;
    }

    private void onRefused(final Verdict verdict) {
        if (connection.logsIn(verdict)) {
            isRequestSent = false;
        } else {
            responseHandler.onEnded(verdict, 0);
        }
    }

    private int sendRequest() {
        isRequestSent = connection.isSent(connection.takeRequests().offer(request, requestLength));
        return 1;
    }

    /** Marks the session as lost. The first reason is kept. */
    void markLost(final String reason) {
        if (lossReason.isEmpty()) {
            lossReason = reason;
        }
    }

    boolean isLost() {
        return !lossReason.isEmpty();
    }

    /** Returns why the session was lost; empty if it was not. */
    String lossReason() {
        return lossReason;
    }

    @Override
    public void close() {
        connection.close();
    }
}
