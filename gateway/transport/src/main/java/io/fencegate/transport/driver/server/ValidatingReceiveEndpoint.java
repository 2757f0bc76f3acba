package io.fencegate.transport.driver.server;

import io.aeron.driver.Configuration;
import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ReceiveChannelEndpointSupplier;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.ReceiveDestinationTransport;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.fencegate.transport.datagram.Form;
import io.fencegate.transport.driver.DataReader;
import io.fencegate.transport.driver.DriverInternals;
import io.fencegate.transport.driver.DriverSealing;
import io.fencegate.transport.driver.Frames;
import io.fencegate.transport.driver.RequestImage;
import io.fencegate.transport.driver.SealedReceiver;
import io.fencegate.transport.driver.StreamKinds;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A receive endpoint that validates datagrams before the media driver processes them. It drops frames and
 * {@linkplain IngressValidator ingress messages} with false lengths, padding that overruns its term, and setup messages
 * with invalid term parameters. Aeron's driver trusts these lengths: one false value takes its conductor outside the
 * log buffer, which stalls the publications of all clients. Drops are added to the driver's counter of invalid packets.
 *
 * <p>It also drops datagrams for a client's stream that come from {@linkplain StreamSources another sender}. If
 * the driver has a {@link DriverSealing}, every datagram passes a {@link SealedReceiver}.
 *
 * <p>Aeron still trusts its network: a forged sequence of valid but overlapping frames can mislead it. Only a
 * sealed cluster's ingress {@linkplain FrameRanges refuses those}.
 *
 * <p>After 1.52, Aeron checks the lengths and offsets of frames itself (commits 14d4080aab, ba0aa08860 and e9652c4dfb).
 *
 * <p>Runs on the driver's receiver thread.
 */
public sealed class ValidatingReceiveEndpoint extends ReceiveChannelEndpoint permits WakingReceiveEndpoint {
    static final ReceiveChannelEndpointSupplier SUPPLIER = ValidatingReceiveEndpoint::new;

    private static final int INVALID = -1;

    /** Aeron stops reporting to a destination that has been silent for this long. */
    private static final long DESTINATION_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final IngressValidator ingress = new IngressValidator(this::mayRespondOn);
    private final TermLengths termLengths = new TermLengths();
    private final StreamSources sources;
    private final DataReader reader;
    private final AtomicCounter dropped;

    // Both are null if the driver does not seal.
    private final DriverSealing sealing;
    private final SealedReceiver sealed;

    ValidatingReceiveEndpoint(
            final UdpChannel channel,
            final DataPacketDispatcher dispatcher,
            final AtomicCounter statusIndicator,
            final MediaDriver.Context context) {
        super(channel, dispatcher, statusIndicator, context);
        sealing = DriverSealing.of(context);
        sealed = sealing == null ? null : new SealedReceiver(sealing, this, context);
        sources = new StreamSources(context.nanoClock(), context.imageLivenessTimeoutNs(), this::isSealingRequired);
        reader = new DataReader(this, context, super::receive);
        dropped = context.systemCounters().get(SystemCounterDescriptor.INVALID_PACKETS);
    }

    /**
     * Installs this endpoint in the context of a driver that has not been launched, and returns the context. It has no
     * effect if Aeron's system property names another endpoint supplier.
     */
    public static MediaDriver.Context install(final MediaDriver.Context context) {
        DriverInternals.check();
        return System.getProperty(Configuration.RECEIVE_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME) == null
                ? context.receiveChannelEndpointSupplier(SUPPLIER)
                : context;
    }

    @Override
    public void openDatagramChannel(final AtomicCounter statusIndicator) {
        super.openDatagramChannel(statusIndicator);
        if (sealed != null) {
            sealed.add(0, receiveDatagramChannel(), hasExplicitControl());
        }
    }

    @Override
    public int addDestination(final ReceiveDestinationTransport transport) {
        final int transportIndex = super.addDestination(transport);
        if (sealed != null) {
            sealed.add(transportIndex, transport.receiveDatagramChannel(), transport.hasExplicitControl());
        }
        return transportIndex;
    }

    @Override
    public void removeDestination(final int transportIndex) {
        if (sealed != null) {
            sealed.remove(transportIndex);
        }
        super.removeDestination(transportIndex);
    }

