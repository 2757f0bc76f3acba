package io.fencegate.cluster;

import io.fencegate.cluster.aeron.ClusterInternals;
import io.fencegate.cluster.config.NodeConfig;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * Starts several members of one cluster in this process. If they are all its members, they need no status exchange
 * before they vote. Its methods throw as {@link ClusterNode#launch} does.
 *
 * <p>Not thread-safe.
 */
public final class NodeLauncher implements AutoCloseable {
    private final List<NodeConfig> configs;
    private final List<NodeDirectories> directories = new ArrayList<>();
    private final boolean isMembershipConfirmed;

    /** Locks and verifies the directories of all the nodes, which are ordered by member ID. */
    public NodeLauncher(final List<NodeConfig> configs) {
        ClusterInternals.check();
        this.configs = List.copyOf(configs);
        try {
            configs.forEach(config -> directories.add(NodeDirectories.open(config)));
            isMembershipConfirmed =
                    configs.size() == configs.get(0).members().size() && NodeDirectories.confirmMembership(directories);
        } catch (final Throwable t) {
            close();
            throw t;
        }
    }

    /** Starts the node at this index of the configurations, once. The caller must close it. */
    public ClusterNode launch(final int index, final HostedService service, final NodeListener listener) {
        return ClusterNode.launch(
                configs.get(index), directories.set(index, null), isMembershipConfirmed, service, listener);
    }

    /** Releases the directories of the nodes that were not started. */
    @Override
    public void close() {
        CloseHelper.quietCloseAll(directories);
    }
}
