package io.fencegate.transport.driver.server;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.PortManager;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.media.WildcardPortManager;
import io.fencegate.transport.net.PortPlaceholder;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;

/**
 * Lets a media driver bind the ports that this process has reserved, and a node's driver bind another address than
 * its channels name. It is otherwise Aeron's default port manager.
 *
 * <p>It relies on the channel endpoints calling their {@code PortManager} before a bind and after a close. No upstream
 * issue is known.
 *
 * <p>Called by the driver whenever it opens or closes a socket.
 */
public final class ReservedPortBinder implements PortManager {
    private final PortManager wildcards;
    private final boolean isSender;

    /** Null to bind the address that each channel names. */
    private final InetAddress local;

    private ReservedPortBinder(final String wildcardRange, final boolean isSender, final InetAddress local) {
        this.isSender = isSender;
        this.local = local;
        wildcards = new WildcardPortManager(WildcardPortManager.parsePortRange(wildcardRange), isSender);
    }

    /** Installs it in the context of a driver that is not launched yet, and returns the context. */
    public static MediaDriver.Context install(final MediaDriver.Context context) {
        return install(context, null);
    }

    /** Like {@link #install(MediaDriver.Context)}, and binds the sockets of a node's own address on {@code local}. */
    public static MediaDriver.Context install(final MediaDriver.Context context, final InetAddress local) {
        return context.senderPortManager(new ReservedPortBinder(context.senderWildcardPortRange(), true, local))
                .receiverPortManager(new ReservedPortBinder(context.receiverWildcardPortRange(), false, local));
    }

    @Override
    public InetSocketAddress getManagedPort(final UdpChannel channel, final InetSocketAddress address)
            throws BindException {
        final InetSocketAddress chosen = wildcards.getManagedPort(channel, address);
        PortPlaceholder.beforeBind(PortPlaceholder.Protocol.UDP, chosen.getPort());
        final boolean isOwn = isSender ? channel.hasExplicitControl() : address.getPort() != 0;
        return local != null && isOwn ? new InetSocketAddress(localFor(channel), chosen.getPort()) : chosen;
    }

    /** The socket has its channel's protocol family, and an IPv4 socket refuses the IPv6 wildcard. */
    private InetAddress localFor(final UdpChannel channel) {
        return local.isAnyLocalAddress() && channel.protocolFamily() == StandardProtocolFamily.INET
                ? new InetSocketAddress("0.0.0.0", 0).getAddress()
                : local;
    }

    @Override
    public void freeManagedPort(final InetSocketAddress address) {
        wildcards.freeManagedPort(address);
        PortPlaceholder.afterClose(PortPlaceholder.Protocol.UDP, address.getPort());
    }
}
