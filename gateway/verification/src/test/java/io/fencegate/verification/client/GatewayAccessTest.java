package io.fencegate.verification.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.login.Login;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.access.NamePrefix;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.journal.Floor;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.storage.admission.Endpoints;
import io.fencegate.verification.parts.SmallServers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client library at a real gateway that has credentials: it logs in by itself, as often as it comes. */
@Tag("system")
class GatewayAccessTest {
    private static final String SECRET = "a secret of theirs";
    private static final Principal BOB = new Principal("bob");
    private static final CredentialBook BOOK =
            CredentialBook.NONE.with(BOB, verifier()).limited(BOB, new NamePrefix("orders/"));

    @TempDir
    Path directory;

    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private volatile CredentialBook book = BOOK;
    private MediaDriver driver;
    private GatewayConfig config;
    private Gateway gateway;
    private String udp;

    @BeforeEach
    void start() {
        driver = SmallServers.driver(directory.resolve("aeron"));
        final int port = PortFinder.inARow("localhost", 2);
        final String requests = "localhost:" + port;
        final String answers = "localhost:" + (port + 1);
        udp = "aeron:udp?endpoint=" + requests + "|control=" + answers;
        config = SmallServers.gateway(
                        driver.aeronDirectoryName(),
                        new Endpoints(true, requests, answers),
                        directory.resolve("journal"),
                        SealKey.Source.of())
                .withCredentials(() -> book);
        launch();
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(gateway, driver);
        assertTrue(failures.isEmpty(), failures::toString);
    }

    @Test
    void aClientLogsInAndComesBackAndUsesItsOwnNames() {
        try (FencegateClient bob =
                connect(config(udp).withLogin(Login.of("bob", SECRET).requiringServerSignature()))) {
            final FencedWriter writer = bob.open(grant(bob, "orders/1"));
            writer.write(bytes("one"));
            assertEquals(Verdict.NOT_ALLOWED, refusal(() -> bob.open(grant(bob, "bills/1"))));
            assertEquals(Verdict.NOT_ALLOWED, refusal(() -> bob.read("bills/1")));
            assertEquals(Verdict.NOT_ALLOWED, refusal(() -> replay(bob, "bills/1")));

            gateway.close();
            launch();

            writer.write(bytes("two"));
            assertEquals(List.of("one", "two"), replay(bob, "orders/1"));
        }
    }

    @Test
    void whoIsNotLetInIsToldWhyAndMayTryAgain() {
        try (FencegateClient nobody = connect(config("aeron:ipc"));
                FencegateClient alice = connect(config("aeron:ipc").withCredentials("alice", SECRET))) {
            assertEquals(Verdict.LOGIN_REQUIRED, refusal(() -> nobody.open(grant(nobody, "orders/1"))));
            assertEquals(Verdict.LOGIN_REQUIRED, refusal(() -> replay(nobody, "orders/1")));
            assertEquals(Verdict.WRONG_CREDENTIALS, refusal(() -> alice.read("orders/1")));
            assertEquals(Verdict.WRONG_CREDENTIALS, refusal(() -> replay(alice, "orders/1")));

            book = BOOK.with(new Principal("alice"), verifier());

            final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
            while (refusal(() -> alice.read("orders/1")) != Verdict.UNKNOWN_RESOURCE) {
                assertTrue(System.nanoTime() - deadlineNs < 0, "she is never let in");
                Thread.yield();
            }
        }
    }

    private void launch() {
        gateway = Gateway.launch(config, Floor.NOTHING_LOST, (agent, cause) -> failures.add(cause));
    }

    private ClientConfig config(final String channel) {
        return ClientConfig.of(driver.aeronDirectoryName()).withGateway(channel);
    }

    private static FencegateClient connect(final ClientConfig config) {
        return FencegateClient.connect(config);
    }

    private static Grant grant(final FencegateClient client, final String resource) {
        return new Grant(resource, Token.of(1, 1), client.clientId(), 20_000, 0);
    }

    private static List<String> replay(final FencegateClient client, final String resource) {
        final List<String> payloads = new ArrayList<>();
        try (RecordReplay replay = client.replay(ReplayRange.of(resource))) {
            replay.readAll(record -> payloads.add(record.payload()
                    .getStringWithoutLengthAscii(0, record.payload().capacity())));
        }
        return payloads;
    }

    private static Verdict refusal(final Runnable call) {
        return assertThrows(RefusedException.class, call::run).verdict();
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static LoginVerifier verifier() {
        return LoginVerifier.of(bytes(SECRET), new byte[LoginVerifier.SALT_LENGTH], LoginVerifier.ITERATIONS_MIN);
    }
}
