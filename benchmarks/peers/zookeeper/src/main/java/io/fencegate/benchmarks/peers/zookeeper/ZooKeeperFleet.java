package io.fencegate.benchmarks.peers.zookeeper;

import io.fencegate.benchmarks.peers.load.ClientErrors;
import io.fencegate.benchmarks.peers.load.FleetClient;
import io.fencegate.benchmarks.peers.load.FleetLoad;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;

/** One client of a fleet: a session over TLS that holds Curator's mutex. */
public final class ZooKeeperFleet implements FleetClient {
    private static final int CONNECT_MS = 10_000;

    private final CuratorFramework curator;
    private final ZooKeeperLock lock;

    private ZooKeeperFleet(final String servers, final String name) throws Exception {
        curator = CuratorFrameworkFactory.builder()
                .connectString(servers)
                .sessionTimeoutMs(TTL_MS)
                .connectionTimeoutMs(CONNECT_MS)
                .retryPolicy(new RetryNTimes(0, 1))
                .ensembleTracker(false)
                .build();
        lock = new ZooKeeperLock(curator, name);
        try {
            curator.start();
            curator.blockUntilConnected(CONNECT_MS, TimeUnit.MILLISECONDS);
            lock.acquire();
        } catch (final Exception failure) {
            curator.close();
            throw failure;
        }
    }

    /** Serves a fleet's commands. The arguments are the servers' addresses and their certificate. */
    public static void main(final String[] args) throws IOException {
        // Dozens of lines for each connection would slow the clients down.
        Logger.getLogger("").setLevel(Level.SEVERE);
        ZooKeeperPeer.useTls(args[1]);
        FleetLoad.serveProcess(name -> new ZooKeeperFleet(args[0], name), new ClientErrors());
    }

    @Override
    public boolean write() throws Exception {
        return lock.write(new byte[PAYLOAD_LENGTH]);
    }

    /** A write checks that the lock's node still exists. */
    @Override
    public boolean confirm() throws Exception {
        return write();
    }

    @Override
    public void close() {
        curator.close();
    }
}