    @Override
    public int incRefToStream(final int streamId) {
        if (sealed != null) {
            sealed.onSubscription(streamId, 1);
        }
        return super.incRefToStream(streamId);
    }

    @Override
    public int decRefToStream(final int streamId) {
        if (sealed != null) {
            sealed.onSubscription(streamId, -1);
        }
        return super.decRefToStream(streamId);
    }

    @Override
    public void close() {
        if (sealed != null) {
            sealed.close();
        }
        super.close();
    }

    @Override
    protected void send(final ByteBuffer frame, final int length, final ImageConnection[] connections) {
        if (isDirect(frame)) {
            super.send(frame, length, connections);
            return;
        }
        final long nowNs = context.receiverCachedNanoClock().nanoTime();
        for (int i = 0; i < connections.length; i++) {
            final ImageConnection connection = connections[i];
            if (connection != null
                    && (!hasDestinationControl() || nowNs - connection.timeOfLastActivityNs < DESTINATION_TIMEOUT_NS)) {
                sealed.send(frame.position(0), i, connection.controlAddress);
            }
        }
    }

    @Override
    protected void send(
            final ByteBuffer frame, final int length, final int transportIndex, final InetSocketAddress peer) {
        if (isDirect(frame)) {
            super.send(frame, length, transportIndex, peer);
        } else {
            sealed.send(frame, transportIndex, peer);
        }
    }

    /** A frame for a stream that is not set up responds to the datagram that is being processed. */
    private boolean isDirect(final ByteBuffer frame) {
        return sealed == null
                || StreamKinds.isRequest(Frames.controlStreamId(frame))
                        && sources.form(Frames.controlKey(frame), form()) == Form.PLAIN;
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
        return reader.receive(buffer);
    }

    @Override
    public void onSetupMessage(
            final SetupFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex) {
        if (length >= SetupFlyweight.HEADER_LENGTH && !hasAllowedForm(header.streamId(), source, transportIndex)) {
            return;
        }
        if (length < SetupFlyweight.HEADER_LENGTH
                || !sources.onSetup(header, source, form())
                || !termLengths.onSetup(header)) {
            dropped.incrementRelease();
            return;
        }
        if (form() == Form.SEALED && (header.flags() & SetupFlyweight.SEND_RESPONSE_SETUP_FLAG) != 0) {
            sealing.onSealedRequests(new RequestImage(header.streamId(), header.sessionId()));
        }
        try {
            super.onSetupMessage(header, buffer, length, source, transportIndex);
        } catch (final Exception failed) {
            // A driver with one thread, like a cluster node's, creates the image inside that call.
            FailedImages.forget(dispatcher(), header.sessionId(), header.streamId());
            throw failed;
        }
    }

    @Override
    public void onRttMeasurement(
            final RttMeasurementFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex) {
        if (accepts(header.streamId(), header.sessionId(), source, transportIndex)) {
            super.onRttMeasurement(header, buffer, length, source, transportIndex);
        }
    }

    /** A sealed datagram looks like a data packet, and its content comes back through this or another method. */
    @Override
    public final int onDataPacket(
            final DataHeaderFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex) {
        return sealed != null && sealed.tryOpen(buffer, length, source, transportIndex)
                ? length
                : onFrames(header, buffer, length, source, transportIndex);
    }

    /** Processes a data packet that is plain, or has been opened. */
    int onFrames(
            final DataHeaderFlyweight header,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final int transportIndex) {
        if (!accepts(header.streamId(), header.sessionId(), source, transportIndex)) {
            return 0;
        }
        final int end = end(buffer, length);
        final boolean hasPadding = end > length;
        final int termLength = hasPadding
                ? termLengths.of(header.streamId(), header.sessionId())
                : LogBufferDescriptor.TERM_MAX_LENGTH;
        if (termLength == TermLengths.UNKNOWN) {
            // The datagram is retransmitted once a setup message has supplied the term length.
            sendSetupElicitingStatusMessage(transportIndex, source, header.sessionId(), header.streamId());
            return 0;
        }
        if (end == INVALID || hasPadding && end > termLength - header.termOffset()) {
            dropped.incrementRelease();
            return 0;
        }
        final boolean isOfDirectClient =
                header.streamId() == IngressValidator.STREAM_ID && form() == Form.PLAIN && isSealingRequired();
        final FrameRanges filled = isOfDirectClient && header.frameLength() > 0 ? sources.ranges(header) : null;
        final int filledLength = BitUtil.align(end, FrameDescriptor.FRAME_ALIGNMENT);
        if (filled != null && !filled.isFree(header.termId(), header.termOffset(), filledLength)) {
            // Not counted, because it is usually a retransmission.
            return 0;
        }
        final int received = super.onDataPacket(header, buffer, length, source, transportIndex);
        if (filled != null && received > 0) {
            filled.add(header.termId(), header.termOffset(), filledLength);
        }
        return received;
    }

