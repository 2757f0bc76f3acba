package io.fencegate.client.connection.address;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.sequencer.ReplyRoute;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Name and route look-ups for the hosts in endpoint lists and channels. They may block on the name service. */
public final class HostLookup {
    private static final Pattern HOST = Pattern.compile("(?:^|[=,])(\\[[^]]+]|[^=,|:?\\[\\]]+):\\d{1,5}(?=[,;|]|$)");

    private HostLookup() {}

    /**
     * Returns a channel on the local address that routes to the sequencer, or the loopback default. While there is no
     * route, it returns a channel that looks for one at each connection attempt.
     */
    public static String replyChannel(final String sequencerEndpoints) {
        final Optional<InetAddress> local = ReplyRoute.find(sequencerEndpoints);
        return local.filter(ReplyRoute::isIpv4Loopback).isPresent()
                ? ClientConfig.EGRESS_CHANNEL_DEFAULT
                : "aeron:udp?endpoint=" + local.map(ReplyRoute::format).orElse(ReplyRoute.ANY_HOST) + ":0";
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
