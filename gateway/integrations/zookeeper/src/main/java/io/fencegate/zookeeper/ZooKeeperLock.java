package io.fencegate.zookeeper;

import io.fencegate.client.external.ExternalLock;
import io.fencegate.client.external.IssuerRecord;
import io.fencegate.core.grant.Grant;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.LockInternals;
import org.apache.curator.framework.recipes.locks.StandardLockInternalsDriver;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.data.Stat;

/**
 * One attempt to hold one lock: an ephemeral node in the queue of Curator's {@code InterProcessMutex}. That class
 * itself is not used, because it leaves a watcher behind whenever it stops waiting.
 *
 * <p>All but {@link #isHeld()} and {@link #grant()} runs on one thread.
 */
final class ZooKeeperLock implements ExternalLock, Watcher {
    private static final String NODE_PREFIX = "lock-";
    private static final StandardLockInternalsDriver DRIVER = new StandardLockInternalsDriver();

    private final CuratorFramework curator;
    private final String path;
    private String node;
    private volatile Grant grant;
    private volatile boolean isLost;

    /** How an attempt ended. */
    enum Outcome {
        HELD,
        TAKEN,
        /** Its own node, or the parent in which it was to be created, was deleted. */
        LOST
    }

    ZooKeeperLock(final CuratorFramework curator, final String path) {
        this.curator = curator;
        this.path = path;
    }

    /** Returns the zxid that created a lock node, or 0 unless the node is at the head of its queue. */
    static long zxidOfHolder(final CuratorFramework curator, final String lockNode) throws Exception {
        final Stat stat = curator.checkExists().forPath(lockNode);
        if (stat == null || stat.getEphemeralOwner() == 0) {
            return 0;
        }
        final ZKPaths.PathAndNode parts = ZKPaths.getPathAndNode(lockNode);
        final List<String> queue = LockInternals.getSortedChildren(curator, parts.getPath(), NODE_PREFIX, DRIVER);
        return queue.indexOf(parts.getNode()) == 0 ? stat.getCzxid() : 0;
    }

    Outcome acquire(final String resource, final IssuerRecord record, final boolean mayWait)
            throws IOException, InterruptedException {
        return CuratorCall.run(path, () -> {
            try {
                node = DRIVER.createsTheLock(curator, ZKPaths.makePath(path, NODE_PREFIX), null);
                final Outcome outcome = awaitHeadOfQueue(mayWait);
                if (outcome == Outcome.HELD) {
                    // Unlike checkExists, this sets no watcher on a node that is already gone.
                    final Stat stat = new Stat();
                    curator.getData().storingStatIn(stat).usingWatcher(this).forPath(node);
                    grant = record.grant(resource, stat.getCzxid());
                }
                return outcome;
            } catch (final KeeperException.NoNodeException deleted) {
                return Outcome.LOST;
            }
        });
    }

    private Outcome awaitHeadOfQueue(final boolean mayWait) throws Exception {
        while (true) {
            final List<String> queue = LockInternals.getSortedChildren(curator, path, NODE_PREFIX, DRIVER);
            final int position = queue.indexOf(ZKPaths.getNodeFromPath(node));
            if (position <= 0) {
                return position == 0 ? Outcome.HELD : Outcome.LOST;
            }
            if (!mayWait) {
                return Outcome.TAKEN;
            }
            awaitChange(ZKPaths.makePath(path, queue.get(position - 1)));
        }
    }

    /** Waits until a node or the connection changes. Only a change of the node removes the watcher by itself. */
    private void awaitChange(final String previous) throws Exception {
        final BlockingQueue<WatchedEvent> events = new ArrayBlockingQueue<>(1);
        final Watcher watcher = events::offer;
        boolean isWatching = true;
        try {
            curator.getData().usingWatcher(watcher).forPath(previous);
            isWatching = events.take().getType() == Event.EventType.None;
        } catch (final KeeperException.NoNodeException released) {
            isWatching = false;
        } finally {
            if (isWatching) {
                remove(watcher, previous);
            }
        }
    }

    private void remove(final Watcher watcher, final String watched) {
        try {
            curator.watchers()
                    .remove(watcher)
                    .ofType(WatcherType.Data)
                    .locally()
                    .quietly()
                    .inBackground()
                    .forPath(watched);
        } catch (final Exception ignored) {
            // The client is closed, and has no watchers any more.
        }
    }

    /** Every event but a successful connection means that the node has changed or the connection was interrupted. */
    @Override
    public void process(final WatchedEvent event) {
        if (event.getType() != Event.EventType.None
                || event.getState() != Event.KeeperState.SyncConnected
                        && event.getState() != Event.KeeperState.SaslAuthenticated) {
            isLost = true;
        }
    }

    @Override
    public Grant grant() {
        return grant;
    }

    @Override
    public boolean isHeld() {
        return !isLost;
    }

    @Override
    public void close() {
        isLost = true;
        try {
            if (node != null) {
                curator.delete().guaranteed().forPath(node);
            }
        } catch (final Exception ignored) {
            // Curator keeps trying to delete the node, which otherwise ends with the session.
        }
    }
}
