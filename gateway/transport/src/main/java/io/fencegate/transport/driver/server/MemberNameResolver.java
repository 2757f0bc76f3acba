package io.fencegate.transport.driver.server;

import io.aeron.driver.DefaultNameResolver;
import io.fencegate.transport.net.HostAddresses;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Lets a node's media driver resolve only the members' names, localhost and literal addresses, and never wait long for
 * a name server. Clients name their response endpoint before they are authenticated, and must use an address for it.
 * It also turns a member's aliases into its current endpoints.
 *
 * <p>Thread-safe.
 */
public final class MemberNameResolver extends DefaultNameResolver {
    private final Set<String> hosts;
    private final String ownHost;
    private final InetAddress bindAddress;
    private final HostAddresses addresses;
    private Supplier<Map<String, String>> routes = Map::of;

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

    /**
     * Adds aliases, before the driver is launched.
     *
     * @param current maps each alias to an endpoint, both as {@code host:port}; returns the same map until one changes
     * @return this resolver
     */
    public MemberNameResolver withRoutes(final Supplier<Map<String, String>> current) {
        routes = current;
        return this;
    }

    @Override
    public String lookup(final String name, final String uriParamName, final boolean isReLookup) {
        return routes.get().getOrDefault(name, name);
    }

    @Override
    public InetAddress resolve(final String name, final String uriParamName, final boolean isReResolution) {
        final boolean isAllowed = hosts.contains(name)
                || HostAddresses.isFixed(name)
                || routes.get().values().stream().anyMatch(endpoint -> endpoint.startsWith(name + ":"));
        final InetAddress address = isAllowed ? addresses.resolve(name) : null;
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

    /** Returns the addresses of some hosts, without this member's own. It may wait for a first lookup. */
    public Set<InetAddress> othersAmong(final Collection<String> members) {
        final InetAddress own = addresses.resolve(ownHost);
        return members.stream()
                .map(addresses::resolve)
                .filter(address -> address != null && !address.equals(own) && !address.equals(bindAddress))
                .collect(Collectors.toUnmodifiableSet());
    }

    Map<String, String> routes() {
        return routes.get();
    }

    /** Returns the latest address of an endpoint, which is unresolved if there is none. */
    InetSocketAddress addressOf(final String endpoint) {
        final int colon = endpoint.lastIndexOf(':');
        final String host = endpoint.substring(0, colon);
        final int port = Integer.parseInt(endpoint.substring(colon + 1));
        final InetAddress address = addresses.resolve(host);
        return address == null ? InetSocketAddress.createUnresolved(host, port) : new InetSocketAddress(address, port);
    }

    HostAddresses addresses() {
        return addresses;
    }
}
