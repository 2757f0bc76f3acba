package io.fencegate.transport.driver.server;

import io.aeron.driver.Configuration;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.fencegate.transport.driver.DriverInternals;
import io.fencegate.transport.driver.RequestImage;
import io.fencegate.transport.wakeup.LocalDriver;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

/**
 * Connects a response channel at once. Aeron sends each of its two setup messages only when a timer expires, after
 * 200 ms and 100 ms. This class sends them early, and leaves any repeats to those timers.
 *
 * <p>It sets the package-private field {@code timeOfLastSetupNs} of {@code NetworkPublication}.
 * <a href="https://github.com/aeron-io/aeron/pull/2117">Aeron pull request 2117</a> removes the first wait, and
 * <a href="https://github.com/aeron-io/aeron/pull/2233">pull request 2233</a> the second.
 *
 * <p>Runs in the duty cycle of a driver whose sender and receiver share a thread.
 */
final class ResponseHandshake {
    private static final int CLIENTS_MAX = 1024;

    /** The latest clients that have asked for a response channel, by stream and session. */
    private final Map<Long, Client> clients = new LinkedHashMap<>();

    private record Client(ReceiveChannelEndpoint endpoint, InetSocketAddress address) {}

    private ResponseHandshake() {}

    /** Replaces a driver's send endpoints, unless they are configured already. */
    static ResponseHandshake install(final MediaDriver.Context context, final LocalDriver driver) {
        final ResponseHandshake handshake = new ResponseHandshake();
        if (MemberSendEndpoint.isReplaceable(context)) {
            context.sendChannelEndpointSupplier((channel, status, concluded) -> channel.isResponseControlMode()
                    ? handshake.new Endpoint(channel, status, concluded, driver)
                    : new ServerSendEndpoint(channel, status, concluded, driver));
        }
        return handshake;
    }

    /** Notes where a client's requests come from, if it asks for a response channel. */
    void onSetup(final ReceiveChannelEndpoint endpoint, final SetupFlyweight setup, final InetSocketAddress source) {
        if ((setup.flags() & SetupFlyweight.SEND_RESPONSE_SETUP_FLAG) != 0) {
            if (clients.size() == CLIENTS_MAX) {
                clients.remove(clients.keySet().iterator().next());
            }
            clients.putIfAbsent(Hashing.compoundKey(setup.streamId(), setup.sessionId()), new Client(endpoint, source));
        }
    }

    /** Sends a client the session ID of its responses. */
    private void announce(final NetworkPublication responses, final RequestImage requests) {
        final Client client = clients.remove(requests.key());
        if (client != null) {
            final ImageConnection[] connection = {new ImageConnection(0, client.address)};
            client.endpoint.sendResponseSetup(
                    connection, requests.sessionId(), requests.streamId(), responses.sessionId());
        }
    }

    /** A new publication starts its setup timer before it has an address to send to. */
    private static void expireSetupTimer(final NetworkPublication responses) {
        DriverInternals.backdateSetup(responses, Configuration.PUBLICATION_SETUP_TIMEOUT_NS + 1);
    }

    /** The socket from which responses are sent. */
    private final class Endpoint extends ServerSendEndpoint {
        private final Long2ObjectHashMap<NetworkPublication> unconnected = new Long2ObjectHashMap<>();
        private final CountersReader counters;

        Endpoint(
                final UdpChannel channel,
                final AtomicCounter status,
                final MediaDriver.Context context,
                final LocalDriver driver) {
            super(channel, status, context, driver);
            counters = context.countersManager();
        }

        @Override
        public void registerForSend(final NetworkPublication publication) {
            super.registerForSend(publication);
            unconnected.put(Hashing.compoundKey(publication.streamId(), publication.sessionId()), publication);
            RequestImage.of(publication, counters).ifPresent(requests -> announce(publication, requests));
        }

        @Override
        public void unregisterForSend(final NetworkPublication publication) {
            unconnected.remove(Hashing.compoundKey(publication.streamId(), publication.sessionId()));
            super.unregisterForSend(publication);
        }

        @Override
        public void onStatusMessage(
                final StatusMessageFlyweight message,
                final UnsafeBuffer buffer,
                final int length,
                final InetSocketAddress source,
                final DriverConductorProxy conductor) {
            super.onStatusMessage(message, buffer, length, source, conductor);
            if ((message.flags() & StatusMessageFlyweight.SEND_SETUP_FLAG) != 0) {
                final NetworkPublication responses =
                        unconnected.remove(Hashing.compoundKey(message.streamId(), message.sessionId()));
                if (responses != null) {
                    expireSetupTimer(responses);
                }
            }
        }
    }
}
