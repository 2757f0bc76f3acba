package io.fencegate.zookeeper;

import io.fencegate.client.external.ExternalLock;
import io.fencegate.client.external.IssuerRecord;
import io.fencegate.client.external.LockNames;
import io.fencegate.client.external.LockService;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.utils.PathUtils;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.KeeperException;

/**
 * Locks in ZooKeeper, whose token is the zxid that created the holder's lock node.
 * <pre>{@code
 * try (var gate = FencegateConnection.connect("fencegate://?gateway=gw", new ZooKeeperLocks(curator, "/fencegate"));
 *         var held = gate.lock("orders").acquire()) {
 *     held.write(bytes);
 * }
 * }</pre>
 *
 * <p>A lock excludes Curator's {@code InterProcessMutex} on {@code ROOT/locks/NAME}. It outlives a silent holder by the
 * session timeout, so the lock's TTL is ignored. It counts as lost as soon as the connection to ZooKeeper is.
 *
 * <p>Thread-safe.
 */
public final class ZooKeeperLocks implements LockService {
    private final CuratorFramework curator;
    private final String root;

    /**
     * Creates the service, without contacting ZooKeeper.
     *
     * @param curator a started client, which the caller closes after the connection
     * @param root the path below which the locks and the issuer's record are kept
     * @throws IllegalArgumentException if the path is invalid
     */
    public ZooKeeperLocks(final CuratorFramework curator, final String root) {
        this.curator = Objects.requireNonNull(curator, "curator");
        this.root = PathUtils.validatePath(root);
    }

    /**
     * Returns the issuer of this service's tokens. The first call for a root creates its record.
     *
     * @return the value for {@code tokens.issuer} and {@code --issuer}
     * @throws IOException if ZooKeeper cannot be reached, or the record is malformed
     * @throws InterruptedException if the thread is interrupted
     */
    public Issuer issuer() throws IOException, InterruptedException {
        return record().issuer();
    }

    /**
     * Returns the grant for a lock that the caller holds through Curator's {@code InterProcessMutex}, on any path. Pass
     * it to {@code FencegateClient.open} to make fenced writes. The caller keeps the lock and releases it.
     *
     * <p>The token is the {@code czxid} of the lock node plus the issuer's offset, as for this service's own locks.
     *
     * @param resource the resource that the lock protects; all its writers must use the same lock
     * @param lockNode the full path of the caller's own lock node, from the mutex's {@code getLockPath()}
     * @return the grant
     * @throws IllegalStateException if the node does not exist, or is waiting for the lock
     * @throws IOException if ZooKeeper cannot be reached, or the issuer's record is malformed
     * @throws InterruptedException if the thread is interrupted
     */
    public Grant grantOf(final String resource, final String lockNode) throws IOException, InterruptedException {
        PathUtils.validatePath(
                Objects.requireNonNull(lockNode, "lockNode is null: this thread does not hold the mutex"));
        // Read first: a former holder that read a new offset would get a token above its successor's.
        final IssuerRecord record = record();
        final long zxid = CuratorCall.run(lockNode, () -> ZooKeeperLock.zxidOfHolder(curator, lockNode));
        if (zxid == 0) {
            throw new IllegalStateException("The node " + lockNode + " does not hold its lock: it is gone, is still"
                    + " waiting, or is not a lock node. Acquire the lock, and pass the path of your own node.");
        }
        return record.grant(resource, zxid);
    }

    @Override
    public Optional<ExternalLock> acquire(final String name, final Duration ttl, final boolean mayWait)
            throws IOException, InterruptedException {
        while (true) {
            final IssuerRecord record = record();
            final ZooKeeperLock lock =
                    new ZooKeeperLock(curator, ZKPaths.makePath(root, "locks", LockNames.encode(name)));
            boolean isGranted = false;
            try {
                final ZooKeeperLock.Outcome outcome = lock.acquire(name, record, mayWait);
                if (outcome == ZooKeeperLock.Outcome.TAKEN) {
                    return Optional.empty();
                }
                isGranted = outcome == ZooKeeperLock.Outcome.HELD && record.equals(record());
            } finally {
                if (!isGranted) {
                    lock.close();
                }
            }
            if (isGranted) {
                return Optional.of(lock);
            }
        }
    }

    private IssuerRecord record() throws IOException, InterruptedException {
        final String path = ZKPaths.makePath(root, "issuer");
        return IssuerRecord.parse(Issuer.Kind.ZOOKEEPER, CuratorCall.run(path, () -> readOrCreate(path)), path);
    }

    private byte[] readOrCreate(final String path) throws Exception {
        while (true) {
            try {
                return curator.getData().forPath(path);
            } catch (final KeeperException.NoNodeException missing) {
                create(path);
            }
        }
    }

    private void create(final String path) throws Exception {
        try {
            curator.create().creatingParentsIfNeeded().forPath(path, IssuerRecord.random());
        } catch (final KeeperException.NodeExistsException ignored) {
            // Another client was first.
        }
    }
}