    private boolean accepts(
            final int streamId, final int sessionId, final InetSocketAddress source, final int transportIndex) {
        if (!hasAllowedForm(streamId, source, transportIndex)) {
            return false;
        }
        if (sources.accepts(streamId, sessionId, source, form())) {
            return true;
        }
        dropped.incrementRelease();
        if (sealing != null) {
            sealing.onDropped();
        }
        return false;
    }

    private boolean hasAllowedForm(final int streamId, final InetSocketAddress source, final int transportIndex) {
        return sealed == null || sealed.accepts(streamId, source, transportIndex);
    }

    /** A direct client must not make the node send on a sealed stream, which a member or a proxy would trust. */
    private boolean mayRespondOn(final int streamId) {
        return form() != Form.PLAIN || !isSealingRequired() || sealing.isDirectEgress(streamId);
    }

    private boolean isSealingRequired() {
        return sealing != null && sealing.isRequired();
    }

    private Form form() {
        return sealed == null ? Form.PLAIN : sealed.form();
    }

    /**
     * Validates a datagram's frames, which must fill it and follow each other in their term. Only the header of a padding frame is sent, as the last frame.
     * A heartbeat is a header with a frame length of 0.
     *
     * @return the offset at which the frames end, which exceeds the datagram's length if there is padding; or
     *     {@link #INVALID} if a frame is invalid
     */
    private int end(final UnsafeBuffer buffer, final int length) {
        if (length < DataHeaderFlyweight.HEADER_LENGTH) {
            return INVALID;
        }
        final int start = termOffset(buffer, 0);
        if (start < 0 || !BitUtil.isAligned(start, FrameDescriptor.FRAME_ALIGNMENT)) {
            return INVALID;
        }
        if (length == DataHeaderFlyweight.HEADER_LENGTH && frameLength(buffer, 0) == 0) {
            return length;
        }
        int offset = 0;
        while (offset < length) {
            final int left = length - offset;
            if (left < DataHeaderFlyweight.HEADER_LENGTH || termOffset(buffer, offset) != start + offset) {
                return INVALID;
            }
            final int frameLength = frameLength(buffer, offset);
            final boolean isPadding =
                    buffer.getShort(offset + HeaderFlyweight.TYPE_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN)
                            == HeaderFlyweight.HDR_TYPE_PAD;
            if (isPadding && frameLength != DataHeaderFlyweight.HEADER_LENGTH) {
                return left == DataHeaderFlyweight.HEADER_LENGTH
                                && frameLength >= DataHeaderFlyweight.HEADER_LENGTH
                                && frameLength <= LogBufferDescriptor.TERM_MAX_LENGTH
                        ? offset + frameLength
                        : INVALID;
            }
            if (frameLength < DataHeaderFlyweight.HEADER_LENGTH
                    || frameLength > left
                    || !isPadding && !isMessageValid(buffer, offset, frameLength)) {
                return INVALID;
            }
            offset += BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT);
        }
        return length;
    }

    private boolean isMessageValid(final UnsafeBuffer buffer, final int offset, final int frameLength) {
        // The first frame's stream ID routes the whole datagram.
        final int streamId = buffer.getInt(DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN);
        return streamId != IngressValidator.STREAM_ID
                || ingress.isValid(
                        buffer,
                        offset + DataHeaderFlyweight.HEADER_LENGTH,
                        frameLength - DataHeaderFlyweight.HEADER_LENGTH,
                        buffer.getByte(offset + HeaderFlyweight.FLAGS_FIELD_OFFSET));
    }

    private static int termOffset(final UnsafeBuffer buffer, final int offset) {
        return buffer.getInt(offset + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    private static int frameLength(final UnsafeBuffer buffer, final int offset) {
        return buffer.getInt(offset + HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }
}
