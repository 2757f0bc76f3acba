package io.fencegate.assembly.plan;

import io.fencegate.assembly.config.ClusterSize;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.journal.Floor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a host is asked to run. Immutable.
 *
 * @param configuration the settings, which list the members
 * @param directory the data directory
 * @param node this host's index in {@code sequencer.members} and {@code gateway.members}; empty to run all nodes of
 *     the sequencer, or a gateway that has no other process
 * @param floor the operator's token floor, or {@link Floor#NOT_GIVEN}
 * @param replaces whether a gateway that would be refused starts with a new floor instead
 * @param checkWait how long to wait for the sequencer's registry before going on without it; empty for the default
 */
public record Plan(
        Preset preset,
        Configuration configuration,
        Path directory,
        OptionalInt node,
        Floor floor,
        boolean replaces,
        Optional<Duration> checkWait) {

    /** Returns the plan of a command without options. */
    public static Plan of(final Preset preset, final Configuration configuration, final Path directory) {
        return new Plan(
                preset, configuration, directory, OptionalInt.empty(), Floor.NOT_GIVEN, false, Optional.empty());
    }

    public Plan withConfiguration(final Configuration other) {
        return new Plan(preset, other, directory, node, floor, replaces, checkWait);
    }

    public Plan withDirectory(final Path other) {
        return new Plan(preset, configuration, other, node, floor, replaces, checkWait);
    }

    public Plan withNode(final int index) {
        return new Plan(preset, configuration, directory, OptionalInt.of(index), floor, replaces, checkWait);
    }

    public Plan withFloor(final Floor other, final boolean isReplacing) {
        return new Plan(preset, configuration, directory, node, other, isReplacing, checkWait);
    }

    public Plan withCheckWait(final Optional<Duration> other) {
        return new Plan(preset, configuration, directory, node, floor, replaces, other);
    }

    /** Returns whether the host runs a role. External tokens need no sequencer, and a proxy needs an address. */
    public boolean runs(final Role role) {
        return preset.has(role)
                && switch (role) {
                    case DRIVER, GATEWAY -> true;
                    case SEQUENCER ->
                        !preset.isWholeDeployment()
                                || !configuration.get(Settings.TOKENS_ISSUER).isExternal();
                    case PROXY -> configuration.get(Settings.PROXY_LISTEN).isPresent();
                };
    }

    /** Returns the size of the sequencer's cluster. */
    public int sequencerNodes() {
        final int listed = configuration.get(Settings.SEQUENCER_MEMBERS).size();
        return listed > 0 ? listed : configuration.get(Settings.SEQUENCER_NODES).count();
    }

    /** Returns the size of a replicated gateway's cluster. */
    public int gatewayMembers() {
        final int listed = configuration.get(Settings.GATEWAY_MEMBERS).size();
        return listed > 0
                ? listed
                : configuration
                        .get(Settings.GATEWAY_NODES)
                        .orElse(ClusterSize.THREE)
                        .count();
    }

    /** Returns the IDs of the members that run here, in a cluster of a given size. */
    public List<Integer> ownOf(final int size) {
        return (node.isPresent() ? node.stream() : IntStream.range(0, size))
                .boxed()
                .toList();
    }

    /** Returns the host of the ports that servers choose themselves. */
    public String loopback() {
        return preset == Preset.EMBEDDED ? "127.0.0.1" : "localhost";
    }

    /** Returns the UDP addresses at which clients reach this host, or none if only its start determines them. */
    public List<String> ownAddresses() {
        if (node.isEmpty()) {
            return preset == Preset.GATEWAY
                    ? configuration.get(Settings.GATEWAY_UDP_REQUESTS).stream().toList()
                    : List.of();
        }
        return Stream.concat(
                        ownEntry(Role.SEQUENCER, Settings.SEQUENCER_MEMBERS),
                        ownEntry(Role.GATEWAY, Settings.GATEWAY_MEMBERS))
                .toList();
    }

    /** The start reports an index that is out of range. */
    private Stream<String> ownEntry(final Role role, final Setting<List<String>> setting) {
        final List<String> members = configuration.get(setting);
        final int index = node.getAsInt();
        return runs(role) && index >= 0 && index < members.size() ? Stream.of(members.get(index)) : Stream.empty();
    }
}
