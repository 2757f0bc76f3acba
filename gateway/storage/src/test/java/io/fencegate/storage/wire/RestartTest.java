package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.BOB;
import static io.fencegate.storage.wire.WireFixture.PAYLOAD_LENGTH_MAX;
import static io.fencegate.storage.wire.WireFixture.T1;
import static io.fencegate.storage.wire.WireFixture.T2;
import static io.fencegate.storage.wire.WireFixture.T3;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Subscription;
import io.fencegate.codecs.wire.HelloEncoder;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.journal.Floor;
import io.fencegate.journal.FloorMissingException;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.JournalInUseException;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.Gateway;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.storage.recovery.FenceLimitsException;
import io.fencegate.storage.recovery.ScopeMismatchException;
import io.fencegate.storage.recovery.SealKeyMissingException;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway that comes back knows every fence and every last record, and nobody's session. */
@Tag("system")
class RestartTest {
    @TempDir
    Path directory;

    private WireFixture fixture;

    @BeforeEach
    void start() throws Exception {
        fixture = new WireFixture(directory);
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void theJournalOfAnotherPartitionIsRefusedBeforeItGetsAFloor() {
        fixture.scope = new GatewayScope(IssuerRule.SEQUENCER, new Partition(0, 2));
        fixture.launch().closeGateway();

        fixture.scope = new GatewayScope(IssuerRule.SEQUENCER, new Partition(1, 2));
        assertThrows(ScopeMismatchException.class, () -> fixture.launch(new Floor(T3)));

        assertEquals(0, JournalIdentity.storedFloor(fixture.journal()));
    }

    @Test
    void fencesAndRecordsComeBackAndTheHolderGoesOnExactlyOnce() {
        fixture.launch();
        final Reply before;
        final long journalId;
        try (WireClient alice = fixture.ipc(ALICE);
                WireClient bob = fixture.welcomed(BOB)) {
            final Reply welcome = alice.hello();
            journalId = welcome.get("journalId");
            alice.open("orders", T1);
            alice.write(0, T1, 1, "one");
            alice.open("orders", T2);
            alice.write(0, T2, 1, "two");
            before = alice.write(0, T2, 2, "three");
            bob.open("bills", T3);
        }

        fixture.closeGateway();
        fixture.launch();

        assertEquals(2, fixture.gateway.report().generation());
        assertEquals(2, fixture.gateway.report().resources());
        assertEquals(7, fixture.gateway.report().records());
        try (WireClient alice = fixture.ipc(ALICE)) {
            final Reply welcome = alice.hello();
            assertEquals(journalId, welcome.get("journalId"));
            assertEquals(2, welcome.get("generation"));
            assertEquals(2L << 32 | 1, welcome.get("session"));
            assertEquals(
                    "WriteRefused NOT_OPEN",
                    alice.write(0, T2, 3, "nobody owns it").brief());
            assertEquals("OpenRefused STALE_TOKEN", alice.open("orders", T1).brief());
            assertEquals("OpenRefused STALE_TOKEN", alice.open("bills", T2).brief());

            assertEquals("three", new String(alice.read("orders").payload, StandardCharsets.UTF_8));
            final Reply opened = alice.open("orders", T2);
            assertEquals(2, opened.get("sequenceLast"));
            assertEquals(1, opened.get("lastGeneration"));
            assertEquals(before.get("position"), opened.get("lastPosition"));
            assertEquals(
                    PayloadCrc.fold(PayloadCrc.fold(0, crcOf("two")), crcOf("three")), (int) opened.get("runningCrc"));
            assertEquals(
                    "WriteAccepted DUPLICATE", alice.write(0, T2, 2, "three").brief());
            final Reply four = alice.write(0, T2, 3, "four");
            assertEquals("WriteAccepted ACCEPTED", four.brief());
            assertEquals(2, four.get("generation"));
            assertTrue(four.get("position") > before.get("position"));
        }
    }

    private static int crcOf(final String payload) {
        final byte[] bytes = payload.getBytes(StandardCharsets.UTF_8);
        return new PayloadCrc().compute(new UnsafeBuffer(bytes), 0, bytes.length);
    }

    @Test
    void aGatewayIsClosedOnce() {
        final Gateway first = fixture.launch().gateway;
        first.close();
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("orders", T1);

            first.close();

            assertThrows(
                    JournalInUseException.class,
                    () -> Gateway.launch(fixture.config(), Floor.NOTHING_LOST, (agent, cause) -> {}),
                    "the successor keeps the journal's lock");
            assertEquals("WriteAccepted ACCEPTED", alice.write(0, T1, 1, "x").brief());
        }
    }

