package io.fencegate.client.connection.address;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.link.ServerList;
import io.fencegate.client.relay.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The newest host list among the status reports of one cluster, which is the first that has reported. Only the hosts of
 * {@code fencegate server} report a cluster. Not thread-safe.
 */
final class KnownHosts {
    /** The low bits of a version count the replacements, and the others the resizes. */
    private static final int REPLACEMENT_BITS = 20;

    private static final Pattern ANY_HOST = Pattern.compile("0\\.0\\.0\\.0|\\[::0?]");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[::1]");

    /** The proxy of each host that has reported; empty if it has none that others can reach. */
    private final Map<HostPort, String> proxies = new HashMap<>();

    private final String ownSequencer;
    private final List<HostPort> ownNodes;
    private final List<String> ownPartitions;

    /** Whether each configured gateway has turned out to be this cluster's. Any other is left alone. */
    private final boolean[] isFollowed;

    private String cluster;
    private long version = -1;
    private List<HostPort> nodes = List.of();
    private List<HostPort> nextNodes = List.of();
    private HostPort nextNodesSender;
    private ServerList servers = ServerList.CONFIGURED;

    /** Either setting may be null. Throws {@link IllegalArgumentException} if one has no form that a URL has. */
    KnownHosts(final String sequencer, final String gatewayChannel) {
        ownSequencer = sequencer;
        ownNodes = sequencer == null ? List.of() : GatewayDiscovery.nodesOf(sequencer);
        ownPartitions = gatewayChannel == null ? List.of() : GatewayPlace.partitions(gatewayChannel);
        isFollowed = new boolean[ownPartitions.size()];
    }

    /** Returns the status ports that the settings name. */
    List<HostPort> configured() {
        return ownNodes.isEmpty()
                ? ownPartitions.stream().flatMap(one -> membersOf(one).stream()).toList()
                : ownNodes;
    }

    /** Returns the status ports of the cluster's hosts, and of those that a resize in progress adds. */
    List<HostPort> listed() {
        return Stream.concat(nodes.stream(), nextNodes.stream()).distinct().toList();
    }

    boolean isResizing() {
        return !nextNodes.isEmpty();
    }

    boolean hasReported(final HostPort host) {
        return proxies.containsKey(host);
    }

    ServerList servers() {
        return servers;
    }

    /** Returns whether the client was configured for IPC, and now needs UDP. */
    boolean hasLeftIpc() {
        return servers.gateway() != null
                && ownPartitions.stream().anyMatch(KnownHosts::isIpc)
                && !servers.gateway().contains(CommonContext.IPC_CHANNEL);
    }

    /** Returns the hosts' proxies, as far as they have reported. */
    Topology topology() {
        if (cluster == null) {
            return Topology.UNKNOWN;
        }
        final List<String> addresses = listed().stream()
                .map(host -> proxies.getOrDefault(host, ""))
                .filter(address -> !address.isEmpty())
                .toList();
        return new Topology(cluster, version, addresses);
    }

    /**
     * Takes a report, and returns whether its sender has the newest list.
     *
     * @throws IllegalArgumentException if a field is malformed; the list is then unchanged
     */
    boolean onReport(final HostPort sender, final StatusReport report) {
        final String reported = report.process().get("cluster");
        if (reported != null && cluster != null && !reported.equals(cluster)) {
            return false;
        }
        proxies.put(sender, proxyOf(sender, report));
        if (reported == null) {
            return false;
        }

        final long reportedVersion = Long.parseLong(report.process().getOrDefault("hostsVersion", "0"));
        if (!Topology.isCluster(reported) || reportedVersion < Math.max(version, 0)) {
            return false;
        }
        if (reportedVersion > version) {
            adopt(reportedVersion, GatewayDiscovery.nodesOf(report.sequencer()), partitionsOf(report, sender));
            cluster = reported;
        }
        final String planned = report.process().getOrDefault("nextHosts", "");
        if (!planned.isEmpty() || sender.equals(nextNodesSender)) {
            nextNodes = planned.isEmpty() ? List.of() : GatewayDiscovery.nodesOf(planned);
            nextNodesSender = sender;
        }
        return true;
    }

    /** Returns all that {@link #onReport} reads from a report. */
    static List<String> addressesIn(final HostPort sender, final StatusReport report) {
        return Stream.concat(
                        Stream.of("cluster", "hostsVersion", "nextHosts").map(report.process()::get),
                        Stream.of(
                                report.sequencer(),
                                GatewayDiscovery.gatewaysOf(report, sender),
                                proxyOf(sender, report)))
                .toList();
    }

