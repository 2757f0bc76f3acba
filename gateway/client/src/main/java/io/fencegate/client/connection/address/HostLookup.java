package io.fencegate.client.connection.address;

import io.fencegate.client.ClientConfig;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Name and route look-ups for the hosts in endpoint lists and channels. They may block on the name service. */
public final class HostLookup {
    private static final Pattern HOST = Pattern.compile("(?:^|[=,])(\\[[^]]+]|[^=,|:?\\[\\]]+):\\d{1,5}(?=[,;|]|$)");
    private static final int ANY_PORT = 9;

    private HostLookup() {}

    /** Returns a channel on the local address that routes to the sequencer, or the loopback default. */
    public static String replyChannel(final String sequencerEndpoints) {
        for (final String host : hosts(sequencerEndpoints)) {
            // Connecting a datagram socket selects a route and sends nothing.
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(new InetSocketAddress(InetAddress.getByName(host), ANY_PORT));
                final InetAddress local = socket.getLocalAddress();
                if (local instanceof Inet6Address) {
                    return "aeron:udp?endpoint=[" + local.getHostAddress() + "]:0";
                }
                if (!local.isLoopbackAddress()) {
                    return "aeron:udp?endpoint=" + local.getHostAddress() + ":0";
                }
            } catch (final IOException ignored) {
                // Another node may have a route; if none has, connecting reports it.
            }
        }
        return ClientConfig.EGRESS_CHANNEL_DEFAULT;
    }

    /** Returns the hosts that do not resolve, sorted. A misspelt name otherwise looks like a silent server. */
    public static Set<String> unknownHosts(final String... addresses) {
        final Set<String> unknown = new TreeSet<>();
        for (final String host : hosts(String.join(",", addresses))) {
            try {
                InetAddress.getByName(host);
            } catch (final UnknownHostException unresolved) {
                unknown.add(host);
            }
        }
        return unknown;
    }

    /** Returns whether any member of a replicated gateway resolves. The others then count as members that are down. */
    public static boolean isAnyMemberKnown(final String gatewayChannel) {
        return gatewayChannel.matches("(?s).*[,;]\\s*aeron:.*") && isAnyKnown(gatewayChannel);
    }

    public static boolean isAnyKnown(final String addresses) {
        return !unknownHosts(addresses).containsAll(hosts(addresses));
    }

    private static List<String> hosts(final String addresses) {
        return HOST.matcher(addresses).results().map(match -> match.group(1)).toList();
    }
}
