package io.fencegate.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.external.ExternalLock;
import io.fencegate.client.external.LockService;
import io.fencegate.contract.LockServiceContract;
import io.fencegate.contract.PausedHolder;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import io.fencegate.testsupport.Jvm;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract, against a ZooKeeper server in this process. */
@Tag("system")
class ZooKeeperLocksTest extends LockServiceContract {
    private static final int TICK_MS = 500;
    private static final int CONNECT_MS = 20_000;
    private static TestingServer server;

    @TempDir
    private static Path directory;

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
        // The server leaves its configuration beside its data directory.
        final File data = Files.createTempDirectory(directory, "data").toFile();
        server = new TestingServer(new InstanceSpec(data, -1, -1, -1, true, -1, TICK_MS, -1, loopbackOnly), true);
    }

    @AfterAll
    static void stopServer() throws IOException {
        server.close();
    }

    @Test
    void aLockAndCuratorsMutexExcludeEachOtherInANamespace() throws Exception {
        final CuratorFramework curator = newClient().usingNamespace("application");
        final LockService service = new ZooKeeperLocks(curator, "/mixed");
        final InterProcessMutex mutex = new InterProcessMutex(newClient(), "/application/mixed/locks/orders");
        mutex.acquire();
        assertTrue(service.acquire("orders", TTL, false).isEmpty());
        final FutureTask<Optional<ExternalLock>> abandoned =
                new FutureTask<>(() -> service.acquire("orders", TTL, true));
        new Thread(abandoned).start();
        assertEventually(Map.of("keys", 2, "watchers", 1), () -> usage("/application/mixed"));
        abandoned.cancel(true);
        assertEventually(Map.of("keys", 1, "watchers", 0), () -> usage("/application/mixed"));
        mutex.release();

        try (ExternalLock held = service.acquire("orders", TTL, true).orElseThrow()) {
            assertFalse(mutex.acquire(0, TimeUnit.SECONDS));
            assertTrue(held.isHeld());
        }
    }

    @Test
    void theHolderOfCuratorsMutexWritesWithItsOwnNode() throws Exception {
        set("/own/issuer", "main+1000");
        final CuratorFramework curator = newClient();
        final ZooKeeperLocks locks = new ZooKeeperLocks(curator, "/own");
        final var mutex = new InterProcessMutex(curator, "/own/locks/orders") {
            String node() {
                return getLockPath();
            }
        };
        mutex.acquire();
        final String node = mutex.node();
        final String waiter =
                curator.create().withMode(CreateMode.EPHEMERAL_SEQUENTIAL).forPath("/own/locks/orders/lock-");
        assertThrows(IllegalStateException.class, () -> locks.grantOf("orders", waiter));
        curator.delete().forPath(waiter);

        final Grant grant = locks.grantOf("orders", node);
        assertEquals(1000 + curator.checkExists().forPath(node).getCzxid(), grant.token());
        assertWritesUntilFenced("/own", grant, () -> {
            mutex.release();
            return null;
        });
        assertThrows(IllegalStateException.class, () -> locks.grantOf("orders", node));
    }

    @Test
    void theZkCliExamplePrintsTheHoldersToken(@TempDir final Path tools) throws Exception {
        set("/cli/issuer", "main+1000");
        set("/cli/locks/orders", "");
        final Path zkCli = Files.writeString(
                tools.resolve("zkCli.sh"),
                "#!/bin/sh\nexec \"$JAVA\" -XX:TieredStopAtLevel=1 " + LateEventCli.class.getName() + " \"$@\"\n");
        assertTrue(zkCli.toFile().setExecutable(true));
        final Process session = start(tools, zkCli.toString(), "-server", address());
        try (Writer input = session.outputWriter()) {
            input.append("create -e -s /cli/locks/orders/lock-\n".repeat(2)).flush();
            final CuratorFramework curator = newClient();
            assertEventually(
                    2, () -> curator.getChildren().forPath("/cli/locks/orders").size());
            final String node = "/cli/locks/orders/lock-0000000000";
            final Grant grant = new ZooKeeperLocks(curator, "/cli").grantOf("orders", node);

            final Process holder = start(tools, example("zk-token.sh"), address(), node, "/cli");
            final Process waiter =
                    start(tools, example("zk-token.sh"), address(), "/cli/locks/orders/lock-0000000001", "/cli");
            assertEquals(
                    List.of("--issuer zookeeper:main --token " + grant.token()),
                    holder.inputReader().lines().toList());
            assertEquals(List.of(), waiter.inputReader().lines().toList());
            assertEquals(1, waiter.waitFor());
            assertWritesUntilFenced("/cli", grant, () -> {
                input.append("quit\n").flush();
                return session.waitFor();
            });
        } finally {
            session.destroyForcibly();
        }
    }

    private static Process start(final Path tools, final String... command) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment()
                .putAll(Map.of(
                        "JAVA", Jvm.JAVA, "CLASSPATH", Jvm.CLASS_PATH, "PATH", tools + ":" + System.getenv("PATH")));
        return builder.start();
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
    protected Map<String, Integer> usage(final String rootPath) throws Exception {
        int watchers = 0;
        for (final CuratorFramework curator : clients) {
            final Object manager =
                    call(ZooKeeper.class, curator.getZookeeperClient().getZooKeeper(), "getWatchManager");
            for (final String kind : List.of("getDataWatches", "getExistWatches")) {
                final Map<?, ?> byPath = (Map<?, ?>) call(manager.getClass(), manager, kind);
                synchronized (byPath) {
                    watchers += byPath.entrySet().stream()
                            .filter(path -> path.getKey().toString().startsWith(rootPath))
                            .mapToInt(path -> ((Set<?>) path.getValue()).size())
                            .sum();
                }
            }
        }
        final List<String> nodes = clients.get(0).getChildren().forPath(rootPath + "/locks/orders");
        return Map.of("keys", nodes.size(), "watchers", watchers);
    }

    @Override
    protected Map<String, Integer> usageOfOneHolder() {
        return Map.of("keys", 1, "watchers", 1);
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

    /** ZooKeeper's client has no public way to count its watchers. */
    private static Object call(final Class<?> type, final Object target, final String name)
            throws ReflectiveOperationException {
        final Method method = type.getDeclaredMethod(name);
        method.setAccessible(true);
        return method.invoke(target);
    }

    private static CuratorFramework connect(final String address) {
        final CuratorFramework curator =
                CuratorFrameworkFactory.newClient(address, (int) TTL.toMillis(), CONNECT_MS, new RetryNTimes(3, 100));
        curator.start();
        return curator;
    }
}
