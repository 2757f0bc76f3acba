package io.fencegate.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.fencegate.client.external.ExternalLock;
import io.fencegate.client.external.LockService;
import io.fencegate.contract.LockServiceContract;
import io.fencegate.contract.PausedHolder;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import io.fencegate.testsupport.TestPorts;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract, against the {@code etcd} on the path. Without one it is skipped. */
@Tag("system")
class EtcdLocksTest extends LockServiceContract {
    private static final GetOption PREFIX = GetOption.builder().isPrefix(true).build();
    private static final String WATCHERS = "etcd_debugging_mvcc_watcher_total";

    @TempDir
    private static Path directory;

    private static ProcessBuilder command;
    private static Process server;
    private static String address;

    private final List<Client> clients = new ArrayList<>();

    /** The holder that is paused. */
    static final class Holder {
        private Holder() {}

        public static void main(final String[] args) throws IOException, InterruptedException {
            try (Client etcd = Client.builder().endpoints(args[0]).build()) {
                PausedHolder.run(new EtcdLocks(etcd, args[1]), args[2]);
            }
        }
    }

    @BeforeAll
    static void startServer() throws Exception {
        final boolean isInstalled = Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(entry -> Files.isExecutable(Path.of(entry, "etcd")));
        assumeTrue(isInstalled, "etcd is not installed");
        address = "http://127.0.0.1:" + TestPorts.free();
        final String peers = "http://127.0.0.1:" + TestPorts.free();
        final Path data = Files.createTempDirectory(directory, "etcd");
        command = new ProcessBuilder(
                        "etcd",
                        "--data-dir=" + data.resolve("data"),
                        "--listen-client-urls=" + address,
                        "--advertise-client-urls=" + address,
                        "--listen-peer-urls=" + peers,
                        "--initial-advertise-peer-urls=" + peers,
                        "--initial-cluster=default=" + peers)
                .redirectErrorStream(true)
                .redirectOutput(data.resolve("log").toFile());
        launch();
    }

    private static void launch() throws Exception {
        server = command.start();
        try (Client etcd = Client.builder().endpoints(address).build()) {
            etcd.getKVClient().get(bytes("ready")).get(1, TimeUnit.MINUTES);
        }
    }

