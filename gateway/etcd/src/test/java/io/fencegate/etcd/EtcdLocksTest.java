package io.fencegate.etcd;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.DeleteOption;
import io.fencegate.client.external.LockService;
import io.fencegate.contract.LockServiceContract;
import io.fencegate.contract.PausedHolder;
import io.fencegate.core.grant.Issuer;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The contract, against the {@code etcd} on the path. Without one it is skipped. */
class EtcdLocksTest extends LockServiceContract {
    @TempDir
    private static Path directory;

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
        final String peers;
        try (ServerSocket one = freePort();
                ServerSocket other = freePort()) {
            address = "http://127.0.0.1:" + one.getLocalPort();
            peers = "http://127.0.0.1:" + other.getLocalPort();
        }
        final Path data = Files.createTempDirectory(directory, "etcd");
        server = new ProcessBuilder(
                        "etcd",
                        "--data-dir=" + data.resolve("data"),
                        "--listen-client-urls=" + address,
                        "--advertise-client-urls=" + address,
                        "--listen-peer-urls=" + peers,
                        "--initial-advertise-peer-urls=" + peers,
                        "--initial-cluster=default=" + peers)
                .redirectErrorStream(true)
                .redirectOutput(data.resolve("log").toFile())
                .start();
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
    protected void closeClients() {
        clients.forEach(Client::close);
        clients.clear();
    }

    private Client newClient() {
        final Client etcd = Client.builder().endpoints(address).build();
        clients.add(etcd);
        return etcd;
    }

    private static ServerSocket freePort() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static ByteSequence bytes(final String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }
}
