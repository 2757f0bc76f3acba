package io.fencegate.cluster.config;

import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/**
 * The host and five UDP ports of a cluster member. Clients use the ingress port. The others carry traffic between
 * members.
 *
 * <p>Immutable.
 *
 * @param host a host name or address that all members and clients can resolve
 * @param ingressPort the port for client commands; not bound if the service uses IPC ingress
 * @param consensusPort the port for votes and heartbeats
 * @param logPort the port on which a follower receives the log
 * @param catchupPort the port for follower catch-up
 * @param archivePort the port for archive control and log replication
 * @param bindHost the local address on which the member binds its ports; no other member or client sees it
 */
public record MemberAddress(
        String host,
        int ingressPort,
        int consensusPort,
        int logPort,
        int catchupPort,
        int archivePort,
        String bindHost) {
    /** The number of ports that each member needs. */
    public static final int PORTS = 5;

    private static final int PORT_MAX = 65_535;

    /** Creates the address of a member that binds its ports on {@code host}. */
    public MemberAddress(
            final String host,
            final int ingressPort,
            final int consensusPort,
            final int logPort,
            final int catchupPort,
            final int archivePort) {
        this(host, ingressPort, consensusPort, logPort, catchupPort, archivePort, host);
    }

    /**
     * Validates the values.
     *
     * @throws IllegalArgumentException if the host is malformed, a port is outside 1 to 65535, or two ports are equal
     */
    public MemberAddress {
        if (host == null || host.isEmpty() || !host.chars().allMatch(MemberAddress::isHostCharacter)) {
            throw new IllegalArgumentException("invalid host name or address: host=" + host);
        }
        final int[] ports = {ingressPort, consensusPort, logPort, catchupPort, archivePort};
        for (int i = 0; i < ports.length; i++) {
            if (ports[i] < 1 || ports[i] > PORT_MAX) {
                throw new IllegalArgumentException("port must be 1 to " + PORT_MAX + ": port=" + ports[i]);
            }
            for (int j = 0; j < i; j++) {
                if (ports[i] == ports[j]) {
                    throw new IllegalArgumentException("a member's ports must all differ: port=" + ports[i]);
                }
            }
        }
    }

    /** Returns an address on five consecutive ports, the first of which is for ingress. */
    public static MemberAddress of(final String host, final int firstPort) {
        return new MemberAddress(host, firstPort, firstPort + 1, firstPort + 2, firstPort + 3, firstPort + 4);
    }

    /** Returns the addresses of members on consecutive ports of one host. */
    public static List<MemberAddress> inARow(final String host, final int firstPort, final int members) {
        return IntStream.range(0, members)
                .mapToObj(member -> of(host, firstPort + member * PORTS))
                .toList();
    }

    /**
     * Formats the ingress endpoints for a client.
     *
     * @param members all members, ordered by member ID
     * @return a list of the form {@code 0=host:port,1=host:port}
     */
    public static String ingressEndpoints(final List<MemberAddress> members) {
        final StringJoiner endpoints = new StringJoiner(",");
        for (int i = 0; i < members.size(); i++) {
            endpoints.add(i + "=" + members.get(i).endpoint(members.get(i).ingressPort));
        }
        return endpoints.toString();
    }

    /** Returns each member's consensus endpoint as {@code host:port}, ordered by member ID. */
    public static List<String> consensusEndpoints(final List<MemberAddress> members) {
        return members.stream()
                .map(member -> member.endpoint(member.consensusPort))
                .toList();
    }

    /** Formats Aeron Cluster's {@code clusterMembers} setting. Clients may know the members by other hosts. */
    public static String clusterMembers(final List<MemberAddress> members, final List<MemberAddress> forClients) {
        final StringJoiner clusterMembers = new StringJoiner("|");
        for (int i = 0; i < members.size(); i++) {
            final MemberAddress member = members.get(i);
            clusterMembers.add(new StringJoiner(",")
                    .add(Integer.toString(i))
                    .add(forClients.get(i).endpoint(forClients.get(i).ingressPort))
                    .add(member.endpoint(member.consensusPort))
                    .add(member.endpoint(member.logPort))
                    .add(member.endpoint(member.catchupPort))
                    .add(member.endpoint(member.archivePort))
                    .toString());
        }
        return clusterMembers.toString();
    }

    /** Returns the same ports on another host. */
    MemberAddress at(final String other) {
        return new MemberAddress(other, ingressPort, consensusPort, logPort, catchupPort, archivePort);
    }

    /** Returns a copy that binds its ports on another local address, which may be the wildcard. */
    public MemberAddress boundTo(final String local) {
        return new MemberAddress(host, ingressPort, consensusPort, logPort, catchupPort, archivePort, local);
    }

    /** Returns {@code host:port} for a port of this host, with an IPv6 address in brackets. */
    public String endpoint(final int port) {
        final boolean isBareIpv6 = host.indexOf(':') >= 0 && !host.startsWith("[");
        return (isBareIpv6 ? "[" + host + "]" : host) + ":" + port;
    }

    private static boolean isHostCharacter(final int c) {
        return c > ' ' && c < 0x7F && ",|=?/".indexOf(c) < 0;
    }
}
