package io.fencegate.assembly.host;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.Topology;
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
        nodes = MemberAddresses.SEQUENCER.listed(configuration);
        members = MemberAddresses.GATEWAY.listed(configuration);
    }

    Servers.Epoch epoch(final boolean isFounding) {
        return new Servers.Epoch(new Topology(epoch, () -> nodes), new Topology(epoch, () -> members), isFounding);
    }
}
