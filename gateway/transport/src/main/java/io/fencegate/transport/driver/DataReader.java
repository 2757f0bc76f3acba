package io.fencegate.transport.driver;

import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.Function;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/** A {@link BatchReader} for the socket of a receive endpoint. Not thread-safe; does not allocate. */
public final class DataReader {
    /** That of an endpoint's own socket, as opposed to one of its destinations. */
    private static final int TRANSPORT_INDEX = 0;

    private final DataHeaderFlyweight data = new DataHeaderFlyweight();
    private final SetupFlyweight setup = new SetupFlyweight();
    private final ReceiveChannelEndpoint endpoint;
    private final BatchReader batches;

    public DataReader(final ReceiveChannelEndpoint endpoint, final Function<ByteBuffer, InetSocketAddress> socket) {
        this.endpoint = endpoint;
        batches = new BatchReader(socket, this::tryHandle, SystemNanoClock.INSTANCE);
    }

    /** Returns the source of the datagram that it leaves in the buffer for Aeron, or null. */
    public InetSocketAddress receive(final ByteBuffer buffer) {
        return batches.receive(buffer);
    }

    private boolean tryHandle(
            final int type, final UnsafeBuffer datagram, final int length, final InetSocketAddress source) {
        if (type == HeaderFlyweight.HDR_TYPE_DATA) {
            data.wrap(datagram);
            endpoint.onDataPacket(data, datagram, length, source, TRANSPORT_INDEX);
        } else if (type == HeaderFlyweight.HDR_TYPE_SETUP) {
            setup.wrap(datagram);
            endpoint.onSetupMessage(setup, datagram, length, source, TRANSPORT_INDEX);
        } else {
            return false;
        }
        return true;
    }
}
