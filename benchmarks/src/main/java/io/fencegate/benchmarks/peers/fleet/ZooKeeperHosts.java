package io.fencegate.benchmarks.peers.fleet;

import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.ServerGroup;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.harness.SelfSigned;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A ZooKeeper ensemble that also has ports for TLS. One thread. */
public final class ZooKeeperHosts implements FleetCluster {
    private static final String PACKAGE = "io.fencegate.benchmarks.peers.zookeeper.";
    private static final int TLS_OFFSET = 3;
    private static final int STATUS_TIMEOUT_MS = 5_000;

    /** That of {@code fencegate server}. */
    private static final String HEAP = "-Xmx1536m";

    private final List<Integer> ports = ServerGroup.freePorts(TLS_OFFSET + 1);
    private final String classPath;
    private final SelfSigned tls;
    private final ServerGroup servers;
    private final Duration startTime;

    /** Starts the servers, and waits until they have a leader. */
    public ZooKeeperHosts(final Testbed testbed, final SelfSigned tls, final Launch launch) throws IOException {
        this.tls = tls;
        classPath = testbed.installation().libraries().classPathOf("zookeeper");
        final Path keyStore = tls.key().resolveSibling("keystore.pem");
        Files.writeString(keyStore, Files.readString(tls.key()) + Files.readString(tls.certificate()));
        final ServerGroup.Command host = (member, directory, all) -> Programs.withFlags(
                Programs.java(
                        classPath,
                        PACKAGE + "ZooKeeperMember",
                        Integer.toString(member),
                        directory.toString(),
                        ServerGroup.join(all),
                        keyStore.toString()),
                HEAP,
                launch.jvmFlag());
        final long startNs = System.nanoTime();
        servers = testbed.add(
                ServerGroup.start(testbed.scratch().directory(), ports, launch.prefixed(host), started -> true));
        awaitLeaders();
        startTime = Duration.ofNanos(System.nanoTime() - startNs);
    }

    @Override
    public ServerGroup servers() {
        return servers;
    }

    @Override
    public List<Integer> leaders() {
        final List<String> modes = ports.stream().map(ZooKeeperHosts::mode).toList();
        final int leader = modes.indexOf("Mode: leader");
        return leader < 0 || modes.contains("") ? List.of() : List.of(leader);
    }

    @Override
    public List<String> clients(final FleetStep.Kind step) {
        return Programs.java(
                classPath,
                PACKAGE + "ZooKeeperFleet",
                ServerGroup.loopback(ports, TLS_OFFSET),
                tls.certificate().toString());
    }

    @Override
    public Duration startTime() {
        return startTime;
    }

    @Override
    public List<String> load(final boolean isTls) {
        final String adapter = PACKAGE + "ZooKeeperPeer";
        return isTls
                ? Programs.java(
                        classPath, adapter, servers.ports(), tls.certificate().toString())
                : Programs.java(classPath, adapter, servers.ports());
    }

    /** It is empty while the server does not serve. */
    private static String mode(final int port) {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(STATUS_TIMEOUT_MS);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            final String status = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            return status.lines()
                    .filter(line -> line.startsWith("Mode: "))
                    .findFirst()
                    .orElse("");
        } catch (final IOException down) {
            return "";
        }
    }
}
