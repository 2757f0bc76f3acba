package io.fencegate.app.server;

import io.fencegate.app.cli.NodeChoice;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.role.OwnAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import picocli.CommandLine.Option;

/** The option {@code --node} of {@code fencegate server}, which finds this host among the members by default. */
public final class OwnHost {
    @Option(
            names = "--node",
            paramLabel = "I",
            converter = NodeChoice.Converter.class,
            description = "This host's place in --members, counting from 0. Default: the member whose address or name"
                    + " is this host's.")
    private NodeChoice node;

    /**
     * Returns this host's index.
     *
     * @throws ConfigurationException if the settings describe no cluster, or one that others could not reach here
     */
    public int index(final Configuration configuration, final Terminal terminal) {
        final List<String> members = configuration.get(Settings.SEQUENCER_MEMBERS);
        if (members.isEmpty() || configuration.get(Settings.GATEWAY_MEMBERS).size() != members.size()) {
            throw new ConfigurationException(
                    "pass --members with the cluster's 1, 3 or 5 hosts, or set sequencer.members"
                            + " and gateway.members to lists of the same hosts");
        }
        final int index =
                (node == null ? find(members) : node).index(configuration, Settings.SEQUENCER_MEMBERS, terminal);
        if (index < 0 || index >= members.size()) {
            throw new ConfigurationException("no such member: --node " + index + " members=" + members.size()
                    + "; hosts are numbered from 0 in the order of --members");
        }
        final boolean isHidden = configuration.get(Settings.BIND_ADDRESS).isEmpty()
                && has(members.get(index), InetAddress::isLoopbackAddress)
                && members.stream().anyMatch(member -> has(member, address -> !address.isLoopbackAddress()));
        if (isHidden) {
            throw new ConfigurationException("this host's name resolves to a loopback address, where the other hosts"
                    + " cannot reach it: member=" + members.get(index) + "; correct /etc/hosts, or list addresses");
        }
        return index;
    }

    /** Returns the member that a command for a gateway is about, which is 0 by default, or empty for a single gateway. */
    public OptionalInt member(final Configuration configuration, final Terminal terminal) {
        if (node == null) {
            return Settings.isReplicated(configuration) ? OptionalInt.of(0) : OptionalInt.empty();
        }
        final int listed = configuration.get(Settings.GATEWAY_MEMBERS).size();
        final int count = listed > 0 ? listed : GatewayDirectory.MEMBERS_MAX;
        final int index = node.index(configuration, Settings.GATEWAY_MEMBERS, terminal);
        if (index < 0 || index >= count) {
            throw new ConfigurationException("no such member: --node " + index + "; expected 0 to " + (count - 1));
        }
        return OptionalInt.of(index);
    }

    private static NodeChoice find(final List<String> members) {
        final int[] local = IntStream.range(0, members.size())
                .filter(index -> has(members.get(index), OwnAddress::isLocal))
                .toArray();
        if (local.length > 1) {
            throw new ConfigurationException("several members have an address of this host: members="
                    + String.join(",", members) + "; pass --node");
        }
        return new NodeChoice.Converter().convert(local.length == 1 ? Integer.toString(local[0]) : "hostname");
    }

    private static boolean has(final String member, final Predicate<InetAddress> kind) {
        try {
            return Arrays.stream(InetAddress.getAllByName(member.substring(0, member.lastIndexOf(':'))))
                    .anyMatch(kind);
        } catch (final UnknownHostException notYet) {
            return false;
        }
    }
}
