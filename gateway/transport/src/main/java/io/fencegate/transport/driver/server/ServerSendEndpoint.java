package io.fencegate.transport.driver.server;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.fencegate.transport.driver.ControlPollTimer;
import io.fencegate.transport.driver.DriverPoller;
import io.fencegate.transport.driver.Frames;
import io.fencegate.transport.driver.StatusReader;
import io.fencegate.transport.wakeup.LocalDriver;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A send endpoint of a server that sleeps. It saves its receivers wake-ups, and reads its socket only as often as a
 * {@link ControlPollTimer} allows.
 *
 * <p>It relies on {@code ControlTransportPoller} reading through {@code receive}. No upstream issue is known.
 */
class ServerSendEndpoint extends MemberSendEndpoint {
    private static final int CONSENSUS_STREAM_ID = ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT;
    private static final int TEMPLATE_ID_OFFSET =
            DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderDecoder.templateIdEncodingOffset();

    private final ControlPollTimer timer = new ControlPollTimer();
    private final StatusReader reader = new StatusReader(this, super::receive);
    private final AtomicCounter shortSends;
    private final LocalDriver driver;

    ServerSendEndpoint(
            final UdpChannel channel,
            final AtomicCounter status,
            final MediaDriver.Context context,
            final LocalDriver driver) {
        super(channel, status, context);
        this.driver = driver;
        shortSends = context.systemCounters().get(SystemCounterDescriptor.SHORT_SENDS);
    }

    @Override
    public int send(final ByteBuffer buffer, final InetSocketAddress address) {
        final DriverPoller poller = driver.poller();
        if (poller == null || !Frames.hasPayload(buffer)) {
            return timer.onSent(super.send(buffer, address));
        }
        final int streamId = Frames.streamId(buffer);
        if (EpochStreams.matches(streamId, CONSENSUS_STREAM_ID)
                && hasOnlyCommitPositions(buffer)
                && poller.tryDefer()) {
            // Aeron counts this as a short send, and offers the frames again.
            shortSends.decrement();
            return 0;
        }
        final int length = timer.onSent(super.send(buffer, address));
        poller.onSent(streamId);
        return length;
    }

    /** No client waits for a follower to learn of a commit, so those of several commits can share a datagram. */
    private static boolean hasOnlyCommitPositions(final ByteBuffer buffer) {
        for (int offset = buffer.position(); offset < buffer.limit(); offset = Frames.next(buffer, offset)) {
            if (offset + TEMPLATE_ID_OFFSET >= buffer.limit()
                    || Frames.shortAt(buffer, offset + TEMPLATE_ID_OFFSET) != CommitPositionDecoder.TEMPLATE_ID) {
                return false;
            }
        }
        return true;
    }

    @Override
    public InetSocketAddress receive(final ByteBuffer buffer) {
        return timer.isDue(System.nanoTime()) ? timer.onRead(reader.receive(buffer)) : null;
    }

    @Override
    public void onStatusMessage(
            final StatusMessageFlyweight message,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final DriverConductorProxy conductor) {
        reader.onConductor(conductor);
        super.onStatusMessage(message, buffer, length, source, conductor);
    }
}
