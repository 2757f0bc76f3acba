package io.fencegate.client.relay;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The proxies of a URL, and those that its cluster has reported. Behind a load balancer or NAT, a reported address may
 * be silent or lack a certificate. So it is only a spare, which no search waits for, until it has worked once.
 * Not thread-safe.
 */
final class KnownProxies {
    private final Set<InetSocketAddress> listed = new LinkedHashSet<>();
    private final Set<InetSocketAddress> proven = new LinkedHashSet<>();

    /** The URL's proxies that the cluster has listed at some time. If it no longer does, they become spares. */
    private final Set<InetSocketAddress> onceListed = new HashSet<>();

    private final ProxyAddresses url;
    private Topology topology = Topology.UNKNOWN;
    private ProxyAddresses order;

    KnownProxies(final ProxyAddresses addresses) {
        url = addresses.inSearchOrder();
        order = url;
    }

    /** Returns the proxies that a search tries in turn. It is the same object until they change. */
    ProxyAddresses order() {
        return order;
    }

    boolean hasCluster() {
        return topology != Topology.UNKNOWN;
    }

    /** Returns the other proxies, in a new order; there may be none. */
    ProxyAddresses spares() {
        final List<InetSocketAddress> spares = new ArrayList<>(listed);
        Collections.shuffle(spares);
        url.proxies().stream().filter(proxy -> !listed.contains(proxy)).forEach(spares::add);
        spares.removeAll(order.proxies());
        return url.with(spares);
    }

    /** Ignores the list of another cluster, and an older one. Proxies with one version may each know only a part. */
    void onTopology(final Topology reported) {
        if (hasCluster()
                && (!reported.cluster().equals(topology.cluster()) || reported.version() < topology.version())) {
            return;
        }
        if (reported.version() > topology.version() || listed.size() > Topology.PROXIES_MAX) {
            listed.clear();
        }
        topology = reported;
        for (final String proxy : reported.proxies()) {
            final String host = proxy.substring(0, proxy.lastIndexOf(':'));
            listed.add(InetSocketAddress.createUnresolved(host, Topology.portOf(proxy)));
        }
        url.proxies().stream().filter(listed::contains).forEach(onceListed::add);
        proven.retainAll(listed);
        updateOrder();
    }

    void onConnected(final InetSocketAddress proxy) {
        if (listed.contains(proxy) && !url.proxies().contains(proxy) && proven.add(proxy)) {
            updateOrder();
        }
    }

    private void updateOrder() {
        final List<InetSocketAddress> proxies = Stream.concat(
                        url.proxies().stream().filter(proxy -> listed.contains(proxy) || !onceListed.contains(proxy)),
                        proven.stream())
                .toList();
        if (!proxies.equals(order.proxies())) {
            order = proxies.isEmpty() ? url : url.with(proxies);
        }
    }
}
