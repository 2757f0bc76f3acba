package io.fencegate.client.relay;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The proxies of a connection string, and how to secure a connection to them.
 *
 * @param proxies unresolved, in order of preference; an IPv6 host has its brackets
 * @param authorities the PEM file of the authorities to trust, or null for the JVM's
 * @param certificate the PEM file of the client's certificate chain, or null
 * @param key the PEM file of its private key, or null if that is in {@code certificate}
 */
public record ProxyAddresses(
        List<InetSocketAddress> proxies, boolean hasTls, Path authorities, Path certificate, Path key) {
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
