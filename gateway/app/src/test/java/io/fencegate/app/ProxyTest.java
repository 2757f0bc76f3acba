package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.testsupport.Await;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code fencegate proxy} as an operator and a client on a plain socket see it. */
@Tag("system")
@Timeout(300)
class ProxyTest {
    private static final String LISTEN = "--listen=127.0.0.1:0";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            proxy | pass --listen HOST:PORT
            proxy --listen=7379 | expected host:port
            proxy --listen=0.0.0.0:0 | needs TLS and logins
            proxy --listen=127.0.0.1:0 --set=proxy.tls.key=key | must be set together
            proxy --listen=127.0.0.1:0 --set=proxy.tls.client.ca=ca | client certificates need TLS
            proxy --listen=127.0.0.1:0 --set=client.gateway.channel=aeron:ipc | needs a sequencer and a gateway
            proxy --listen=127.0.0.1:0 --set=proxy.tls.certificate=c --set=proxy.tls.key=k | does not exist
            up --set=proxy.listen=0.0.0.0:0 | needs TLS and logins
            up --set=proxy.listen=127.0.0.1:0 --set=tokens.issuer=etcd | the proxy needs a sequencer
            up --set=proxy.listen=127.0.0.1:0 --set=proxy.login.required=true | set sequencer.credentials.file
            """)
    void invalidSettingsAreRefusedBeforeAnythingStarts(final String line, final String cause) {
        final InProcess refused = run(line.split(" "));

        assertEquals(2, refused.exitCode(), refused.err());
        assertTrue(refused.err().contains(cause), refused.err());
        assertFalse(Files.exists(system()));
    }

    @Test
    void anAddressInUseOrAMissingCertificateIsRefusedAndLeavesNoProxyToMiss() throws IOException {
        final String gateway = "--set=client.gateway.channel=aeron:ipc";
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            // No media driver runs in the directory, so nothing is sent to this address.
            final String address = "127.0.0.1:" + taken.getLocalPort();
            final String sequencer = "--set=client.sequencer.endpoints=0=" + address;

            final InProcess inUse = run("proxy", "--listen=" + address, sequencer, gateway);
            assertEquals(2, inUse.exitCode(), inUse.err());
            assertTrue(inUse.err().contains("cannot listen on proxy.listen=" + address), inUse.err());

            final String missing = directory.resolve("missing.pem").toString();
            final String certificate = "--set=proxy.tls.certificate=" + missing;
            final InProcess noFile =
                    run("proxy", LISTEN, sequencer, gateway, certificate, "--set=proxy.tls.key=" + missing);
            assertEquals(2, noFile.exitCode(), noFile.err());
            assertTrue(noFile.err().contains(missing), noFile.err());
        }
        assertEquals("", run("status", "--local", "proxy").out());
    }

    @Test
    void aProxyBesideUpServesAPrincipalAndOutlivesItsServers() throws Exception {
        final Path credentials = directory.resolve("credentials");
        final Path login = directory.resolve("alice.login");
        assertEquals(
                0,
                InProcess.run("credentials", credentials.toString(), "add", "alice", "--client=" + login, "--prefix=a/")
                        .exitCode());
        final String secret = Files.readString(login).strip().split(":")[1];

        try (Spawned proxy = start("proxy", LISTEN, "--set=proxy.login.required=true")) {
            proxy.awaitErr("the proxy waits for fencegate up");
            awaitHealth("STARTING");
            final int port;
            final String ticket;
            try (Spawned up = up(credentials)) {
                final String ready = proxy.line();
                assertTrue(ready != null && ready.startsWith("READY role=proxy proxy.listen=127.0.0.1:"), proxy.err());
                port = Integer.parseInt(ready.substring(ready.lastIndexOf(':') + 1));
                ticket = useAsAlice(port, secret, "--credentials=" + login);
                useTheCliThrough("fencegate+tcp://127.0.0.1:" + port, "--credentials=" + login);
                assertMonitored(port);
                assertFalse(Files.readString(classLog()).contains("io.netty."), "up loads Netty without a proxy");
                up.terminate();
                assertEquals(0, up.awaitExit());
            }

            try (Spawned up = up(credentials)) {
                Await.slowlyUntil(() -> canAppend(port, secret, ticket), () -> "the proxy did not follow up");
                awaitHealth("READY");
                proxy.terminate();
                assertEquals(0, proxy.awaitExit(), proxy.err() + up.err());
            }
            assertTrue(proxy.err().contains("proxy has stopped"), proxy.err());
            assertTrue(
                    proxy.err()
                            .matches(
                                    "(?s).*WRONG_CREDENTIALS principal= omitted=0 address=127.0.0.1:\\d+ subject=proxy.*"),
                    proxy.err());
            assertFalse(proxy.err().contains(secret), proxy.err());
            assertFalse(proxy.err().contains(ticket), proxy.err());
            assertFalse(Files.exists(system().resolve("proxy0.counters"), LinkOption.NOFOLLOW_LINKS));
        }
    }

    private static void useTheCliThrough(final String url, final String login) {
        final Map<String, String> environment = Map.of("FENCEGATE_URL", url);
        final InProcess anonymous = InProcess.run(environment, "", "acquire", "a/cli");
        assertTrue(anonymous.err().contains("LOGIN_REQUIRED"), anonymous.err());
        assertEquals(2, InProcess.run(environment, "", "status").exitCode());

        final String ticket = InProcess.run(environment, "", "acquire", "a/cli", "--ttl=10m", login)
                .out()
                .strip();
        final InProcess written = InProcess.run(environment, "x\ny\n", "write", "a/cli", "--ticket", ticket, login);
        assertEquals(0, written.exitCode(), written.err());
        assertEquals(
                "y",
                InProcess.run(environment, "", "read", "a/cli", login).out().strip());
        assertEquals(
                "x\ny\n",
                InProcess.run(environment, "", "read", "a/cli", "--all", login).out());
        assertTrue(InProcess.run(environment, "", "list", login).out().contains("a/cli"));
        assertEquals(0, InProcess.run(environment, "", "release", ticket, login).exitCode());
    }

    /** Returns a ticket whose resource has two records. */
    private String useAsAlice(final int port, final String secret, final String login) throws IOException {
        try (Connection alice = new Connection(port)) {
            assertTrue(alice.call("FG.GET", "a/1").get(0).startsWith("-NOAUTH "));
            assertTrue(alice.call("AUTH", secret, "alice").get(0).startsWith("-WRONG_CREDENTIALS "));
            assertEquals(List.of("+OK"), alice.call("AUTH", "alice", secret));
            assertTrue(alice.call("FG.ACQUIRE", "b/1", "600000").get(0).startsWith("-NOT_ALLOWED "));
            assertTrue(alice.call("FG.GET", "b/1").get(0).startsWith("-NOT_ALLOWED "));

            final String ticket = alice.call("FG.ACQUIRE", "a/1", "600000").get(0);
            assertEquals(List.of(":0"), alice.call("FG.APPEND", ticket, "0", "from the proxy"));
            assertEquals(1, run("acquire", "a/1", login).exitCode());
            final InProcess written =
                    InProcess.run(Map.of(), "from the CLI\n", withDirectory("write", "a/1", "--ticket", ticket, login));
            assertEquals(0, written.exitCode(), written.err());
            assertEquals("from the CLI", alice.call("FG.GET", "a/1").get(2));
            final String audit =
                    InProcess.run("audit", system().toString(), "--json").out();
            assertTrue(audit.lines().anyMatch(row -> row.matches(".*\"a/1\".*\"principal\":\"alice\".*")), audit);

            final String fromCli =
                    run("acquire", "a/2", "--ttl=10m", login).out().strip();
            assertEquals(List.of("nil"), alice.call("FG.ACQUIRE", "a/2", "600000"));
            assertEquals(List.of(":0"), alice.call("FG.APPEND", fromCli, "*", "x"));
            assertEquals(List.of("+OK"), alice.call("FG.RELEASE", fromCli));
            return ticket;
        }
    }

    private void assertMonitored(final int port) throws IOException {
        awaitHealth("READY");
        try (Spawned stat = start("stat", "--metrics=127.0.0.1:0")) {
            stat.awaitErr("/metrics");
            final String url = stat.err().replaceFirst("(?s).*(http://\\S+)/metrics.*", "$1");
            Await.slowlyUntil(
                    () -> get(url + "/metrics").contains("fencegate_proxy_login_failures_total{name=\"node0\"} 1.0"),
                    () -> "the failed login is not counted");
            final String metrics = get(url + "/metrics");
            assertTrue(metrics.contains("# TYPE fencegate_proxy_connections gauge"), metrics);
            assertTrue(metrics.contains("listen=\"127.0.0.1:" + port + "\""), metrics);
            assertEquals("proxy node0 READY\n", get(url + "/health/ready/proxy"));
        }
    }

    /** The proxy closes its connections when it learns the servers' new ports. */
    private static boolean canAppend(final int port, final String secret, final String ticket) {
        try (Connection alice = new Connection(port)) {
            return alice.call("AUTH", "alice", secret).equals(List.of("+OK"))
                    && alice.call("FG.APPEND", ticket, "2", "later").equals(List.of(":2"));
        } catch (final IOException closed) {
            return false;
        }
    }

    private void awaitHealth(final String state) {
        Await.slowlyUntil(
                () -> run("status", "--local", "proxy").out().matches("(?s)[^\n]*\nproxy 0 +" + state + " [^\n]*\n"),
                () -> run("status", "--local", "proxy").toString());
    }

    private Spawned up(final Path credentials) throws IOException {
        final String[] args = withDirectory(
                "up",
                "--nodes=1",
                "--set=sequencer.credentials.file=" + credentials,
                "--set=gateway.credentials.file=" + credentials);
        final List<String> jvm = FencegateJvm.command("-Xlog:class+load:file=" + classLog());
        final Spawned up = Spawned.startUnder(List.of(), jvm, directory, Map.of(), args);
        assertNotNull(up.line(), up.err());
        return up;
    }

    private Spawned start(final String... args) throws IOException {
        return Spawned.start(directory, withDirectory(args));
    }

    private InProcess run(final String... args) {
        return InProcess.run(withDirectory(args));
    }

    private String[] withDirectory(final String... args) {
        return Stream.concat(Stream.of(args), Stream.of("--dir=" + system())).toArray(String[]::new);
    }

    private Path system() {
        return directory.resolve("system");
    }

    private Path classLog() {
        return directory.resolve("classes.log");
    }

    private static String get(final String url) throws IOException {
        try (InputStream body = URI.create(url).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Speaks enough RESP2 for arguments and replies of one line. */
    static final class Connection implements AutoCloseable {
        private final Socket socket;
        private final BufferedReader in;

        Connection(final int port) throws IOException {
            socket = new Socket("127.0.0.1", port);
            in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        }

        /** Returns the reply's values, flattened. All but strings and null keep the character of their type. */
        List<String> call(final String... words) throws IOException {
            final StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
            for (final String word : words) {
                request.append("$" + word.length() + "\r\n" + word + "\r\n");
            }
            socket.getOutputStream().write(request.toString().getBytes(StandardCharsets.UTF_8));
            final List<String> values = new ArrayList<>();
            for (int left = 1; left > 0; left--) {
                final String line = in.readLine();
                if (line == null) {
                    throw new EOFException();
                } else if (line.startsWith("*")) {
                    left += Integer.parseInt(line.substring(1));
                } else if (line.startsWith("$")) {
                    values.add(line.equals("$-1") ? "nil" : in.readLine());
                } else {
                    values.add(line);
                }
            }
            return values;
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
