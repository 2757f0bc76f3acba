package io.fencegate.verification.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Token;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.journal.disk.FileSystemKind;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.StoredCeiling;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.MemoryTempDirFactory;
import io.fencegate.verification.parts.Nodes;
import io.fencegate.verification.parts.SmallServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A holder of the thread-safe API, while a gateway with a token ceiling crashes with and without its witness. */
@Tag("system")
class LostWitnessTest {
    private static final SealKey.Source KEYS = SealKey.Source.of(SealKey.parse("000102030405060708090a0b0c0d0e0f"));
    private static final int HEADROOM = 100_000;
    private static final byte[] PAYLOAD = {1};

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    @TempDir(factory = MemoryTempDirFactory.InEveryProfile.class)
    private Path directory;

    private JournalDirectory journal;
    private Nodes nodes;
    private MediaDriver driver;
    private Gateway gateway;
    private FencegateConnection connection;

    @BeforeEach
    void start() throws IOException {
        assumeTrue(FileSystemKind.below(directory).isMemory(), "the Aeron directory is not on a tmpfs");
        journal = new JournalDirectory(directory.resolve("journal"));
        nodes = new Nodes(1, directory.resolve("sequencer"), KEYS);
        driver = SmallServers.driver(directory.resolve("aeron"));
        launch(Floor.NOTHING_LOST);
        new LocalEndpoints(driver.aeronDirectoryName(), nodes.ingressEndpoints(), "aeron:ipc").write(directory);
        connection = FencegateConnection.connect(ConnectionString.LOCAL + "?timeout=60s&dir=" + directory);
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(connection, gateway, driver, nodes);
        assertEquals(List.of(), failures);
    }

    @Test
    void theLockIsLostOnlyWithTheWitnessAndTheNextAcquireHeals() throws Exception {
        final CompletableFuture<LockLostException> lost = new CompletableFuture<>();
        final long ceiling;
        try (HeldLock held = connection.lock("orders", Duration.ofHours(1)).acquire()) {
            held.onLost(lost::complete);
            held.write(PAYLOAD);
            crashAndRestart(true);
            assertEquals(2, held.write(PAYLOAD).sequence());

            ceiling = crashAndRestart(false);
            // The write is in doubt if it is sent before the client has noticed the restart.
            assertThrows(FencegateException.class, () -> held.write(PAYLOAD));
            final Throwable cause = lost.get(60, TimeUnit.SECONDS).getCause();
            final StaleTokenException refusal = assertInstanceOf(StaleTokenException.class, cause);
            assertEquals(ceiling + 1, refusal.fenceToken());
            assertFalse(held.isHeld());
        }

        try (HeldLock healed = connection.lock("orders").acquire()) {
            assertTrue(Token.term(healed.token()) > Token.term(ceiling));
            assertEquals(2, healed.write(PAYLOAD).offset());
        }
        gateway.close();
        assertTrue(JournalVerifier.verify(journal.root()).isIntact());
    }

    /** Puts back the files that a clean stop removes and a crash leaves. Returns the ceiling. */
    private long crashAndRestart(final boolean keepsWitness) throws IOException {
        Await.until(() -> {
            connection.lock("other").acquire().close();
            return StoredCeiling.read(journal).token() > 0;
        });
        final StoredCeiling ceiling = StoredCeiling.read(journal);
        final byte[] stored = Files.readAllBytes(journal.ceiling());
        final byte[] witnessed = Files.readAllBytes(ceiling.witness());
        gateway.close();
        Files.write(journal.ceiling(), stored);
        if (keepsWitness) {
            Files.write(ceiling.witness(), witnessed);
        }
        launch(Floor.NOT_GIVEN);
        return ceiling.token();
    }

    private void launch(final Floor floor) {
        final GatewayConfig small = SmallServers.gateway(driver.aeronDirectoryName(), journal.root(), KEYS);
        final GatewayConfig config = new GatewayConfig(
                small.aeronDirectory(),
                small.endpoints(),
                small.journal().withCeilingHeadroom(HEADROOM),
                small.durability(),
                small.fences(),
                small.sessions(),
                small.threading(),
                small.keys(),
                small.credentials(),
                small.scope());
        gateway = Gateway.launch(config, floor, (agent, cause) -> failures.add(cause));
    }
}
