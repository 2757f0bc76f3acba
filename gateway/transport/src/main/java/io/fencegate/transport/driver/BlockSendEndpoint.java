package io.fencegate.transport.driver;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.fencegate.transport.datagram.SealedSocket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A send endpoint that takes a block of frames at a time and splits it into datagrams, with {@link UdpOffload} if
 * possible. Aeron sends one datagram of a stream in each duty cycle, and a duty cycle visits every stream. It also
 * applies a {@link HeartbeatFilter}.
 *
 * <p>It raises the private {@code NetworkPublication.mtuLength}, which limits what the sender takes, and puts the real
 * MTU back into setup messages. Publishers have their own copy of it. No upstream issue is known.
 *
 * <p>Runs on the driver's sender thread; allocates only for a new publication.
 */
public class BlockSendEndpoint extends LossTolerantSendEndpoint {
    /** No real MTU is as long. */
    private static final int BLOCK_LENGTH = 128 * 1024;

    /** The kernel's limit for one send. */
    private static final int SEGMENTS_MAX = 64;

    /** After a loss or an error, datagrams are sent singly, in case the device mishandles the offload. */
    private static final long OFFLOAD_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Long2ObjectHashMap<Progress> publications = new Long2ObjectHashMap<>();
    private final SetupFlyweight setup = new SetupFlyweight();

    private final HeartbeatFilter heartbeats;
    private final int defaultMtuLength;

    /** That of the block that is being sent. */
    private int mtuLength;

    private long offloadFromNs = System.nanoTime();

    /** How much of a block the socket has taken. Aeron offers the whole block again after a short send. */
    private static final class Progress {
        final int mtuLength;
        long place;
        int length;

        Progress(final int mtuLength) {
            this.mtuLength = mtuLength;
        }
    }

    protected BlockSendEndpoint(
            final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
        heartbeats = new HeartbeatFilter(context.imageLivenessTimeoutNs());
        defaultMtuLength = context.mtuLength();
    }

    @Override
    public void registerForSend(final NetworkPublication publication) {
        super.registerForSend(publication);
        if (!udpChannel.isMultiDestination() && !udpChannel.isMulticast()) {
            heartbeats.add(Frames.key(publication), publication::timeOfLastStatusMessageNs);
        }
        // Another publication can copy the MTU of a tagged one. None copies that of a Raft log, which has manual
        // control.
        final boolean isSuitable =
                udpChannel.isManualControlMode() || !udpChannel.hasTag() && !udpChannel.isMultiDestination();
        final int realLength = DriverInternals.mtuLength(publication);
        if (isSuitable && realLength >= defaultMtuLength) {
            publications.put(Frames.key(publication), new Progress(realLength));
            if (!DriverInternals.trySetMtuLength(publication, BLOCK_LENGTH)) {
                publications.remove(Frames.key(publication));
            }
        }
    }

    @Override
    public void unregisterForSend(final NetworkPublication publication) {
        publications.remove(Frames.key(publication));
        heartbeats.remove(Frames.key(publication));
        super.unregisterForSend(publication);
    }

    /** With a null address, it sends to the channel's own destinations. */
    @Override
    public int send(final ByteBuffer buffer, final InetSocketAddress address) {
        if (buffer.remaining() == DataHeaderFlyweight.HEADER_LENGTH
                && !Frames.hasPayload(buffer)
                && heartbeats.drops(buffer, System.nanoTime())) {
            return buffer.remaining();
        }
        if (buffer.remaining() == SetupFlyweight.HEADER_LENGTH) {
            restoreMtu(buffer);
        }
        final Progress progress = buffer.remaining() > defaultMtuLength ? publications.get(Frames.key(buffer)) : null;
        return progress == null ? super.send(buffer, address) : sendBlock(buffer, address, progress);
    }

    private void restoreMtu(final ByteBuffer buffer) {
        setup.wrap(buffer, buffer.position(), buffer.remaining());
        if (setup.headerType() == HeaderFlyweight.HDR_TYPE_SETUP && setup.mtuLength() == BLOCK_LENGTH) {
            setup.mtuLength(publications.get(Frames.key(buffer)).mtuLength);
        }
    }

