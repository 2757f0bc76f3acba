package io.fencegate.benchmarks.peers.zookeeper;

import io.fencegate.benchmarks.peers.load.FencedWrites;
import io.fencegate.benchmarks.peers.load.FuturePipeline;
import io.fencegate.benchmarks.peers.load.Pipeline;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/**
 * One holder's writes. A blocking write names the version that the last write left. A pipelined write checks the fence
 * node in a transaction instead: with predicted versions, a new holder's open would fail one pending write and let the
 * next one through.
 */
final class ZooKeeperWrites implements FencedWrites {
    private static final int ANY_VERSION = -1;

    private final CuratorFramework curator;
    private final String path;
    private final Op isHolder;
    private volatile int version;

    ZooKeeperWrites(final CuratorFramework curator, final String path, final int version, final Op isHolder) {
        this.curator = curator;
        this.path = path;
        this.version = version;
        this.isHolder = isHolder;
    }

    @Override
    public boolean write(final byte[] payload) throws Exception {
        try {
            version = curator.setData()
                    .withVersion(version)
                    .forPath(path, payload)
                    .getVersion();
            return true;
        } catch (final KeeperException.BadVersionException fenced) {
            return false;
        }
    }

    @Override
    public Pipeline pipeline() {
        return new FuturePipeline(this::start);
    }

    private CompletableFuture<Boolean> start(final byte[] payload) throws Exception {
        final CompletableFuture<Boolean> accepted = new CompletableFuture<>();
        curator.getZookeeperClient()
                .getZooKeeper()
                .multi(
                        List.of(isHolder, Op.setData(path, payload, ANY_VERSION)),
                        (code, unusedPath, context, results) ->
                                complete(accepted, KeeperException.Code.get(code), results),
                        null);
        return accepted;
    }

    private void complete(
            final CompletableFuture<Boolean> accepted, final KeeperException.Code code, final List<OpResult> results) {
        if (code == KeeperException.Code.OK) {
            version = ((OpResult.SetDataResult) results.get(1)).getStat().getVersion();
            accepted.complete(true);
        } else if (code == KeeperException.Code.BADVERSION) {
            accepted.complete(false);
        } else {
            accepted.completeExceptionally(KeeperException.create(code));
        }
    }
}
