package io.fencegate.transport.driver;

import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.HeaderFlyweight;
import io.fencegate.transport.datagram.Form;
import io.fencegate.transport.datagram.SealedSocket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;

/**
 * Seals the publications of a send endpoint, except those to direct clients, and opens their receivers' status messages.
 * A gateway's response stream is sealed if its requests are, and otherwise takes the form of its receiver's first message.
 *
 * <p>Runs on the driver's sender thread once it is open; allocates only for a new publication or a handshake.
 */
final class SealedSender {
    private final Long2ObjectHashMap<Response> responses = new Long2ObjectHashMap<>();
    private final UnsafeBuffer received = new UnsafeBuffer();
    private final DriverSealing sealing;
    private final SealedSocket socket;
    private final boolean isOfResponses;
    private final boolean isOfLog;

    private boolean isClosed;

    private static final class Response {
        /** Null until it is known. */
        Form form;
    }

    SealedSender(
            final DriverSealing sealing,
            final UdpChannel channel,
            final DatagramChannel datagrams,
            final SealedSocket.Sender sender) {
        this.sealing = sealing;
        isOfResponses = channel.isResponseControlMode();
        isOfLog = channel.isManualControlMode();
        socket = sealing.newSocket(datagrams, true, !isOfResponses, sender);
    }

    void add(final NetworkPublication publication, final CountersReader counters) {
        if (isOfResponses) {
            final Response response = new Response();
            response.form = RequestImage.of(publication, counters)
                            .filter(sealing::isSealed)
                            .isPresent()
                    ? Form.SEALED
                    : null;
            responses.put(Frames.key(publication), response);
        }
    }

    void remove(final NetworkPublication publication) {
        responses.remove(Frames.key(publication));
    }

    /** Returns whether a buffer's frames go to a direct client. */
    boolean isDirect(final ByteBuffer frames) {
        return isOfResponses
                ? responseForm(frames) == Form.PLAIN
                : sealing.isDirectEgress(isRtt(frames) ? Frames.controlStreamId(frames) : Frames.streamId(frames));
    }

    /** Returns what to send in place of a buffer, or null if it counts as lost. */
    ByteBuffer seal(final ByteBuffer frames, final int segmentLength, final InetSocketAddress peer) {
        if (isDirect(frames)) {
            return frames;
        }
        final ByteBuffer datagrams = socket.seal(frames, segmentLength, peer);
        // A receiver that has never sent a plain datagram gets none, even from a server that accepts them.
        return datagrams == frames && isOfResponses && responseForm(frames) == Form.SEALED ? null : datagrams;
    }

    /** Replaces a datagram that ends at the buffer's position by its content. Returns false if Aeron must not see it. */
    boolean open(final ByteBuffer datagram, final InetSocketAddress source) {
        received.wrap(datagram);
        Form form = Form.PLAIN;
        if (SealedSocket.isSealed(received, datagram.position())) {
            final int length = socket.open(received, datagram.position(), source);
            if (length == 0) {
                return false;
            }
            socket.opened().getBytes(0, datagram.clear(), length);
            form = socket.openedForm();
        }
        if (datagram.position() >= Frames.CONTROL_IDS_END && accepts(datagram, form)) {
            return true;
        }
        sealing.onDropped();
        return false;
    }

    void close() {
        if (!isClosed) {
            isClosed = true;
            sealing.onClosed();
        }
    }

    private boolean accepts(final ByteBuffer frame, final Form form) {
        if (!isOfResponses) {
            return form != Form.PLAIN
                    || !sealing.isRequired()
                    || !isOfLog && sealing.isDirectEgress(Frames.controlStreamId(frame));
        }
        final Response response = responses.get(Frames.controlKey(frame));
        if (response == null) {
            // Aeron ignores it.
            return true;
        }
        if (response.form != null && !form.mayFollow(response.form, sealing.isRequired())) {
            return false;
        }
        response.form = form;
        return true;
    }

    private Form responseForm(final ByteBuffer frames) {
        final Response response = responses.get(isRtt(frames) ? Frames.controlKey(frames) : Frames.key(frames));
        return response == null ? null : response.form;
    }

    /** The measurement of a round trip has a receiver's layout in both directions. */
    private static boolean isRtt(final ByteBuffer frames) {
        return Frames.type(frames, frames.position()) == HeaderFlyweight.HDR_TYPE_RTTM;
    }
}