    @Test
    void aClientOfTheGatewayBeforeMustConnectAnew() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("orders", T1);
            fixture.closeGateway();
            fixture.launch();
            Await.until("it is sent away", () -> !alice.requests.isConnected() && !alice.answers.isConnected());
        }
        try (WireClient alice = fixture.welcomed(ALICE)) {
            assertEquals("Opened", alice.open("orders", T1).name);
        }
    }

    @Test
    void aClientWhoseMessagesBeganElsewhereIsNeverWelcomed() {
        try (WireClient alice = fixture.ipc(ALICE);
                Subscription before = fixture.aeron.addSubscription("aeron:ipc", 2001)) {
            // As if a gateway had been killed: it read some of the client's messages, and is still connected.
            alice.sendHello(1);
            Await.until("it was read", () -> before.poll((b, offset, length, h) -> {}, 1) == 1);
            fixture.launch();
            Await.until("it is sent away", () -> {
                alice.trySend(8 + HelloEncoder.BLOCK_LENGTH);
                before.poll((b, offset, length, h) -> {}, 10);
                return !alice.requests.isConnected();
            });
            assertNull(alice.tryReply());
        }
    }

    @Test
    void nobodyIsForgottenWhileOthersAreSentAway() {
        final List<WireClient> clients = new ArrayList<>();
        try (Subscription before = fixture.aeron.addSubscription("aeron:ipc", 2001)) {
            for (int i = 0; i < 3; i++) {
                final WireClient left = fixture.ipc(ALICE + i);
                clients.add(left);
                left.sendHello(1);
                Await.until("it was read", () -> before.poll((b, offset, length, h) -> {}, 1) == 1);
                clients.add(fixture.ipc(BOB + i));
            }
            fixture.launch();
            for (int i = 1; i < clients.size(); i += 2) {
                assertEquals("Welcome", clients.get(i).hello().name);
            }
        } finally {
            CloseHelper.closeAll(clients);
        }
    }

    @Test
    void aSessionThatEndsOwnsNothingAnyMore() {
        fixture.launch();
        try (WireClient again = fixture.welcomed(ALICE)) {
            try (WireClient alice = fixture.welcomed(ALICE)) {
                alice.open("orders", T1);
                assertEquals(
                        "WriteRefused NOT_OWNER", again.write(0, T1, 1, "x").brief());
                alice.sendGoodbye();
                Await.until("the goodbye", () -> fixture.gateway.counters().get(GatewayCounter.SESSIONS) == 1);
            }
            assertEquals("WriteRefused NOT_OPEN", again.write(0, T1, 1, "x").brief());
        }
    }

    @Test
    void aJournalInUseIsLeftAloneAndItsClientsDoNotNotice() throws IOException {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("orders", T1);
            final Path errors = Path.of(fixture.config().aeronDirectory(), "fencegate-gateway-errors.dat");
            final Object inode = Files.getAttribute(errors, "unix:ino");
            assertThrows(
                    JournalInUseException.class,
                    () -> Gateway.launch(fixture.config(), Floor.NOTHING_LOST, (agent, cause) -> {}));
            assertEquals(inode, Files.getAttribute(errors, "unix:ino"), "its errors are still told");
            assertEquals("WriteAccepted ACCEPTED", alice.write(0, T1, 1, "x").brief());
        }
    }

    @Test
    void aJournalWithMoreFencesThanThereIsRoomForIsRefusedWithBothNumbers() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("orders", T1);
            alice.open("stocks", T1);
        }
        fixture.closeGateway();
        final FenceLimits enough = new FenceLimits(2, 12, PAYLOAD_LENGTH_MAX);
        for (final FenceLimits small :
                List.of(new FenceLimits(1, 12, PAYLOAD_LENGTH_MAX), new FenceLimits(2, 11, PAYLOAD_LENGTH_MAX))) {
            fixture.fences = small;
            final String message =
                    assertThrows(FenceLimitsException.class, fixture::launch).getMessage();
            assertTrue(message.contains("resources=2 resourcesMax=" + small.resourcesMax()), message);
            assertTrue(message.contains("nameBytes=12 nameBytesMax=" + small.nameBytesMax()), message);
        }
        fixture.fences = enough;
        fixture.launch();
        assertEquals(2, fixture.gateway.report().generation(), "a start that was refused began nothing");
    }

    @Test
    void aSealedJournalIsNotOpenedWithoutAKey() {
        final SealKey key = SealKey.parse("000102030405060708090a0b0c0d0e0f");
        fixture.keys = SealKey.Source.of(key);
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            final UnsafeBuffer name = new UnsafeBuffer("orders".getBytes(StandardCharsets.UTF_8));
            alice.sendOpen("orders", T1, Sealer.of(key).seal(T1, ALICE, name, 0, 6));
            assertEquals("Opened", alice.reply().name);
        }
        fixture.closeGateway();
        fixture.keys = SealKey.Source.of();
        assertThrows(SealKeyMissingException.class, fixture::launch);
        fixture.keys = SealKey.Source.of(key);
        fixture.launch();
        assertEquals(1, fixture.gateway.report().resources());
    }

    @Test
    void aGatewayThatLostItsJournalOpensNothingBelowTheFloorAndProvesIt() {
        final SealKey key = SealKey.parse("000102030405060708090a0b0c0d0e0f");
        final Sealer sealer = Sealer.of(key);
        fixture.keys = SealKey.Source.of(key);
        assertThrows(FloorMissingException.class, () -> fixture.launch(Floor.NOT_GIVEN));
        fixture.launch(new Floor(T2));
        for (final String resource : List.of("orders", "stocks")) {
            final UnsafeBuffer name = new UnsafeBuffer(resource.getBytes(StandardCharsets.UTF_8));
            try (WireClient alice = fixture.welcomed(ALICE)) {
                alice.sendOpen(resource, T1, sealer.seal(T1, ALICE, name, 0, 6));
                final Reply refused = alice.reply();
                assertEquals("OpenRefused STALE_TOKEN", refused.brief());
                assertEquals(T2, refused.get("fenceToken"));
                assertEquals(0, refused.get("fenceClientId"));
                assertTrue(sealer.proves(refused.get("proof"), T2, 0, name, 0, 6));

                alice.sendOpen(resource, T2, sealer.seal(T2, ALICE, name, 0, 6));
                assertEquals("Opened", alice.reply().name, "a grant with exactly that token");
            }
            fixture.closeGateway();
            fixture.launch(Floor.NOT_GIVEN);
        }
    }

    @Test
    void theJournalTellsWhatWasAcceptedAndWhatWasRefused() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE);
                WireClient bob = fixture.welcomed(BOB)) {
            alice.open("orders", T1);
            alice.write(0, T1, 1, "one");
            bob.open("orders", T2);
            for (int i = 0; i < 50; i++) {
                assertEquals(
                        "WriteRefused STALE_TOKEN",
                        alice.write(0, T1, 2, "zombie").brief());
            }
            bob.write(0, T2, 1, "two");
        }
        fixture.closeGateway();

        final List<String> told = new ArrayList<>();
        final int[] refused = new int[1];
        try (JournalReader reader =
                JournalReader.open(fixture.config().journal().directory())) {
            while (reader.poll(record -> refused[0] += tell(record, told), 100) > 0) {
                // Until the end.
            }
        }
        assertEquals(
                List.of(
                        "GENERATION_STARTED",
                        "FENCE_RAISED " + T1,
                        "WRITE_ACCEPTED " + T1,
                        "FENCE_RAISED " + T2,
                        "WRITE_ACCEPTED " + T2),
                told);
        assertTrue(refused[0] >= 2 && refused[0] < 50, "two in one second, the rest is counted: " + refused[0]);
    }

    private static int tell(final RecordView record, final List<String> told) {
        if (record.kind() == RecordView.Kind.REQUEST_REFUSED) {
            assertEquals(T1, record.token());
            assertEquals(T2, record.fenceToken());
            assertEquals(ALICE, record.clientId());
            return 1;
        }
        told.add(record.kind() + (record.token() == 0 ? "" : " " + record.token()));
        return 0;
    }
}
