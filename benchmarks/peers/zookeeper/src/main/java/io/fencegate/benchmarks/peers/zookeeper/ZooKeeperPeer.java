package io.fencegate.benchmarks.peers.zookeeper;

import io.fencegate.benchmarks.peers.load.FencedWrites;
import io.fencegate.benchmarks.peers.load.Peer;
import io.fencegate.benchmarks.peers.load.PeerClient;
import io.fencegate.benchmarks.peers.load.PeerLoad;
import io.fencegate.benchmarks.peers.load.PeerLock;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.transaction.CuratorTransactionResult;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.data.Stat;

/**
 * ZooKeeper: a write replaces the value if it still has the version that the writer's last write left. Who opens a
 * resource raises the token, kept in a node beside the value, and in the same transaction the value's version: so the
 * writer before is refused from then on. Each client of Curator has a connection of its own.
 */
public final class ZooKeeperPeer implements Peer {
    private static final int SESSION_MS = 60_000;
    private static final int CONNECT_MS = 20_000;
    private static final int LEADER_ATTEMPTS = 600;
    private static final long LEADER_PAUSE_MS = 100;
    private static final int FOUR_LETTERS_MS = 5_000;

    private final int port;
    private final int sessionPort;
    private CuratorFramework shared;

    private ZooKeeperPeer(final String ports, final boolean isTls) throws Exception {
        final int[] members =
                Arrays.stream(ports.split(",")).mapToInt(Integer::parseInt).toArray();
        port = members.length == 1 ? members[0] : leaderOf(members);
        sessionPort = isTls ? port + ZooKeeperMember.TLS_OFFSET : port;
    }

    /** Makes all sessions of this process use TLS, and trust the certificate in a PEM file. */
    static void useTls(final String certificate) {
        System.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        System.setProperty("zookeeper.client.secure", "true");
        System.setProperty("zookeeper.sasl.client", "false");
        System.setProperty("zookeeper.ssl.trustStore.location", certificate);
        System.setProperty("zookeeper.ssl.trustStore.type", "PEM");
    }

    /** Clients connect to the leader, which saves them a hop. */
    private static int leaderOf(final int[] ports) throws Exception {
        for (int attempt = 0; attempt < LEADER_ATTEMPTS; attempt++) {
            final int member = ports[attempt % ports.length];
            if (status(member).contains("Mode: leader")) {
                return member;
            }
            Thread.sleep(LEADER_PAUSE_MS);
        }
        throw new IllegalStateException("ZooKeeper has no leader: ports=" + Arrays.toString(ports));
    }

    private static String status(final int port) throws Exception {
        return FourLetterWordMain.send4LetterWord("127.0.0.1", port, "srvr", false, FOUR_LETTERS_MS);
    }

    /**
     * Serves as the load of a ZooKeeper.
     *
     * @param args the members' client ports on this machine, separated by commas; then, for TLS, their certificate
     * @throws Exception if it fails
     */
    public static void main(final String[] args) throws Exception {
        final boolean isTls = args.length > 1;
        if (isTls) {
            useTls(args[1]);
        }
        PeerLoad.serveProcess(new ZooKeeperPeer(args[0], isTls));
        // Threads of the library's may live on.
        System.exit(0);
    }

    @Override
    public String version() throws Exception {
        // The port is open a moment before the server serves.
        connect().close();
        return status(port).replaceFirst("(?s).*version: ([^,-]*).*", "$1");
    }

    @Override
    public PeerClient connect() throws Exception {
        return new Client(openSession(), false);
    }

    @Override
    public PeerClient connectShared() throws Exception {
        if (shared == null) {
            shared = openSession();
        }
        return new Client(shared, true);
    }

    private CuratorFramework openSession() throws InterruptedException {
        // Nothing is tried again: a lost answer is no figure.
        final CuratorFramework curator = CuratorFrameworkFactory.builder()
                .connectString("127.0.0.1:" + sessionPort)
                .sessionTimeoutMs(SESSION_MS)
                .connectionTimeoutMs(CONNECT_MS)
                .retryPolicy(new RetryNTimes(0, 1))
                .ensembleTracker(false)
                .build();
        curator.start();
        if (!curator.blockUntilConnected(CONNECT_MS, TimeUnit.MILLISECONDS)) {
            curator.close();
            throw new IllegalStateException("no connection: port=" + sessionPort);
        }
        return curator;
    }

    @Override
    public void close() {
        if (shared != null) {
            shared.close();
        }
    }

    private record Client(CuratorFramework curator, boolean isShared) implements PeerClient {
        @Override
        public FencedWrites open(final String resource, final long token) throws Exception {
            final String value = "/" + resource;
            final String fence = value + "-fence";
            final byte[] mine = Long.toString(token).getBytes(StandardCharsets.US_ASCII);
            final Stat before = new Stat();
            if (curator.checkExists().forPath(fence) == null) {
                curator.transaction()
                        .forOperations(
                                curator.transactionOp().create().forPath(value, new byte[0]),
                                curator.transactionOp().create().forPath(fence, mine));
                return new ZooKeeperWrites(curator, value, 0, Op.check(fence, 0));
            }
            final String held =
                    new String(curator.getData().storingStatIn(before).forPath(fence), StandardCharsets.US_ASCII);
            if (Long.parseLong(held) >= token) {
                throw new IllegalStateException("the token is not the highest: token=" + token);
            }
            // What is there stays, and its version moves on; if it was just written, the opener fails and may try
            // again.
            final Stat last = new Stat();
            final byte[] kept = curator.getData().storingStatIn(last).forPath(value);
            final List<CuratorTransactionResult> opened = curator.transaction()
                    .forOperations(
                            curator.transactionOp()
                                    .setData()
                                    .withVersion(before.getVersion())
                                    .forPath(fence, mine),
                            curator.transactionOp()
                                    .setData()
                                    .withVersion(last.getVersion())
                                    .forPath(value, kept));
            return new ZooKeeperWrites(
                    curator,
                    value,
                    opened.get(1).getResultStat().getVersion(),
                    Op.check(fence, opened.get(0).getResultStat().getVersion()));
        }

        /** A session's requests are served in order, so the sync need not be awaited. */
        @Override
        public byte[] read(final String resource) throws Exception {
            curator.sync().forPath("/" + resource);
            return curator.getData().forPath("/" + resource);
        }

        @Override
        public PeerLock lock(final String name) {
            return new ZooKeeperLock(curator, name);
        }

        @Override
        public void close() {
            if (!isShared) {
                curator.close();
            }
        }
    }
}
