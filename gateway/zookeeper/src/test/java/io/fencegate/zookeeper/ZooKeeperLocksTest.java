package io.fencegate.zookeeper;

import io.fencegate.client.external.LockService;
import io.fencegate.contract.LockServiceContract;
import io.fencegate.contract.PausedHolder;
import io.fencegate.core.grant.Issuer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** The contract, against a ZooKeeper server in this process. */
class ZooKeeperLocksTest extends LockServiceContract {
    private static final int TICK_MS = 500;
    private static final int CONNECT_MS = 20_000;
    private static TestingServer server;

    private final List<CuratorFramework> clients = new ArrayList<>();

    /** The holder that is paused. */
    static final class Holder {
        private Holder() {}

        public static void main(final String[] args) throws IOException, InterruptedException {
            try (CuratorFramework curator = connect(args[0])) {
                PausedHolder.run(new ZooKeeperLocks(curator, args[1]), args[2]);
            }
        }
    }

    @BeforeAll
    static void startServer() throws Exception {
        final Map<String, Object> loopbackOnly =
                Map.of("clientPortAddress", "127.0.0.1", "admin.enableServer", "false");
        server = new TestingServer(new InstanceSpec(null, -1, -1, -1, true, -1, TICK_MS, -1, loopbackOnly), true);
    }

    @AfterAll
    static void stopServer() throws IOException {
        server.close();
    }

    @Override
    protected Issuer.Kind kind() {
        return Issuer.Kind.ZOOKEEPER;
    }

    @Override
    protected String address() {
        return server.getConnectString();
    }

    @Override
    protected Class<?> holderMain() {
        return Holder.class;
    }

    @Override
    protected LockService newService(final String rootPath) {
        return new ZooKeeperLocks(newClient(), rootPath);
    }

    @Override
    protected void rebuildServer() throws Exception {
        stopServer();
        startServer();
    }

    @Override
    protected void set(final String key, final String value) throws Exception {
        newClient().create().orSetData().creatingParentsIfNeeded().forPath(key, value.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    protected void deleteBelow(final String path) throws Exception {
        newClient().delete().deletingChildrenIfNeeded().forPath(path);
    }

    @Override
    protected void closeClients() {
        clients.forEach(CuratorFramework::close);
        clients.clear();
    }

    private CuratorFramework newClient() {
        final CuratorFramework curator = connect(address());
        clients.add(curator);
        return curator;
    }

    private static CuratorFramework connect(final String address) {
        final CuratorFramework curator =
                CuratorFrameworkFactory.newClient(address, (int) TTL.toMillis(), CONNECT_MS, new RetryNTimes(3, 100));
        curator.start();
        return curator;
    }
}
