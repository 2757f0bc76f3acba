package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.journal.Floor;
import io.fencegate.journal.disk.FileSystemKind;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.fencelog.StoredCeiling;
import io.fencegate.journal.recovery.EntryView;
import io.fencegate.storage.SchedulerMode;
import io.fencegate.storage.Threading;
import io.fencegate.storage.durability.Durability;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.MemoryTempDirFactory;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What clients see of a gateway with a token ceiling. */
@Tag("system")
class CeilingWireTest {
    private static final SealKey KEY = SealKey.parse("000102030405060708090a0b0c0d0e0f");
    private static final UnsafeBuffer NAME = new UnsafeBuffer("orders".getBytes(StandardCharsets.UTF_8));
    private static final String OPENED = "Opened OPENED";
    private static final int HEADROOM = 100_000;
    private static final int WAITING = 6;
    private static final long FIRST = Token.of(1, 1);

    @TempDir(factory = MemoryTempDirFactory.InEveryProfile.class)
    private Path directory;

    private WireFixture fixture;
    private JournalDirectory journal;
    private volatile boolean isSyncStalled;

    @BeforeEach
    void start() throws IOException {
        assumeTrue(FileSystemKind.below(directory).isMemory(), "the Aeron directory is not on a tmpfs");
        fixture = new WireFixture(directory);
        fixture.keys = SealKey.Source.of(KEY);
        fixture.ceilingHeadroom = HEADROOM;
        journal = new JournalDirectory(fixture.journal());
    }

    @AfterEach
    void stop() {
        isSyncStalled = false;
        CloseHelper.close(fixture);
    }

    @Test
    void opensBelowTheCeilingNeedNoSyncAndOneAboveItDoes() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            final long token = openUntilUnsynced(alice);
            final long synced = syncedOffset();
            for (long next = token + 1; next < token + 10; next++) {
                assertEquals(OPENED, open(alice, next).brief());
                assertEquals(OPENED, open(alice, next).brief());
            }
            assertEquals(synced, syncedOffset());

