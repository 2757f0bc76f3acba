package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.testsupport.Await;
import io.fencegate.tuning.LinuxHost;
import io.fencegate.tuning.cpu.CpuList;
import io.fencegate.tuning.cpu.Topology;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three hosts of {@code fencegate server} on loopback. {@code chaos server} covers their failures under load. */
@Tag("system")
@Tag("full")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class ServerTest {
    private static final int HOSTS = 3;
    private static final int PORTS_APART = 6;
    private static final int GATEWAY_OFFSET = 30;
    private static final int PORTS = 50;

    private final List<Spawned> processes = new ArrayList<>();
    private final int port = PortFinder.inARow("127.0.0.1", PORTS);
    private final int proxyPort = port + PORTS - 1;
    private final String members = IntStream.range(0, HOSTS)
            .mapToObj(host -> "127.0.0.1:" + (port + host * PORTS_APART))
            .collect(Collectors.joining(","));

    @TempDir
    private Path directory;

    private String secret;

    @BeforeEach
    void createSecret() {
        secret = directory.resolve("secret").toString();
        assertEquals(0, InProcess.run("server", "secret", secret).exitCode());
    }

    @AfterEach
    void stop() {
        processes.forEach(Spawned::terminate);
        CloseHelper.closeAll(processes);
    }

    @Test
    void aClusterIsCreatedOnceAndItsProxyIsOnItsOwn() throws Exception {
        assertEquals(0, run("server create --node 0 --dir " + dataOf(0)).exitCode());
        try (ServerSocket taken = new ServerSocket(proxyPort, 1, InetAddress.getByName("127.0.0.1"))) {
            final Spawned withProxy =
                    start("server --listen 127.0.0.1:" + taken.getLocalPort() + " --set proxy.login.required=false", 0);
            awaitReady(List.of(withProxy, start("server", 1), start("server", 2)));
            withProxy.awaitErr("the proxy cannot start, and keeps trying");
            append("first", 0);
            awaitStatus(1, "STARTING");
        }
        awaitStatus(0, "HEALTHY canLoseHost=false");
        final String reply = listAtProxy();
        assertTrue(reply.startsWith("-LOGIN_REQUIRED"), reply);
        assertFalse(Files.readString(dataOf(0).resolve("endpoints.properties")).contains("credentials"));
        assertKeyIsAddedOnlyOnceTheHostsHaveIt();

        stop();
        IntStream.range(0, HOSTS).forEach(host -> IoUtil.delete(dataOf(host).toFile(), false));
        final Spawned first = start("server --listen 127.0.0.1:" + proxyPort, 0);
        start("server", 1).awaitErr("member0=EMPTY member2=");
        final String shared = secret;
        secret = directory.resolve("other").toString();
        Files.copy(Path.of(shared), Path.of(secret), StandardCopyOption.COPY_ATTRIBUTES);
        assertEquals(0, InProcess.run("credentials", secret, "add", "other").exitCode());
        start("server", 2).awaitErr("another host has a different secret file");
        secret = shared;
        assertEquals(2, processes.get(processes.size() - 1).awaitExit());
        start("server", 2).awaitErr("member0=EMPTY member1=EMPTY");
        first.awaitErr("run fencegate server create");
        awaitStatus(3, "127.0.0.1:" + proxyPort + "  STARTING");
        // A cluster would form within a second of that.
        assertEquals(3, run("acquire orders --timeout 4s").exitCode());
    }

    @Test
    void aNormalStartLogsOnlyProgress() throws Exception {
        // The first start, before the cluster is created.
        final List<Spawned> hosts =
                new ArrayList<>(List.of(start("server", 0), start("server", 1), start("server", 2)));
        hosts.get(0).awaitErr("run fencegate server create");
        assertEquals(0, run("server create --node 0 --dir " + dataOf(0)).exitCode());
        awaitReady(hosts);
        append("first", 0);

        // A restart, whose members have been changed ahead of a resize.
        hosts.get(1).close();
        final Spawned early = start("server --members " + members + ",127.0.0.2:" + port + ",127.0.0.3:" + port, 1);
        awaitReady(List.of(early));
        early.awaitErr("keeps its hosts until you run fencegate server resize");

        // The start of an emptied host.
        awaitStatus(0, "HEALTHY");
        hosts.get(0).close();
        IoUtil.delete(dataOf(0).toFile(), false);
        awaitReady(List.of(start("server", 0)));

        // The whole cluster's restart, whose first host finds no sequencer.
        CloseHelper.closeAll(processes);
        final Spawned alone = start("server", 0);
        alone.awaitErr("the sequencer does not serve yet");
        awaitReady(List.of(alone, start("server", 1)));

        for (final Spawned process : processes) {
            assertFalse(
                    process.err().matches("(?s).*(Z ERROR |--floor|recovery\\.md|is new: |has lost).*"), process.err());
        }
    }

    @Test
    void itReplacesSeparateUnitsHostByHost() throws Exception {
        final List<Spawned> units = new ArrayList<>();
        for (int host = 0; host < HOSTS; host++) {
            units.add(start("sequencer", host));
        }
        awaitReady(units);
        assertEquals(0, run("init --node 0 --dir " + dataOf(0)).exitCode());
        for (int host = 0; host < HOSTS; host++) {
            units.add(start("gateway", host));
        }
        awaitReady(units.subList(HOSTS, 2 * HOSTS));

        for (int host = 0; host < HOSTS; host++) {
            awaitStatus(0, "HEALTHY");
            CloseHelper.closeAll(units.get(HOSTS + host), units.get(host));
            append("without " + host, host);
            final int other = port + (host + 1) % HOSTS * PORTS_APART + GATEWAY_OFFSET;
            final InProcess partial = InProcess.run("status", "--url", "fencegate://?gateway=127.0.0.1:" + other);
            assertTrue(partial.exitCode() != 0 && partial.out().contains("UNREACHABLE"), partial::toString);
            awaitReady(List.of(start("server", host)));
        }
        awaitStatus(0, "HEALTHY");
        assertEquals(
                List.of("without 0", "without 1", "without 2"),
                InProcess.run("read", "orders", "--all", "--url", url(), "--credentials", secret)
                        .out()
                        .lines()
                        .toList());
    }

    @Test
    void aPinnedHostKeepsACoreForItsEventLoop() throws Exception {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "needs two cores");
        final int core = Topology.read(new LinuxHost()::text).ids().last();
        assertEquals(0, run("server create --node 0 --dir " + dataOf(0)).exitCode());
        final Spawned pinned = start(
                "server --profile server --set journal.segment.length=32m --set threads.cores=" + core
                        + " --listen 127.0.0.1:" + proxyPort,
                0);
        awaitReady(List.of(pinned, start("server", 1), start("server", 2)));
        pinned.awaitErr("affinities verified: eventLoopCore=" + core);

        // Every majority now includes the pinned host.
        processes.get(2).close();
        append("first", 0);
        assertTrue(listAtProxy().startsWith("-NOAUTH"));

        assertEquals(List.of("gw-0-service"), threadsOn(core, pinned.pid()));
    }

    private static List<String> threadsOn(final int core, final long pid) throws IOException {
        final LinuxHost host = new LinuxHost();
        try (Stream<Path> tasks = Files.list(Path.of("/proc/" + pid + "/task"))) {
            return tasks.filter(task -> host.text(task + "/status")
                            .flatMap(CpuList::allowedIn)
                            .filter(cpus -> cpus.contains(core))
                            .isPresent())
                    .flatMap(task -> host.text(task + "/comm").stream())
                    .toList();
        }
    }

    private void assertKeyIsAddedOnlyOnceTheHostsHaveIt() throws IOException {
        final Path copy = Files.copy(Path.of(secret), directory.resolve("copy"));
        final String key = InProcess.run("keygen", "--append", copy.toString())
                .out()
                .strip()
                .replaceAll(".* fingerprint=", "");
        final String add = "sequencer keys add " + key + " --timeout 60s";

        final InProcess refused = run(add + " --set seal.key.file=" + copy);
        assertEquals(1, refused.exitCode(), refused::toString);
        assertTrue(
                refused.err().contains("not in the key file of sequencer node 0 at 127.0.0.1:" + port), refused.err());

        Files.move(copy, Path.of(secret), StandardCopyOption.ATOMIC_MOVE);
        Await.slowlyUntil(() -> run(add).exitCode() == 0, () -> "the key is added");
    }

    private String url() {
        return "fencegate://" + members + "?gateway=auto&timeout=60s";
    }

    private void append(final String text, final long offset) throws Exception {
        final Path login = Files.createTempFile(directory, "admin", ".login");
        Files.writeString(login, Files.readString(Path.of(secret)).replaceFirst("(?s).*\noperator (\\S+).*", "$1"));
        try (FencegateConnection gate = FencegateConnection.connect(url() + "&credentials=" + login)) {
            assertEquals(
                    offset,
                    gate.mutex("orders")
                            .write(text.getBytes(StandardCharsets.UTF_8))
                            .offset());
        }
    }

    /** Returns the first line of the reply to a client without a login. */
    private String listAtProxy() throws IOException {
        try (Socket proxy = new Socket("127.0.0.1", proxyPort)) {
            proxy.getOutputStream().write("*1\r\n$7\r\nFG.LIST\r\n".getBytes(StandardCharsets.US_ASCII));
            return new BufferedReader(new InputStreamReader(proxy.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
        }
    }

    private void awaitStatus(final int exitCode, final String text) {
        final InProcess[] last = {null};
        Await.slowlyUntil(
                () -> {
                    last[0] = InProcess.run("status", "--url", "fencegate://" + members);
                    return last[0].exitCode() == exitCode && last[0].out().contains(text);
                },
                () -> last[0].toString());
    }

    private static void awaitReady(final List<Spawned> servers) throws IOException {
        for (final Spawned server : servers) {
            final String line = server.line();
            assertTrue(line != null && line.startsWith("READY "), server.err());
        }
    }

    private Spawned start(final String command, final int host) throws IOException {
        final Spawned server = Spawned.start(directory, args(command + " --node " + host + " --dir " + dataOf(host)));
        processes.add(server);
        return server;
    }

    private InProcess run(final String command) {
        return InProcess.run(args(command));
    }

    private String[] args(final String command) {
        return (command + " --set cluster.members=" + members + " --set cluster.secret.file=" + secret).split(" ");
    }

    private Path dataOf(final int host) {
        return directory.resolve("host" + host);
    }
}
