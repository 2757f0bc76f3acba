package io.fencegate.assembly.role;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.secret.Listening;
import io.fencegate.client.sequencer.ReplyRoute;
import io.fencegate.transport.net.HostAddresses;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Finds the local address on which a server binds its ports: {@code bind.address}, or else its advertised host. A host
 * name is resolved once, so that a running server does not depend on the name server for its own sockets.
 *
 * <p>Runs on the main thread.
 */
public final class OwnAddress {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** A name server may cache the address of the container that this one replaces, commonly for 30 s. */
    private static final long STALE_MAX_NS = TimeUnit.SECONDS.toNanos(60);

    private OwnAddress() {}

    /**
     * Waits until a node's own name resolves.
     *
     * @param members the setting that lists the nodes
     * @param index the node's; the caller reports one that is out of range
     * @return the configuration, with the address in {@code bind.address} if it was looked up
     * @throws Components.StoppedException if shutdown is requested meanwhile
     */
    public static Configuration awaitOfNode(
            final Configuration configuration,
            final Setting<List<String>> members,
            final int index,
            final Components components) {
        final List<String> endpoints = configuration.get(members);
        if (index < 0 || index >= endpoints.size()) {
            return configuration;
        }
        final String host = bindHost(configuration, hostOf(endpoints.get(index)));
        return HostAddresses.isFixed(host)
                ? configuration
                : configuration.with(Map.of(Settings.BIND_ADDRESS, await(host, components)), "lookup of " + host);
    }

    /**
     * Waits until the names in a single gateway's UDP endpoints resolve, and checks that it may listen there.
     *
     * @return the configuration, with the endpoints to bind in place of the advertised ones
     * @throws Components.StoppedException if shutdown is requested meanwhile
     */
    static Configuration awaitOfGateway(final Configuration configuration, final Components components) {
        final Map<Setting<?>, String> local = new HashMap<>();
        for (final Setting<?> setting : List.of(Settings.GATEWAY_UDP_REQUESTS, Settings.GATEWAY_UDP_RESPONSES)) {
            final String endpoint = configuration.text(setting);
            if (!endpoint.isEmpty()) {
                final String host = bindHost(configuration, hostOf(endpoint));
                final String address = HostAddresses.isFixed(host) ? host : await(host, components);
                Listening.checkGateway(configuration, address);
                final boolean isBareIpv6 = address.contains(":") && !address.startsWith("[");
                local.put(
                        setting,
                        (isBareIpv6 ? "[" + address + "]" : address) + endpoint.substring(endpoint.lastIndexOf(':')));
            }
        }
        return configuration.with(local, "the address to bind");
    }

    /** Returns the host on which a server with this advertised host binds its ports. */
    static String bindHost(final Configuration configuration, final String advertised) {
        return configuration.get(Settings.BIND_ADDRESS).orElse(advertised);
    }

    /** Reports a warning if {@code bind.address} is set, for servers that it does not apply to. */
    static void warnIfIgnored(
            final Configuration configuration, final String servers, final AssemblyListener listener) {
        if (configuration.get(Settings.BIND_ADDRESS).isPresent()) {
            listener.onBackgroundEvent(Event.warning(
                    "ignoring bind.address for " + servers + ", which all run in this process; it applies to a single"
                            + " gateway, and to a node or member started with --node"));
        }
    }

    private static String hostOf(final String endpoint) {
        return endpoint.substring(0, endpoint.lastIndexOf(':'));
    }

    /** Waits without limit for a name that does not resolve. Binding reports an address that stays another host's. */
    private static String await(final String host, final Components components) {
        long staleSinceNs = System.nanoTime();
        String reported = "";
        while (true) {
            String problem;
            try {
                final InetAddress[] addresses = InetAddress.getAllByName(host);
                for (final InetAddress address : addresses) {
                    if (isLocal(address) || System.nanoTime() - staleSinceNs > STALE_MAX_NS) {
                        return ReplyRoute.format(address);
                    }
                }
                problem = "resolves to " + addresses[0].getHostAddress()
                        + ", which is not on this host; check --node, or set bind.address behind NAT";
            } catch (final UnknownHostException unknown) {
                staleSinceNs = System.nanoTime();
                problem = "does not resolve";
            }
            if (!problem.equals(reported)) {
                components
                        .listener()
                        .onBackgroundEvent(
                                Event.warning("waiting for this server's own name: host={} {}", host, problem));
                reported = problem;
            }
            components.pause(POLL_INTERVAL);
        }
    }

    /** Returns whether this host can bind an address. */
    public static boolean isLocal(final InetAddress address) {
        try {
            new DatagramSocket(new InetSocketAddress(address, 0)).close();
            return true;
        } catch (final IOException foreign) {
            return false;
        }
    }
}
