package io.fencegate.cluster.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.PortManager;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.media.WildcardPortManager;
import io.fencegate.cluster.config.PortPlaceholder;
import java.net.BindException;
import java.net.InetSocketAddress;

/**
 * Lets a media driver bind the ports that this process has reserved, and is otherwise Aeron's default port manager.
 *
 * <p>Called by the driver whenever it opens or closes a socket.
 */
public final class ReservedPortBinder implements PortManager {
    private final PortManager wildcards;

    private ReservedPortBinder(final String wildcardRange, final boolean isSender) {
        wildcards = new WildcardPortManager(WildcardPortManager.parsePortRange(wildcardRange), isSender);
    }

    /** Installs it in the context of a driver that is not launched yet, and returns the context. */
    public static MediaDriver.Context install(final MediaDriver.Context context) {
        return context.senderPortManager(new ReservedPortBinder(context.senderWildcardPortRange(), true))
                .receiverPortManager(new ReservedPortBinder(context.receiverWildcardPortRange(), false));
    }

    @Override
    public InetSocketAddress getManagedPort(final UdpChannel channel, final InetSocketAddress address)
            throws BindException {
        final InetSocketAddress chosen = wildcards.getManagedPort(channel, address);
        PortPlaceholder.beforeBind(PortPlaceholder.Protocol.UDP, chosen.getPort());
        return chosen;
    }

    @Override
    public void freeManagedPort(final InetSocketAddress address) {
        wildcards.freeManagedPort(address);
        PortPlaceholder.afterClose(PortPlaceholder.Protocol.UDP, address.getPort());
    }
}
