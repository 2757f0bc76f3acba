package io.fencegate.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.output.ServerLog;
import io.fencegate.assembly.EmbeddedDeployment;
import io.fencegate.assembly.config.LogFormat;
import io.fencegate.assembly.secret.PrivateFile;
import io.fencegate.client.ClientConfig;
import io.fencegate.core.access.Principal;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.proxy.Proxy;
import io.fencegate.proxy.ProxyConfig;
import io.fencegate.proxy.engine.ClientBackend;
import io.fencegate.testsupport.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a command prints, and what the servers log, when a login fails. */
@Tag("system")
class RefusedLoginsTest {
    private static final CredentialBook BOOK = CredentialBook.NONE.with(
            new Principal("alice"),
            LoginVerifier.of(
                    "the-right-secret".getBytes(UTF_8),
                    new byte[LoginVerifier.SALT_LENGTH],
                    LoginVerifier.ITERATIONS_MIN));

    private final ByteArrayOutputStream logged = new ByteArrayOutputStream();

    @TempDir
    private Path directory;

    @Test
    void aWrongSecretIsNeitherAnOutageNorAMissingSignature() throws IOException {
        try (EmbeddedDeployment servers = start(BOOK)) {
            for (final InProcess refused : runWithWrongSecret(servers)) {
                assertTrue(refused.err().contains("login failed; check that the login file"), refused::toString);
                assertFalse(refused.err().contains("unreachable"), refused::toString);
                assertFalse(refused.err().contains("signature"), refused::toString);
            }
        }
    }

    @Test
    void aServerWithoutCredentialsIsNamedAsTheCause() throws IOException {
        try (EmbeddedDeployment servers = start(CredentialBook.NONE)) {
            for (final InProcess refused : runWithWrongSecret(servers)) {
                assertTrue(refused.err().contains("did not sign the login"), refused::toString);
                assertTrue(refused.err().contains("signature=optional"), refused::toString);
                assertFalse(refused.err().contains("login file"), refused::toString);
            }
        }
    }

    @Test
    void aServerWithAnotherSecretFileIsSentToThatFile() throws IOException {
        final Path secret = directory.resolve("cluster.secret");
        assertEquals(
                0,
                run("server secret " + secret + " --client " + directory.resolve("app"))
                        .exitCode());
        try (EmbeddedDeployment servers = start(BOOK)) {
            final InProcess refused = run("init --dir " + directory.resolve("gateway") + " --set cluster.secret.file="
                    + secret + " --set client.sequencer.endpoints="
                    + servers.endpoints().sequencer());

            assertTrue(
                    refused.err()
                            .contains("the sequencer refused the login; check that the cluster's secret file is the"
                                    + " current one, and the same on every host: file=" + secret),
                    refused::toString);
        }
    }

    @Test
    void theGatewayAndTheProxyLogTheAddress() throws IOException {
        final ServerLog log = ServerLog.open(new PrintStream(logged, true, UTF_8), LogFormat.TEXT);
        try (log;
                EmbeddedDeployment servers = start(BOOK);
                Proxy proxy = Proxy.launch(
                        ProxyConfig.of(new InetSocketAddress("127.0.0.1", 0)),
                        ClientBackend.connect(
                                ClientConfig.of(servers.endpoints().aeronDirectory())
                                        .withSequencer(servers.endpoints().sequencer())
                                        .withGateway(servers.endpoints().gateway())),
                        _ -> {})) {
            run("read a --url " + urlOf(servers));
            awaitLine("principal=alice omitted=0 address=127.0.0.1:\\d+ subject=gateway");

            for (final String secret : List.of("short", "the-wrong-secret")) {
                try (Socket client = new Socket("127.0.0.1", proxy.address().getPort())) {
                    final String auth = "*3\r\n$4\r\nAUTH\r\n$5\r\nalice\r\n$" + secret.length() + "\r\n" + secret;
                    client.getOutputStream().write((auth + "\r\n").getBytes(UTF_8));
                    awaitLine("principal= omitted=0 address=127.0.0.1:" + client.getLocalPort() + " subject=proxy");
                }
            }
        }
    }

    private void awaitLine(final String fields) {
        final Pattern line = Pattern.compile("audit: request=login result=WRONG_CREDENTIALS " + fields);
        Await.until(() -> line.matcher(logged.toString(UTF_8)).find(), () -> line + " in " + logged.toString(UTF_8));
    }

    private EmbeddedDeployment start(final CredentialBook credentials) throws IOException {
        PrivateFile.create(directory.resolve("login"), "alice:the-wrong-secret\n");
        return new EmbeddedDeployment(
                Files.createDirectory(directory.resolve("data")), 1, 1, IssuerRule.SEQUENCER, credentials);
    }

    /** The first two log in at the sequencer, and the last at the gateway. */
    private List<InProcess> runWithWrongSecret(final EmbeddedDeployment servers) {
        final List<InProcess> runs = List.of(
                run("audit --follow --url " + urlOf(servers)),
                run("leases --url " + urlOf(servers)),
                run("read a --url " + urlOf(servers)));
        runs.forEach(refused -> assertEquals(1, refused.exitCode(), refused::toString));
        return runs;
    }

    private String urlOf(final EmbeddedDeployment servers) {
        return servers.udpUrl() + "&timeout=1m&credentials=" + directory.resolve("login");
    }

    private static InProcess run(final String words) {
        return InProcess.run(words.split(" "));
    }
}