            assertEquals(OPENED, open(alice, Token.of(2, 1)).brief());
            Await.until(() -> syncedOffset() > synced);
            Await.until(() -> StoredCeiling.read(journal).token() == Token.of(2, 1) + HEADROOM);
        }
    }

    @Test
    void aCleanRestartLeavesTheHolderUndisturbed() {
        fixture.launch();
        final long token;
        try (WireClient alice = fixture.welcomed(ALICE)) {
            token = openUntilUnsynced(alice);
        }
        fixture.closeGateway();
        assertFalse(Files.exists(journal.ceiling()));

        fixture.launch(Floor.NOT_GIVEN);
        try (WireClient alice = fixture.welcomed(ALICE)) {
            assertEquals("OpenRefused STALE_TOKEN", open(alice, token - 1).brief());
            assertEquals(OPENED, open(alice, token).brief());
        }
    }

    @Test
    void afterARebootTheRefusalProvesATokenAboveTheCeiling() throws IOException {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            open(alice, FIRST);
        }
        Await.until(() -> StoredCeiling.read(journal).token() == FIRST + HEADROOM);
        final byte[] ceiling = Files.readAllBytes(journal.ceiling());
        fixture.closeGateway();
        Files.write(journal.ceiling(), ceiling);

        fixture.launch(Floor.NOT_GIVEN);
        try (WireClient alice = fixture.welcomed(ALICE)) {
            final long floor = FIRST + HEADROOM + 1;
            final Reply refused = open(alice, FIRST);
            assertEquals("OpenRefused STALE_TOKEN", refused.brief());
            assertEquals(Sealer.of(KEY).proof(floor, 0, NAME, 0, NAME.capacity()), refused.get("proof"));
            assertEquals(
                    "WriteRefused STALE_TOKEN", alice.write(0, FIRST, 1, "late").brief());
            assertEquals("OpenRefused STALE_TOKEN", open(alice, floor - 1).brief());
            assertEquals(OPENED, open(alice, floor).brief());
        }
    }

    @Test
    void aGatewayThatIsAboutToHaltSyncsItsFencesAndRetiresTheCeiling() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            openUntilUnsynced(alice);

            assertTrue(fixture.gateway.retireCeiling());
            assertEquals(0, StoredCeiling.read(journal).token());
            assertTrue(syncedOffset() >= witnessed());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"no key", "external tokens", "disk", "no headroom"})
    void everyOpenIsSyncedWith(final String reason) {
        switch (reason) {
            case "no key" -> fixture.keys = SealKey.Source.of();
            case "external tokens" -> fixture.scope = new GatewayScope(IssuerRule.parse("etcd"), Partition.WHOLE);
            case "disk" -> fixture.durability = Durability.DISK;
            default -> fixture.ceilingHeadroom = 0;
        }
        fixture.launch();

        assertFalse(Files.exists(journal.ceiling()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, HEADROOM})
    void opensThatWaitTogetherShareOneSync(final int headroom) {
        final AtomicInteger busyCycles = new AtomicInteger();
        final AtomicBoolean isStanding = new AtomicBoolean();
        fixture.ceilingHeadroom = headroom;
        fixture.threading = new Threading(
                SchedulerMode.DEDICATED,
                Threading.SHARED.sleepMaxNs(),
                Threading.SHARED.eventLoop(),
                () -> stalling(isStanding, busyCycles),
                Threading.SHARED.admission(),
                Thread::new,
                false);
        isSyncStalled = true;
        fixture.launch();
        Await.until(isStanding::get);
        try (WireClient alice = fixture.welcomed(ALICE)) {
            for (int i = 0; i < WAITING; i++) {
                sendOpen(alice, FIRST + i);
            }
            Await.until(() -> entries() == WAITING);
            assertNull(alice.tryReply());

            isSyncStalled = false;
            for (int i = 1; i < WAITING; i++) {
                assertEquals("OpenRefused STALE_TOKEN", alice.reply().brief());
            }
            assertEquals(OPENED, alice.reply().brief());
        }
        fixture.closeGateway();

        assertTrue(busyCycles.get() <= (headroom == 0 ? 1 : 2), "one sync, and one ceiling: " + busyCycles);
    }

    private IdleStrategy stalling(final AtomicBoolean isStanding, final AtomicInteger busyCycles) {
        final IdleStrategy idle = WireFixture.idle();
        return new WorkCountIdleStrategy(workCount -> {
            busyCycles.addAndGet(workCount);
            while (isSyncStalled) {
                isStanding.set(true);
                idle.idle();
            }
            idle.idle(workCount);
        });
    }

    /** The ceiling is in use a moment after it is on disk. Returns the first token that did not wait. */
    private long openUntilUnsynced(final WireClient client) {
        open(client, FIRST);
        Await.until(() -> StoredCeiling.read(journal).token() > 0);
        final long[] token = {FIRST};
        Await.until(() -> open(client, ++token[0]).brief().equals(OPENED) && witnessed() > 0);
        return token[0];
    }

    private long witnessed() {
        try {
            final byte[] witness =
                    Files.readAllBytes(StoredCeiling.read(journal).witness());
            return new UnsafeBuffer(witness).getLong(24);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long syncedOffset() {
        try (FenceLogFiles files = FenceLogFiles.open(journal)) {
            return files.syncedOffset();
        }
    }

    private int entries() {
        try (FenceLogFiles files = FenceLogFiles.open(journal)) {
            int count = 0;
            while (files.next(new EntryView())) {
                count++;
            }
            return count;
        }
    }

    private static Reply open(final WireClient client, final long token) {
        sendOpen(client, token);
        return client.reply();
    }

    private static void sendOpen(final WireClient client, final long token) {
        client.sendOpen("orders", token, Sealer.of(KEY).seal(token, ALICE, NAME, 0, NAME.capacity()));
    }
}
