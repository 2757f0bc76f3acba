package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.FirewalledNetwork.Command;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an observer of the network learns from three hosts with default settings, whose clients use TLS. */
@Tag("system")
@Tag("full")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SealedTrafficTest {
    private static final String NETWORK = """
            ip link set lo mtu 1500 up && for host in 1 2 3 4; do ip address add 10.1.0.$host/32 dev lo; done &&
            cd $0 && openssl req -config /dev/null -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 2 \\
            -subj /CN=fencegate -addext subjectAltName=IP:10.1.0.1,IP:10.1.0.2,IP:10.1.0.3,IP:10.1.0.4 \\
            -keyout tls.key -out tls.crt 2>openssl.log && echo ready && exec cat
            """;

    private static final String NAME = "payroll-of-december";
    private static final String PAYLOAD = "a-confidential-salary;";
    private static final Pattern GATEWAY_LEADER =
            Pattern.compile("\"role\":\"gateway\".*\"node\":(\\d).*\"leader\":true");

    private final Command[] hosts = new Command[4];

    @TempDir
    private Path directory;

    @TempDir
    private Path memory;

    private FirewalledNetwork network;

    @BeforeEach
    void createCluster() throws Exception {
        network = new FirewalledNetwork(directory, NETWORK, directory.toString());
        run("server secret " + file("secret") + " --client " + file("login"));
        run("server create --members " + list(0, 1, 2) + " --node 0 --dir " + file("host0"));
        for (int host = 0; host < 3; host++) {
            startHost(host, list(0, 1, 2));
        }
        IntStream.range(0, 3).forEach(host -> hosts[host].await("READY role="));
        run("credentials " + file("secret") + " allow app --dir " + file("host0"));
    }

    @AfterEach
    void stop() {
        if (network != null) {
            network.close();
        }
    }

    @Test
    void noPayloadNameOrTicketIsVisibleDuringAFailoverAJournalCopyAndAResize() throws Exception {
        final PacketCapture capture = new PacketCapture(network, directory.resolve("sealed.capture"));
        final String ticket = run("acquire " + NAME + " --ttl 1h " + overTls())
                .lines()
                .filter(line -> line.startsWith("fg1."))
                .findFirst()
                .orElseThrow();
        final Command reader = start("read " + NAME + " --follow " + overTls());
        final Command writer = start("write " + NAME + " --ticket " + ticket + " " + overTls());
        final Thread load = Thread.ofPlatform().start(() -> feed(writer));
        awaitMoreWrites(writer);

        final int leader = gatewayLeader();
        hosts[leader].kill();
        awaitMoreWrites(writer);

        FileTree.delete(directory.resolve("host" + leader));
        startHost(leader, list(0, 1, 2)).await("has copied and verified the journal");
        hosts[leader].await("READY role=");

        startHost(3, list(0, 1, 3)).await("because the cluster does not list it");
        run("server resize " + list(0, 1, 3) + " --secret " + file("secret"));
        awaitMoreWrites(writer);
        run("renew " + ticket + " " + overTls());
        run("backup " + file("host3") + " " + file("backups"));

        writer.kill();
        load.join();
        reader.await(PAYLOAD);
        final String traffic = capture.finish();
        assertTrue(traffic.length() > 4 * reader.output().length(), "each record crosses the network several times");
        assertEquals(List.of(), visibleIn(traffic, ticket));
        assertFalse(run("status " + overTls()).contains("not sealed"));

        assertEquals(List.of("name", "payload", "seal"), visibleOverDirectUdp(ticket));
    }

    /** Shows that the search finds what is not sealed. */
    private List<String> visibleOverDirectUdp(final String ticket) throws Exception {
        final PacketCapture capture = new PacketCapture(network, directory.resolve("direct.capture"));
        final Command writer = start("write " + NAME + " --ticket " + ticket + " --url fencegate://" + list(0, 1, 3)
                + "?timeout=60s&credentials=" + file("login"));
        try (OutputStream lines = writer.process().getOutputStream()) {
            lines.write((PAYLOAD + "\n").getBytes(StandardCharsets.US_ASCII));
        }
        writer.assertExit(0);
        return visibleIn(capture.finish(), ticket);
    }

    private static List<String> visibleIn(final String traffic, final String ticket) {
        final String sealDigits = ticket.split("\\.")[5];
        final byte[] seal = ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(Long.parseUnsignedLong(sealDigits, 16))
                .array();
        final Map<String, String> secrets = Map.of(
                "name", NAME,
                "payload", PAYLOAD,
                "seal", new String(seal, StandardCharsets.ISO_8859_1),
                "ticket", sealDigits);
        return secrets.keySet().stream()
                .filter(kind -> traffic.contains(secrets.get(kind)))
                .sorted()
                .toList();
    }

    /** Some records fit into a datagram, and others need several. */
    private static void feed(final Command writer) {
        try (OutputStream lines = writer.process().getOutputStream()) {
            for (int line = 0; writer.process().isAlive(); line++) {
                lines.write((PAYLOAD.repeat(line % 10 == 0 ? 200 : 2) + "\n").getBytes(StandardCharsets.US_ASCII));
                lines.flush();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
        } catch (final IOException killed) {
            // The test has ended the writer, or reports that it has failed.
        }
    }

    private static void awaitMoreWrites(final Command writer) {
        final long before = writer.output().lines().count();
        Await.slowlyUntil(
                () -> writer.output().lines().count() > before + 100,
                () -> writer.output().lines().skip(Math.max(0, before - 1)).collect(Collectors.joining("\n")));
    }

    private int gatewayLeader() throws Exception {
        final String status = run("status --json " + overTls());
        final Matcher leader = GATEWAY_LEADER.matcher(status);
        assertTrue(leader.find(), status);
        return Integer.parseInt(leader.group(1));
    }

    private Command startHost(final int host, final String members) throws IOException {
        hosts[host] = start("server --members " + members + " --node " + Math.min(host, 2) + " --secret "
                + file("secret") + " --dir " + file("host" + host) + " --listen " + list(host) + ":7379"
                + " --set proxy.tls.certificate=" + file("tls.crt") + " --set proxy.tls.key=" + file("tls.key")
                + " --set memory.directory=" + memory);
        return hosts[host];
    }

    private String overTls() {
        return "--url fencegate+tls://" + list(0, 1, 2) + "?timeout=60s&ca=" + file("tls.crt") + "&credentials="
                + file("login");
    }

    private String run(final String line) throws IOException, InterruptedException {
        final Command command = start(line);
        command.assertExit(0);
        return command.output();
    }

    private Command start(final String line) throws IOException {
        return network.start(List.of(line.split(" ")));
    }

    private Path file(final String name) {
        return directory.resolve(name);
    }

    private static String list(final int... hosts) {
        return IntStream.of(hosts).mapToObj(host -> "10.1.0." + (host + 1)).collect(Collectors.joining(","));
    }
}