    private void adopt(final long newVersion, final List<HostPort> newNodes, final List<String> partitions) {
        final boolean isFirst = version < 0;
        final String endpoints = IntStream.range(0, newNodes.size())
                .mapToObj(node -> node + "=" + newNodes.get(node))
                .collect(Collectors.joining(","));
        final boolean keepsOwn = ownSequencer == null
                || endpoints.equals(ownSequencer)
                || newVersion == 0 && areAliases(ownNodes, newNodes);
        final String gateway = partitions.size() == ownPartitions.size()
                ? follow(partitions, isFirst, newVersion == 0)
                : servers.gateway();

        final int resizes =
                servers.resizes() + (isFirst || newVersion >> REPLACEMENT_BITS == version >> REPLACEMENT_BITS ? 0 : 1);
        servers = new ServerList(keepsOwn ? null : endpoints, gateway, null, resizes);
        version = newVersion;
        nodes = newNodes;
        nextNodes = List.of();
    }

    /** Until a cluster is changed, a client that has all its hosts under other names keeps those. */
    private static boolean areAliases(final List<HostPort> own, final List<HostPort> listed) {
        return own.size() >= listed.size() && !listed.containsAll(own);
    }

    /** Returns the channel of all partitions, or null if that is the configured one. */
    private String follow(final List<String> partitions, final boolean isFirst, final boolean isUnchanged) {
        final List<String> channels = new ArrayList<>(ownPartitions);
        for (int index = 0; index < channels.size(); index++) {
            final String own = ownPartitions.get(index);
            final List<HostPort> ownMembers = membersOf(own);
            final List<HostPort> members = membersOf(partitions.get(index));
            isFollowed[index] |= isIpc(own)
                    ? isFirst && members.size() == 1
                    : ownMembers.stream().anyMatch(member -> isAmong(member, members));
            final boolean keepsOwn =
                    isIpc(own) ? isFirst : ownMembers.equals(members) || isUnchanged && areAliases(ownMembers, members);
            if (isFollowed[index] && !keepsOwn) {
                channels.set(index, withParametersOf(own, partitions.get(index)));
            }
        }
        return channels.equals(ownPartitions) ? null : String.join(";", channels);
    }

    /** The name by which the client knows a sequencer node also counts as a member's. */
    private boolean isAmong(final HostPort own, final List<HostPort> members) {
        return members.contains(own)
                || ownNodes.stream().anyMatch(node -> node.host().equals(own.host()))
                        && members.stream().anyMatch(member -> member.port() == own.port());
    }

    private static String withParametersOf(final String own, final String partition) {
        if (isIpc(own)) {
            return partition;
        }
        final String others = Arrays.stream(channelsOf(own).get(0).split("[?|]"))
                .skip(1)
                .filter(parameter -> !parameter.matches("(endpoint|control)=.*"))
                .map(parameter -> "|" + parameter)
                .collect(Collectors.joining());
        return channelsOf(partition).stream().map(member -> member + others).collect(Collectors.joining(","));
    }

    private static List<String> partitionsOf(final StatusReport report, final HostPort sender) {
        final String gateways = GatewayDiscovery.gatewaysOf(report, sender);
        return gateways.isEmpty() || List.of(gateways.split(";")).contains("ipc")
                ? List.of()
                : GatewayPlace.partitions(GatewayAddress.toChannel(gateways));
    }

    private static List<String> channelsOf(final String partition) {
        return Arrays.stream(partition.split(",(?=\\s*aeron:)"))
                .map(String::strip)
                .toList();
    }

    private static List<HostPort> membersOf(final String partition) {
        return channelsOf(partition).stream()
                .filter(channel -> !isIpc(channel))
                .map(channel -> ChannelUri.parse(channel).get(CommonContext.ENDPOINT_PARAM_NAME))
                .map(endpoint -> HostPort.parse("a gateway", endpoint, 1))
                .toList();
    }

    private static boolean isIpc(final String channel) {
        return channel.startsWith(CommonContext.IPC_CHANNEL);
    }

    private static String proxyOf(final HostPort sender, final StatusReport report) {
        return report.servers().stream()
                .filter(server -> "proxy".equals(server.get("role")))
                .map(server -> server.get("listen"))
                .filter(Objects::nonNull)
                .map(listen -> HostPort.parse("a proxy", listen, 0))
                .filter(listen -> listen.port() > 0 && (!isLoopback(listen) || isLoopback(sender)))
                .map(listen -> ANY_HOST.matcher(listen.host()).matches()
                        ? sender.host() + ":" + listen.port()
                        : listen.toString())
                .findFirst()
                .orElse("");
    }

    private static boolean isLoopback(final HostPort address) {
        return LOOPBACK.matcher(address.host()).matches();
    }
}
