package io.fencegate.transport.driver.server;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.SendChannelEndpointSupplier;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.StatusMessageFlyweight;
import io.fencegate.transport.net.HostAddresses;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A send endpoint that follows a member's name to a new address. Aeron resolves a name again only after five seconds of
 * silence, and so never does if another member has taken over the old address and responds.
 *
 * <p>It follows an alias before the next datagram, so a host that was replaced gets nothing more to confirm or vote on.
 *
 * <p>It extends {@code SendChannelEndpoint.checkForReResolution}. No upstream issue is known.
 *
 * <p>Runs on the driver's sender thread.
 */
public class MemberSendEndpoint extends BoundSendEndpoint {
    private static final SendChannelEndpointSupplier SUPPLIER = MemberSendEndpoint::new;

    private final List<Target> targets = new ArrayList<>();

    /** Null if the driver is not a cluster node's. */
    private final MemberNameResolver names;

    /** The routes that the targets are known to agree with, or null. */
    private Map<String, String> routes;

    /** Whether the only target has no address. Its socket is still connected to the earlier one. */
    private boolean isUnrouted;

    /** Null unless this endpoint sends the Raft log. */
    private LogStatuses log;

    MemberSendEndpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
        names = context.nameResolver() instanceof MemberNameResolver members ? members : null;
        if (connectAddress != null) {
            follow(channel.channelUri(), connectAddress);
        }
    }

    /** Installs it in the context of a driver that is not launched yet, unless it has other send endpoints. */
    public static MediaDriver.Context install(final MediaDriver.Context context) {
        return isReplaceable(context) ? context.sendChannelEndpointSupplier(SUPPLIER) : context;
    }

    /** Returns whether a subclass may be installed. */
    static boolean isReplaceable(final MediaDriver.Context context) {
        return (context.sendChannelEndpointSupplier() == null || context.sendChannelEndpointSupplier() == SUPPLIER)
                && System.getProperty(Configuration.SEND_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME) == null;
    }

    @Override
    public void registerForSend(final NetworkPublication publication) {
        super.registerForSend(publication);
        if (udpChannel.isMultiDestination()) {
            log = new LogStatuses(publication);
        }
    }

    @Override
    public void unregisterForSend(final NetworkPublication publication) {
        if (log != null && log.isOf(publication)) {
            log = null;
        }
        super.unregisterForSend(publication);
    }

    @Override
    public void onStatusMessage(
            final StatusMessageFlyweight message,
            final UnsafeBuffer buffer,
            final int length,
            final InetSocketAddress source,
            final DriverConductorProxy conductor) {
        if (log == null || !log.tryAccept(message, source, conductor)) {
            super.onStatusMessage(message, buffer, length, source, conductor);
        }
    }

    @Override
    public int send(final ByteBuffer buffer, final InetSocketAddress address) {
        if (!targets.isEmpty() && routes != names.routes()) {
            reroute();
        }
        return isUnrouted ? buffer.remaining() : super.send(buffer, address);
    }

    /** Only the log has several destinations, and they stay until its publication closes. */
    @Override
    public void addDestination(final ChannelUri uri, final InetSocketAddress address, final long registrationId) {
        super.addDestination(uri, address, registrationId);
        follow(uri, address);
    }

    @Override
    public void checkForReResolution(final long nowNs, final DriverConductorProxy conductor) {
        super.checkForReResolution(nowNs, conductor);
        for (int i = 0; i < targets.size(); i++) {
            final Target target = targets.get(i);
            if (target.host() != null && names.addresses().hasMoved(target.host(), target.address())) {
                conductor.reResolveEndpoint(target.endpoint(), this, target.address());
            }
        }
    }

    @Override
    public void resolutionChange(final String endpoint, final InetSocketAddress address) {
        if (names != null && names.routes().containsKey(endpoint)) {
            // The alias may have changed since the conductor resolved it.
            reroute();
            return;
        }
        super.resolutionChange(endpoint, address);
        targets.replaceAll(
                target -> target.endpoint().equals(endpoint) ? new Target(endpoint, target.host(), address) : target);
    }

    private void reroute() {
        routes = names.routes();
        targets.replaceAll(target -> routes.containsKey(target.endpoint()) ? reroute(target) : target);
    }

    private Target reroute(final Target target) {
        final String current = routes.get(target.endpoint());
        final InetSocketAddress address = names.addressOf(current);
        isUnrouted = address.isUnresolved() && !udpChannel.isMultiDestination();
        if (!isUnrouted && !address.equals(target.address())) {
            super.resolutionChange(target.endpoint(), address);
        }
        return new Target(target.endpoint(), HostAddresses.movableHost(current), address);
    }

    private void follow(final ChannelUri uri, final InetSocketAddress address) {
        final String endpoint = uri.get(CommonContext.ENDPOINT_PARAM_NAME);
        final String host = names == null ? null : HostAddresses.movableHost(endpoint);
        if (host != null) {
            targets.add(new Target(endpoint, host, address));
            routes = null;
        }
    }

    /** The host is null if an alias stands for a literal address. */
    private record Target(String endpoint, String host, InetSocketAddress address) {}
}
