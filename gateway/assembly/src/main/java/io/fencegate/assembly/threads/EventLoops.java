package io.fencegate.assembly.threads;

import io.fencegate.assembly.config.ClusterSize;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.tuning.LinuxHost;
import io.fencegate.tuning.cpu.Topology;
import java.util.Collections;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * The event loops that each get a core of this host under {@code threads.mode=pinned}. Gateway members share a host if
 * {@code gateway.members} gives them the same host name.
 *
 * @param count how many there are on this host
 * @param first the index of this process's first one
 * @param own how many of them this process runs, or stays clear of
 */
public record EventLoops(int count, int first, int own) {
    static final EventLoops ONE = all(1);

    /** Returns those of {@code up}, which runs the gateway or all members of every partition. */
    static EventLoops ofProcess(final Configuration configuration) {
        if (!Settings.isReplicated(configuration)) {
            return ofPartitions(configuration, EventLoops::usableCores);
        }
        final int listed = configuration.get(Settings.GATEWAY_MEMBERS).size();
        final ClusterSize size = configuration.get(Settings.GATEWAY_NODES).orElse(ClusterSize.THREE);
        return all((listed > 0 ? listed : size.count()) * configuration.get(Settings.GATEWAY_PARTITIONS));
    }

    /** Returns those of unreplicated partitions, which share a core if the host has too few or only one is chosen. */
    static EventLoops ofPartitions(final Configuration configuration, final IntSupplier usableCores) {
        final int partitions = configuration.get(Settings.GATEWAY_PARTITIONS);
        if (partitions == 1 || hasOneCore(configuration)) {
            return ONE;
        }
        final boolean areChosen = !configuration.get(Settings.THREADS_CORES).isEmpty();
        return areChosen || usableCores.getAsInt() > partitions ? all(partitions) : ONE;
    }

    /** Returns those of a process that runs one member of {@code gateway.members}. */
    static EventLoops ofMember(final Configuration configuration, final int id) {
        final List<String> hosts = hosts(configuration);
        // The start reports a member that is not listed.
        if (hasOneCore(configuration) || id < 0 || id >= hosts.size()) {
            return ONE;
        }
        final String host = hosts.get(id);
        return new EventLoops(Collections.frequency(hosts, host), Collections.frequency(hosts.subList(0, id), host), 1);
    }

    /** Returns those of the host with the most members, or without {@code gateway.members} those of {@code up}. */
    public static EventLoops ofHost(final Configuration configuration) {
        final List<String> hosts = hosts(configuration);
        if (hosts.isEmpty()) {
            return ofProcess(configuration);
        }
        return hasOneCore(configuration)
                ? ONE
                : all(Collections.max(hosts.stream()
                        .map(host -> Collections.frequency(hosts, host))
                        .toList()));
    }

    private static int usableCores() {
        return Topology.read(new LinuxHost()::text).usable().size();
    }

    private static EventLoops all(final int count) {
        return new EventLoops(count, 0, count);
    }

    /** The operator then places each member's process, whatever else runs on the host. */
    private static boolean hasOneCore(final Configuration configuration) {
        return configuration.get(Settings.THREADS_CORES).size() == 1;
    }

    private static List<String> hosts(final Configuration configuration) {
        return configuration.get(Settings.GATEWAY_MEMBERS).stream()
                .map(member -> member.substring(0, member.lastIndexOf(':')))
                .toList();
    }
}
