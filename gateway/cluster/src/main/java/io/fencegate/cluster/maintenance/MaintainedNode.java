package io.fencegate.cluster.maintenance;

import io.fencegate.cluster.config.MaintenanceConfig;
import java.nio.file.Path;
import java.util.List;

/**
 * Which node a maintenance agent looks after.
 *
 * <p>Immutable; any thread.
 *
 * @param role the name of the service
 * @param memberId of the node
 * @param endpoints {@code host:port} for votes and heartbeats of each member, in the order of their ids
 * @param cluster directory of the node's votes, of its list of recordings, and of its membership
 * @param fileSyncLevel of the node's files
 * @param config by which it acts
 */
public record MaintainedNode(
        String role, int memberId, List<String> endpoints, Path cluster, int fileSyncLevel, MaintenanceConfig config) {
    /** Freezes the list. */
    public MaintainedNode {
        endpoints = List.copyOf(endpoints);
    }
}
