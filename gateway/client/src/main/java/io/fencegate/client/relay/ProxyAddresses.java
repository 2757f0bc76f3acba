package io.fencegate.client.relay;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The proxies of a connection string, and how to secure a connection to them.
 *
 * @param proxies unresolved; an IPv6 host has its brackets
 * @param authorities the PEM file of the authorities to trust, or null for the JVM's
 * @param certificate the PEM file of the client's certificate chain, or null
 * @param key the PEM file of its private key, or null if that is in {@code certificate}
 * @param isOrdered whether the proxies are in order of preference, instead of sharing the clients
 */
public record ProxyAddresses(
        List<InetSocketAddress> proxies,
        boolean hasTls,
        Path authorities,
        Path certificate,
        Path key,
        boolean isOrdered) {
    /** Creates addresses that are in order of preference. */
    public ProxyAddresses(
            final List<InetSocketAddress> proxies,
            final boolean hasTls,
            final Path authorities,
            final Path certificate,
            final Path key) {
        this(proxies, hasTls, authorities, certificate, key, true);
    }

    /**
     * Checks the TLS files, which each later connection reads again.
     *
     * @throws IllegalArgumentException if one is unusable
     */
    public void checkFiles() {
        if (hasTls) {
            TlsContexts.of(this);
        }
    }

    /** Returns one client's order. A rotation would send all clients of a dead proxy to the same successor. */
    ProxyAddresses inSearchOrder() {
        final List<InetSocketAddress> order = new ArrayList<>(proxies);
        if (!isOrdered) {
            Collections.shuffle(order);
        }
        return with(order);
    }

    ProxyAddresses with(final List<InetSocketAddress> others) {
        return new ProxyAddresses(others, hasTls, authorities, certificate, key);
    }

    ProxyAddresses onlyFirst() {
        return with(proxies.subList(0, 1));
    }

    /** Returns the address of one proxy, as {@code host:port}. */
    String name(final int index) {
        return nameOf(proxies.get(index));
    }

    private static String nameOf(final InetSocketAddress proxy) {
        return proxy.getHostString() + ":" + proxy.getPort();
    }

    @Override
    public String toString() {
        return proxies.stream()
                .map(ProxyAddresses::nameOf)
                .collect(Collectors.joining(",", hasTls ? "fencegate+tls://" : "fencegate+tcp://", ""));
    }
}
