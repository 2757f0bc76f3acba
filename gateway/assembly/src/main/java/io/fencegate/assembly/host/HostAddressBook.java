package io.fencegate.assembly.host;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.Topology;
import io.fencegate.replica.MemberConfig;
import java.util.List;

/** The current addresses of an epoch's sequencer nodes and gateway members, which running nodes follow. Thread-safe. */
final class HostAddressBook {
    private final int epoch;
    private volatile List<MemberAddress> nodes = List.of();
    private volatile List<MemberAddress> members = List.of();

    /** The addresses are fixed unless {@code cluster.members} gives them. */
    HostAddressBook(final int epoch, final Configuration configuration) {
        this.epoch = epoch;
        if (!configuration.get(Settings.CLUSTER_MEMBERS).isEmpty()) {
            update(configuration);
        }
    }

    void update(final Configuration configuration) {
        nodes = configuration.get(Settings.SEQUENCER_MEMBERS).stream()
                .map(HostAddressBook::node)
                .toList();
        members = configuration.get(Settings.GATEWAY_MEMBERS).stream()
                .map(HostAddressBook::member)
                .toList();
    }

    Topology ofSequencer() {
        return new Topology(epoch, () -> nodes);
    }

    Topology ofGateway() {
        return new Topology(epoch, () -> members);
    }

    /** Takes an entry of {@code gateway.members}. */
    static MemberAddress member(final String address) {
        final HostPort first = HostPort.parse("a member", address, 0);
        return MemberConfig.address(first.host(), first.port());
    }

    /** Takes an entry of {@code sequencer.members}. */
    static MemberAddress node(final String address) {
        final HostPort first = HostPort.parse("a node", address, 0);
        final int port = first.port();
        return new MemberAddress(first.host(), port, port + 1, port + 2, port + 3, port + 4);
    }
}
