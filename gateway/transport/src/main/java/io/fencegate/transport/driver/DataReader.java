package io.fencegate.transport.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.Function;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/** A {@link BatchReader} for the socket of a receive endpoint. Not thread-safe; does not allocate. */
public final class DataReader {
    /** That of an endpoint's own socket, as opposed to one of its destinations. */
    private static final int TRANSPORT_INDEX = 0;

    private final DataHeaderFlyweight data = new DataHeaderFlyweight();
    private final SetupFlyweight setup = new SetupFlyweight();
    private final ReceiveChannelEndpoint endpoint;
    private final AtomicCounter bytesReceived;
    private final BatchReader batches;

    public DataReader(
            final ReceiveChannelEndpoint endpoint,
            final MediaDriver.Context context,
            final Function<ByteBuffer, InetSocketAddress> socket) {
        bytesReceived = context.systemCounters().get(SystemCounterDescriptor.BYTES_RECEIVED);
        this.endpoint = endpoint;
        batches = new BatchReader(
                socket,
                type -> type == HeaderFlyweight.HDR_TYPE_DATA || type == HeaderFlyweight.HDR_TYPE_SETUP,
                this::onDatagram,
                SystemNanoClock.INSTANCE);
    }

    /** Returns the source of the datagram that it leaves in the buffer for Aeron, or null. */
    public InetSocketAddress receive(final ByteBuffer buffer) {
        return batches.receive(buffer);
    }

    private void onDatagram(
            final int type, final UnsafeBuffer datagram, final int length, final InetSocketAddress source) {
        bytesReceived.getAndAddRelease(length);
        if (type == HeaderFlyweight.HDR_TYPE_DATA) {
            data.wrap(datagram);
            endpoint.onDataPacket(data, datagram, length, source, TRANSPORT_INDEX);
        } else {
            setup.wrap(datagram);
            endpoint.onSetupMessage(setup, datagram, length, source, TRANSPORT_INDEX);
        }
    }
}
