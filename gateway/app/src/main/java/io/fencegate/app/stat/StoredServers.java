package io.fencegate.app.stat;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.role.NodeGuard;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Finds the servers that have files in a data directory. */
final class StoredServers {
    private StoredServers() {}

    /** Returns each of them with the state {@code GONE}. */
    static List<ServerHealth> of(final Configuration configuration, final Path directory) {
        final List<ServerHealth> servers = new ArrayList<>();
        final int partitions = PartitionDirectories.countOf(directory);
        if (partitions == 0) {
            servers.addAll(gateway(configuration, directory, ""));
        }
        for (int index = 0; index < partitions; index++) {
            servers.addAll(gateway(configuration, PartitionDirectories.of(directory, index), "partition" + index));
        }
        for (final Path node : NodeGuard.nodesIn(DataDirectory.sequencer(directory))) {
            if (Files.isDirectory(node)) {
                servers.add(ServerHealth.gone("sequencer", node.getFileName().toString()));
            }
        }
        servers.addAll(ProxyStats.expected(directory));
        return servers;
    }

    private static List<ServerHealth> gateway(
            final Configuration configuration, final Path directory, final String name) {
        final List<ServerHealth> members = IntStream.range(0, GatewayDirectory.MEMBERS_MAX)
                .filter(id -> Files.isDirectory(GatewayDirectory.member(directory, id)))
                .mapToObj(id -> ServerHealth.gone("gateway", (name.isEmpty() ? "" : name + "/") + "node" + id))
                .toList();
        final boolean hasJournal = DataDirectory.hadJournal(directory)
                || Files.isDirectory(DataDirectory.journalOf(configuration, directory));
        return members.isEmpty() && hasJournal
                ? List.of(ServerHealth.gone("gateway", name), ServerHealth.gone("driver", name))
                : members;
    }
}
