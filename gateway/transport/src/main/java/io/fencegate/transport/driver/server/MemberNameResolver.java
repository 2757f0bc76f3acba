package io.fencegate.transport.driver.server;

import io.aeron.driver.DefaultNameResolver;
import io.fencegate.transport.net.HostAddresses;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Set;

/**
 * Lets a node's media driver resolve only the members' names, localhost and literal addresses, and never wait long for
 * a name server. Clients name their response endpoint before they are authenticated, and must use an address for it.
 *
 * <p>Thread-safe.
 */
public final class MemberNameResolver extends DefaultNameResolver {
    private final Set<String> hosts;
    private final String ownHost;
    private final InetAddress bindAddress;
    private final HostAddresses addresses;

    /**
     * Creates a resolver.
     *
     * @param hosts the members' host names or addresses
     * @param ownHost this member's, which stands for {@code bindAddress} until it resolves
     * @param addresses looks up the names; closed with the driver
     */
    public MemberNameResolver(
            final Collection<String> hosts,
            final String ownHost,
            final InetAddress bindAddress,
            final HostAddresses addresses) {
        this.hosts = Set.copyOf(hosts);
        this.ownHost = ownHost;
        this.bindAddress = bindAddress;
        this.addresses = addresses;
    }

    @Override
    public InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution) {
        final InetAddress address =
                hosts.contains(name) || HostAddresses.isFixed(name) ? addresses.resolve(name) : null;
        return address == null && name.equals(ownHost) ? bindAddress : address;
    }

    /** Starts the lookups now, so that the consensus module never waits for a first one. */
    @Override
    public void onStart() {
        hosts.forEach(addresses::resolve);
    }

    @Override
    public void onClose() {
        addresses.close();
    }

    HostAddresses addresses() {
        return addresses;
    }
}
