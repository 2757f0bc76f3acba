package io.fencegate.verification.harness.deployment;

import io.fencegate.assembly.config.Settings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Where the members of a cluster, or a single server, listen.
 *
 * @param hosts each member's host
 * @param port the first port of member 0
 * @param portsPerMember the distance to the next member's first port, which is 0 if each has a host of its own
 */
public record Addresses(List<String> hosts, int port, int portsPerMember) {
    private static final int PORTS_PER_LOCAL_MEMBER = 10;

    /** Returns addresses on the loopback interface. */
    public static Addresses local(final int size, final int port) {
        return new Addresses(Collections.nCopies(size, "127.0.0.1"), port, PORTS_PER_LOCAL_MEMBER);
    }

    /** Returns the number of members. */
    public int size() {
        return hosts.size();
    }

    /** Returns the endpoint at an offset from a member's first port. */
    public String endpoint(final int member, final int offset) {
        return hosts.get(member) + ":" + (port + member * portsPerMember + offset);
    }

    /** Returns the value of {@code sequencer.members} or {@code gateway.members}, which a connection string has too. */
    public String members() {
        return join(member -> endpoint(member, 0));
    }

    /** Returns the value of {@code client.sequencer.endpoints}. */
    public String sequencerEndpoints() {
        return join(member -> member + "=" + endpoint(member, 0));
    }

    /** Returns the value of {@code client.gateway.channel}. */
    public String gatewayChannels() {
        return join(member -> "aeron:udp?endpoint=" + endpoint(member, 0) + "|control=" + endpoint(member, 1));
    }

    /** Returns the settings with which a single gateway listens here. */
    public Map<String, String> singleGatewaySettings() {
        return Map.of(
                Settings.GATEWAY_UDP_REQUESTS.name(),
                endpoint(0, 0),
                Settings.GATEWAY_UDP_RESPONSES.name(),
                endpoint(0, 1));
    }

    private String join(final IntFunction<String> part) {
        return IntStream.range(0, size()).mapToObj(part).collect(Collectors.joining(","));
    }
}
