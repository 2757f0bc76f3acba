package io.fencegate.transport.driver;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.ResponseSetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.function.Function;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/** A {@link BatchReader} for the socket of a send endpoint. Not thread-safe; does not allocate. */
public final class StatusReader {
    private final StatusMessageFlyweight status = new StatusMessageFlyweight();
    private final ResponseSetupFlyweight setup = new ResponseSetupFlyweight();
    private final SendChannelEndpoint endpoint;
    private final Function<ByteBuffer, InetSocketAddress> socket;
    private final BatchReader batches;
    private DriverConductorProxy conductor;

    public StatusReader(final SendChannelEndpoint endpoint, final Function<ByteBuffer, InetSocketAddress> socket) {
        this.endpoint = endpoint;
        this.socket = socket;
        batches = new BatchReader(
                socket,
                type -> type == HeaderFlyweight.HDR_TYPE_SM || type == HeaderFlyweight.HDR_TYPE_RSP_SETUP,
                this::onDatagram,
                SystemNanoClock.INSTANCE);
    }

    /** Takes what Aeron passes with each status message, and offers in no other way. */
    public void onConductor(final DriverConductorProxy proxy) {
        conductor = proxy;
    }

    /** Returns the source of the datagram that it leaves in the buffer for Aeron, or null. */
    public InetSocketAddress receive(final ByteBuffer buffer) {
        return conductor == null ? socket.apply(buffer) : batches.receive(buffer);
    }

    private void onDatagram(
            final int type, final UnsafeBuffer datagram, final int length, final InetSocketAddress source) {
        if (type == HeaderFlyweight.HDR_TYPE_SM) {
            status.wrap(datagram);
            endpoint.onStatusMessage(status, datagram, length, source, conductor);
        } else {
            setup.wrap(datagram);
            endpoint.onResponseSetup(setup, datagram, length, source, conductor);
        }
    }
}
