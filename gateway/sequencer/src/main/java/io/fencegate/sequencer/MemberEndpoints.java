package io.fencegate.sequencer;

import io.fencegate.cluster.config.MemberAddress;
import java.util.List;

/**
 * The host and five UDP ports of a sequencer member. Clients use the ingress port. The others carry traffic between
 * members and belong on a private network.
 *
 * <p>Immutable.
 *
 * @param host a host name or address that all members and clients can resolve
 * @param ingressPort the port for client commands
 * @param consensusPort the port for votes and heartbeats
 * @param logPort the port on which a follower receives the log
 * @param catchupPort the port for follower catch-up
 * @param archivePort the port for archive control and log replication
 */
public record MemberEndpoints(
        String host, int ingressPort, int consensusPort, int logPort, int catchupPort, int archivePort) {
    /** The number of ports that each member needs. */
    public static final int PORTS = 5;

    /**
     * Creates the endpoints without resolving the host.
     *
     * @param host a host name or address that all members and clients can resolve
     * @param ingressPort the port for client commands
     * @param consensusPort the port for votes and heartbeats
     * @param logPort the port on which a follower receives the log
     * @param catchupPort the port for follower catch-up
     * @param archivePort the port for archive control and log replication
     * @throws IllegalArgumentException if the host is malformed, a port is outside 1 to 65535, or two ports are equal
     */
    public MemberEndpoints {
        // The internal type validates the values.
        new MemberAddress(host, ingressPort, consensusPort, logPort, catchupPort, archivePort);
    }

    /**
     * Creates endpoints on five consecutive ports.
     *
     * @param host a host name or address that all members and clients can resolve
     * @param portBase the first port, used for ingress
     * @return the endpoints
     * @throws IllegalArgumentException if the host is malformed or a port is outside 1 to 65535
     */
    public static MemberEndpoints of(final String host, final int portBase) {
        return new MemberEndpoints(host, portBase, portBase + 1, portBase + 2, portBase + 3, portBase + 4);
    }

    /**
     * Formats the ingress endpoints for a client.
     *
     * @param members all members, ordered by member ID
     * @return a list of the form {@code 0=host:port,1=host:port}
     */
    public static String ingressEndpoints(final List<MemberEndpoints> members) {
        return MemberAddress.ingressEndpoints(addresses(members));
    }

    static List<MemberAddress> addresses(final List<MemberEndpoints> members) {
        return members.stream()
                .map(member -> new MemberAddress(
                        member.host,
                        member.ingressPort,
                        member.consensusPort,
                        member.logPort,
                        member.catchupPort,
                        member.archivePort))
                .toList();
    }
}