    @AfterAll
    static void stopServer() throws InterruptedException {
        if (server != null) {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void theHolderOfAnEtcdLockWritesWithItsOwnKey() throws Exception {
        set("/own/issuer", "main+1000");
        final Client etcd = newClient();
        final EtcdLocks locks = new EtcdLocks(etcd, "/own");
        final long lease = etcd.getLeaseClient().grant(600).get().getID();
        final ByteSequence key = etcd.getLockClient()
                .lock(bytes("/own/locks/orders"), lease)
                .get()
                .getKey();
        final ByteSequence waiter = bytes("/own/locks/orders/0");
        etcd.getKVClient().put(waiter, ByteSequence.EMPTY).get();
        assertThrows(IllegalStateException.class, () -> locks.grantOf("orders", waiter));
        etcd.getKVClient().delete(waiter).get();

        final Grant grant = locks.grantOf("orders", key);
        assertEquals(1000 + etcd.getKVClient().get(key).get().getKvs().get(0).getCreateRevision(), grant.token());
        assertWritesUntilFenced(
                "/own", grant, () -> etcd.getLeaseClient().revoke(lease).get());
        assertThrows(IllegalStateException.class, () -> locks.grantOf("orders", key));
    }

    @Test
    void theEtcdctlExamplePrintsTheHoldersTokenAfterAWait() throws Exception {
        set("/cli/issuer", "main+1000");
        final Client etcd = newClient();
        final ProcessBuilder builder = new ProcessBuilder(
                        "etcdctl",
                        "lock",
                        "/cli/locks/orders",
                        "--",
                        "sh",
                        "-c",
                        "echo $ETCD_LOCK_KEY; \"$0\" /cli && exec sleep 600",
                        example("etcd-token.sh"))
                .redirectErrorStream(true);
        builder.environment().put("ETCDCTL_ENDPOINTS", address);
        final ExternalLock first =
                newService("/cli").acquire("orders", TTL, false).orElseThrow();
        final Process holder = builder.start();
        try {
            try (first) {
                assertEventually(
                        2L,
                        () -> etcd.getKVClient()
                                .get(bytes("/cli/locks/"), PREFIX)
                                .get()
                                .getCount());
            }
            final Grant grant = new EtcdLocks(etcd, "/cli")
                    .grantOf("orders", bytes(holder.inputReader().readLine()));
            assertEquals(
                    "--issuer etcd:main --token " + grant.token(),
                    holder.inputReader().readLine());
            assertWritesUntilFenced("/cli", grant, () -> {
                holder.descendants().forEach(ProcessHandle::destroy);
                return holder.waitFor();
            });
        } finally {
            holder.descendants().forEach(ProcessHandle::destroy);
            holder.destroy();
        }
    }

    /** No renewal is due during this test, so only a watch can report the deletion. */
    @Test
    void watchesOutliveACompactionAndARestart() throws Exception {
        final Duration ttl = Duration.ofHours(1);
        final LockService service = newService("/compacted");
        final KV store = newClient().getKVClient();
        final FutureTask<Optional<ExternalLock>> waiter = new FutureTask<>(() -> service.acquire("orders", ttl, true));
        try (ExternalLock held = service.acquire("orders", ttl, false).orElseThrow()) {
            final ByteSequence key = store.get(bytes("/compacted/locks/"), PREFIX)
                    .get()
                    .getKvs()
                    .get(0)
                    .getKey();
            new Thread(waiter).start();
            assertEventually(3, () -> metric(WATCHERS));
            store.put(bytes("other"), bytes("1")).get();
            store.put(bytes("other"), bytes("2")).get();
            store.compact(store.put(bytes("other"), bytes("3"))
                            .get()
                            .getHeader()
                            .getRevision())
                    .get();

            stopServer();
            launch();

            assertEventually(3, () -> metric(WATCHERS));
            assertTrue(held.isHeld());
            store.delete(key).get();
            assertEventually(false, held::isHeld);
            waiter.get().orElseThrow().close();
        } finally {
            waiter.cancel(true);
        }
    }

    @Test
    void aLockIsLostWhenItsClientIsClosed() throws Exception {
        final Client etcd = newClient();
        final ExternalLock held = new EtcdLocks(etcd, "/closed")
                .acquire("orders", Duration.ofHours(1), false)
                .orElseThrow();

        etcd.close();

        assertFalse(held.isHeld());
        held.close();
        // Its lease would be counted by other tests.
        rebuildServer();
    }

    @Override
    protected Issuer.Kind kind() {
        return Issuer.Kind.ETCD;
    }

    @Override
    protected String address() {
        return address;
    }

    @Override
    protected Class<?> holderMain() {
        return Holder.class;
    }

    @Override
    protected LockService newService(final String rootPath) {
        return new EtcdLocks(newClient(), rootPath);
    }

    @Override
    protected void rebuildServer() throws Exception {
        stopServer();
        startServer();
    }

    @Override
    protected void set(final String key, final String value) throws Exception {
        newClient().getKVClient().put(bytes(key), bytes(value)).get();
    }

    @Override
    protected void deleteBelow(final String path) throws Exception {
        newClient()
                .getKVClient()
                .delete(bytes(path + "/"), DeleteOption.builder().isPrefix(true).build())
                .get();
    }

    @Override
    protected Map<String, Integer> usage(final String rootPath) throws Exception {
        final int keys = clients.get(0)
                .getKVClient()
                .get(bytes(rootPath + "/locks/"), PREFIX)
                .get()
                .getKvs()
                .size();
        return Map.of("keys", keys, "leases", leases(), "watchers", metric(WATCHERS));
    }

    @Override
    protected Map<String, Integer> usageOfOneHolder() {
        return Map.of("keys", 1, "leases", 1, "watchers", 1);
    }

    @Override
    protected void closeClients() {
        clients.forEach(Client::close);
        clients.clear();
    }

    private Client newClient() {
        final Client etcd = Client.builder().endpoints(address).build();
        clients.add(etcd);
        return etcd;
    }

    /** jetcd cannot list leases. */
    private static int leases() throws IOException {
        final URLConnection request =
                URI.create(address + "/v3/lease/leases").toURL().openConnection();
        request.setDoOutput(true);
        request.getOutputStream().write("{}".getBytes(StandardCharsets.UTF_8));
        try (InputStream response = request.getInputStream()) {
            return new String(response.readAllBytes(), StandardCharsets.UTF_8).split("\"ID\"").length - 1;
        }
    }

    private static int metric(final String name) throws IOException {
        try (InputStream metrics = URI.create(address + "/metrics").toURL().openStream()) {
            return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(name + " "))
                    .map(line -> Integer.parseInt(line.substring(name.length() + 1)))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static ByteSequence bytes(final String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }
}