    private int sendBlock(final ByteBuffer buffer, final InetSocketAddress address, final Progress progress) {
        final int start = buffer.position();
        final int end = buffer.limit();
        final long place = Frames.place(buffer);
        mtuLength = progress.mtuLength;
        int offset = place == progress.place ? Math.min(start + progress.length, end) : start;
        while (offset < end) {
            final int sent = sendSome(buffer.limit(end).position(offset), address);
            if (sent == 0) {
                // A retransmission is of an earlier place, and must not make a block start again.
                if (progress.length == 0 || place - progress.place >= 0) {
                    progress.place = place;
                    progress.length = offset - start;
                }
                return 0;
            }
            offset += sent;
        }
        if (place == progress.place) {
            progress.length = 0;
        }
        return end - start;
    }

    /** Sends the buffer's first datagrams, and returns their length, or 0 if the socket is full. */
    private int sendSome(final ByteBuffer buffer, final InetSocketAddress address) {
        final int start = buffer.position();
        final int firstEnd = datagramEnd(buffer, start);
        final int segmentsEnd = mayOffload() ? segmentsEnd(buffer, start, firstEnd) : firstEnd;
        if (segmentsEnd > firstEnd) {
            final int sent = sendSegments(buffer.limit(segmentsEnd), address);
            if (mayOffload()) {
                if (sent == 0 && udpChannel.isMultiDestination()) {
                    // Sending all of it again to the other destinations could fill the socket each time.
                    pauseOffload();
                }
                return sent;
            }
        }
        return super.send(buffer.limit(firstEnd).position(start), address);
    }

    /** A datagram has as many whole frames as fit into the MTU. */
    private int datagramEnd(final ByteBuffer buffer, final int start) {
        int end = Frames.next(buffer, start);
        while (end < buffer.limit() && end - start < mtuLength && Frames.next(buffer, end) - start <= mtuLength) {
            end = Frames.next(buffer, end);
        }
        return Math.min(end, buffer.limit());
    }

    /** The kernel splits at fixed offsets, so only the last datagram of a send can be shorter than the MTU. */
    private int segmentsEnd(final ByteBuffer buffer, final int start, final int firstEnd) {
        final int countMax =
                Math.min(SEGMENTS_MAX, Configuration.MAX_UDP_PAYLOAD_LENGTH / (mtuLength + SealedSocket.OVERHEAD));
        int end = firstEnd;
        for (int count = 1; count < countMax && end < buffer.limit() && end - start == count * mtuLength; count++) {
            end = datagramEnd(buffer, end);
        }
        return end;
    }

    /** Pauses the offload if it does not work. The caller then sends the datagrams singly. */
    private int sendSegments(final ByteBuffer buffer, final InetSocketAddress address) {
        if (!trySegment(mtuLength)) {
            pauseOffload();
            return 0;
        }
        try {
            return super.send(buffer, address);
        } finally {
            trySegment(0);
        }
    }

    private boolean mayOffload() {
        return System.nanoTime() - offloadFromNs >= 0;
    }

    private void pauseOffload() {
        offloadFromNs = System.nanoTime() + OFFLOAD_PAUSE_NS;
    }

    @Override
    void onFirstFailure() {
        pauseOffload();
    }

    @Override
    public void resendHook(
            final int sessionId, final int streamId, final int termId, final int termOffset, final int length) {
        pauseOffload();
    }

    /**
     * A name lookup can outlast the endpoint. Aeron would then write an error status to a counter that may have a new owner.
     * Its commit 14724f5474 fixes that.
     */
    @Override
    public void resolutionChange(final String endpoint, final InetSocketAddress address) {
        if (sendDatagramChannel != null && !sendDatagramChannel.isOpen()) {
            return;
        }
        super.resolutionChange(endpoint, address);
    }
}
