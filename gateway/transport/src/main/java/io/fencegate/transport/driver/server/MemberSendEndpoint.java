package io.fencegate.transport.driver.server;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.SendChannelEndpointSupplier;
import io.aeron.driver.media.UdpChannel;
import io.fencegate.transport.net.HostAddresses;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A send endpoint that follows a member's name to a new address. Aeron resolves a name again only after five seconds of
 * silence, and so never does if another member has taken over the old address and responds.
 *
 * <p>It extends {@code SendChannelEndpoint.checkForReResolution}. No upstream issue is known.
 *
 * <p>Runs on the driver's sender thread.
 */
public class MemberSendEndpoint extends BoundSendEndpoint {
    private static final SendChannelEndpointSupplier SUPPLIER = MemberSendEndpoint::new;

    private final List<Target> targets = new ArrayList<>();

    /** Null if the driver is not a cluster node's. */
    private final HostAddresses addresses;

    MemberSendEndpoint(final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context context) {
        super(channel, status, context);
        addresses = context.nameResolver() instanceof MemberNameResolver names ? names.addresses() : null;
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
            if (addresses.hasMoved(target.host(), target.address())) {
                conductor.reResolveEndpoint(target.endpoint(), this, target.address());
            }
        }
    }

    @Override
    public void resolutionChange(final String endpoint, final InetSocketAddress address) {
        super.resolutionChange(endpoint, address);
        targets.replaceAll(
                target -> target.endpoint().equals(endpoint) ? new Target(endpoint, target.host(), address) : target);
    }

    private void follow(final ChannelUri uri, final InetSocketAddress address) {
        final String endpoint = uri.get(CommonContext.ENDPOINT_PARAM_NAME);
        final String host = addresses == null ? null : HostAddresses.movableHost(endpoint);
        if (host != null) {
            targets.add(new Target(endpoint, host, address));
        }
    }

    private record Target(String endpoint, String host, InetSocketAddress address) {}
}
