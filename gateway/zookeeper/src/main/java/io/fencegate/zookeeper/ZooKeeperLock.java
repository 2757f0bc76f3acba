package io.fencegate.zookeeper;

import io.fencegate.client.external.ExternalLock;
import io.fencegate.client.external.IssuerRecord;
import io.fencegate.core.grant.Grant;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.data.Stat;

/** One attempt to hold one lock. All but {@link #isHeld()} and {@link #grant()} runs on one thread. */
final class ZooKeeperLock implements ExternalLock, Watcher {
    private final CuratorFramework curator;
    private final String path;
    private final Mutex mutex;
    private volatile Grant grant;
    private volatile boolean isLost;

    /** Curator shows the lock's node only to subclasses. */
    private static final class Mutex extends InterProcessMutex {
        Mutex(final CuratorFramework curator, final String path) {
            super(curator, path);
        }

        String node() {
            return getLockPath();
        }
    }

    ZooKeeperLock(final CuratorFramework curator, final String path) {
        this.curator = curator;
        this.path = path;
        mutex = new Mutex(curator, path);
    }

    boolean acquire(final boolean mayWait) throws IOException, InterruptedException {
        return CuratorCall.run(path, () -> {
            if (!mayWait) {
                return mutex.acquire(0, TimeUnit.MILLISECONDS);
            }
            mutex.acquire();
            return true;
        });
    }

    /** Reads the zxid of the acquired lock, and watches its node. Returns false if that is already gone. */
    boolean confirm(final String resource, final IssuerRecord record) throws IOException, InterruptedException {
        final Stat node = CuratorCall.run(
                path, () -> curator.checkExists().usingWatcher(this).forPath(mutex.node()));
        if (node != null) {
            grant = record.grant(resource, node.getCzxid());
        }
        return node != null;
    }

    /** Every event means that the node has changed or the connection was interrupted, except the one for a connection. */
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
            if (mutex.isOwnedByCurrentThread()) {
                mutex.release();
            }
        } catch (final Exception ignored) {
            // Curator keeps trying to delete the node, which otherwise ends with the session.
        }
    }
}
