package io.fencegate.cluster.maintenance;

import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.Topology;
import java.nio.file.Path;
import java.util.List;

/**
 * The settings that a maintenance agent needs from its node.
 *
 * <p>Immutable.
 *
 * @param role the service's name in messages and counter labels
 * @param endpoints each member's consensus endpoint as {@code host:port}, ordered by member ID
 * @param cluster the directory of the node's vote, recording log and membership file
 */
public record MaintainedNode(
        String role,
        int memberId,
        List<String> endpoints,
        Path cluster,
        int fileSyncLevel,
        MaintenanceConfig config,
        Topology topology) {
    /** Copies the list. */
    public MaintainedNode {
        endpoints = List.copyOf(endpoints);
    }
}
