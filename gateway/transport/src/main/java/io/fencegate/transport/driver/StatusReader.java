package io.fencegate.transport.driver;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;

/** A {@link BatchReader} for the status messages of a send endpoint. Not thread-safe; does not allocate. */
public final class StatusReader {
    private final StatusMessageFlyweight status = new StatusMessageFlyweight();
    private final SendChannelEndpoint endpoint;
    private final Function<ByteBuffer, InetSocketAddress> socket;
    private final BatchReader batches;
    private DriverConductorProxy conductor;

    public StatusReader(final SendChannelEndpoint endpoint, final Function<ByteBuffer, InetSocketAddress> socket) {
        this.endpoint = endpoint;
        this.socket = socket;
        batches = new BatchReader(
                socket, HeaderFlyweight.HDR_TYPE_SM, StatusMessageFlyweight.HEADER_LENGTH, this::onStatus);
    }

    /** Takes what Aeron passes with each status message, and offers in no other way. */
    public void onConductor(final DriverConductorProxy proxy) {
        conductor = proxy;
    }

    /** See {@link BatchReader#receive}. */
    public InetSocketAddress receive(final ByteBuffer buffer) {
        return conductor == null ? socket.apply(buffer) : batches.receive(buffer);
    }

    private void onStatus(final UnsafeBuffer datagram, final InetSocketAddress source) {
        status.wrap(datagram);
        endpoint.onStatusMessage(status, datagram, StatusMessageFlyweight.HEADER_LENGTH, source, conductor);
    }
}
