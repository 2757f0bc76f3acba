package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.BOB;
import static io.fencegate.storage.wire.WireFixture.T1;
import static io.fencegate.storage.wire.WireFixture.T2;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.TokenCeiling;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.journal.Journal;
import io.fencegate.journal.StoredRecords;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.storage.admission.AdmissionAgent;
import io.fencegate.storage.admission.LoginContext;
import io.fencegate.storage.durability.AppendedPosition;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.durability.SyncAgent;
import io.fencegate.storage.eventloop.EventLoopAgent;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.storage.eventloop.GatewayCounters;
import io.fencegate.storage.eventloop.Handover;
import io.fencegate.storage.eventloop.OlderRecords;
import io.fencegate.storage.eventloop.PositionInquiry;
import io.fencegate.storage.eventloop.Served;
import io.fencegate.storage.flow.DutyCycle;
import io.fencegate.storage.recovery.FenceRecovery;
import io.fencegate.storage.replay.ReaderWakeUps;
import io.fencegate.storage.replay.ReplayAgent;
import io.fencegate.storage.replay.ReplayBounds;
import io.fencegate.storage.replay.ReplaySource;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The agents, turn by turn on the test's thread: what is answered while recovery lasts, and before a sync. */
@Tag("system")
class EventLoopByHandTest {
    private static final int TURNS = 2_000;

    @TempDir
    Path directory;

    private final Handover replays = new Handover(ReplayAgent.CHANNELS_MAX);
    private final List<RuntimeException> damages = new ArrayList<>();
    private final List<Throwable> errors = new ArrayList<>();
    private WireFixture fixture;
    private Aeron aeron;
    private OffHeapFenceTable fences;
    private Journal journal;
    private AdmissionAgent admission;
    private EventLoopAgent line;
    private SyncAgent fenceSync;
    private SyncAgent recordSync;
    private WireClient alice;
    private GatewayCounters counters;
    private final PositionInquiry inquiry = new PositionInquiry();
    private final OlderRecords older = new OlderRecords();
    private ReplayAgent replayAgent;
    private int replayTurns;
    private long skippedNs;

    @BeforeEach
    void start() throws Exception {
        fixture = new WireFixture(directory);
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(fixture.config().aeronDirectory())
                .useConductorAgentInvoker(true));
        final Handover handover = new Handover(AdmissionAgent.channelsMax(fixture.limits));
        counters = new GatewayCounters(aeron);
        admission = new AdmissionAgent(
                aeron,
                fixture.config().endpoints(),
                fixture.limits,
                handover,
                replays,
                new LoginContext(CredentialBook.NONE, counters),
                SystemNanoClock.INSTANCE);
        line = new EventLoopAgent(
                fixture.limits,
                handover,
                inquiry,
                older,
                counters,
                () -> System.nanoTime() + skippedNs,
                SystemEpochClock.INSTANCE);
        fences = new OffHeapFenceTable(8, 1024, WireLimits.PAYLOAD_LENGTH_MAX, 1);
        admission.listen();
        turn();
        alice = fixture.ipc(ALICE);
    }

    @AfterEach
    void stop() {
        alice.close();
        line.onClose();
        admission.onClose();
        CloseHelper.closeAll(journal, fences, aeron, fixture);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whileTheJournalIsReadEveryHelloIsToldSoAndLaterWelcomed(final boolean isUdp) {
        fixture.isUdp = isUdp;
        try (WireClient bob = fixture.client(BOB)) {
            bob.sendHello(1);
            final Reply recovering = reply(bob);
            assertEquals("RequestRefused RECOVERING", recovering.brief());
            assertEquals(1, recovering.get("templateId"));
            bob.sendOpen("orders", T1, 0);
            assertEquals("RequestRefused MALFORMED", reply(bob).brief(), "nobody was welcomed");
            while (skippedNs < 2 * fixture.limits.responseTimeoutNs()) {
                skippedNs += fixture.limits.responseTimeoutNs() / 4;
                bob.sendHello(1);
                assertEquals("RequestRefused RECOVERING", reply(bob).brief(), "however long it lasts");
            }

            serve(Durability.PROCESS);

            hello(bob);
        }
    }

    @Test
    void whoWakesUpAmongSilentClientsIsHeardBeforeTheLineRests() {
        final List<WireClient> silent = new ArrayList<>();
        try {
            for (int i = 0; i < 16; i++) {
                silent.add(fixture.ipc(i));
            }
            Await.until("all are there", () -> {
                turn();
                return counters.get(GatewayCounter.SESSIONS) == 17;
            });
            // Aeron connects a client's responses on other threads, possibly after the gateway has admitted it.
            for (final WireClient client : silent) {
                client.sendHello(1);
                assertEquals("RequestRefused RECOVERING", reply(client).brief());
            }
            skippedNs = 2 * DutyCycle.IDLE_AFTER_NS;
            turn();
            for (final WireClient client : silent) {
                client.sendHello(1);
                assertTrue(line.doWork() > 0, "who is told 0 may sleep");
                line.doWork();
                assertEquals("RequestRefused RECOVERING", client.tryReply().brief());
            }
        } finally {
            CloseHelper.closeAll(silent);
        }
    }

    @Test
    void noOpenIsAnsweredBeforeItsFenceIsOnDiskAtAnyDurability() {
        serve(Durability.PROCESS);
        hello(alice);
        alice.sendOpen("orders", T1, 0);
        alice.sendWrite(0, T1, 1, new byte[1]);
        assertNull(replyWithoutSync());

        sync();

        assertEquals("Opened", reply().name);
        assertEquals("WriteRefused NOT_OPEN", reply().brief(), "it came before the open was answered");
        alice.sendWrite(0, T1, 1, new byte[1]);
        assertEquals("WriteAccepted ACCEPTED", reply().brief(), "which no sync precedes");
    }

    @Test
    void atDiskNoAnswerTellsOfARecordBeforeItIsSynced() {
        serve(Durability.DISK);
        hello(alice);
        alice.sendOpen("orders", T1, 0);
        assertNull(replyWithoutSync());
        sync();
        assertEquals("Opened", reply().name);

        alice.sendWrite(0, T1, 1, new byte[1]);
        alice.sendWrite(0, T1, 1, new byte[1]);
        alice.sendRead("orders");
        alice.sendWrite(0, T1, 5, new byte[1]);
        assertNull(replyWithoutSync());

        sync();

        assertEquals("WriteAccepted ACCEPTED", reply().brief());
        assertEquals("WriteAccepted DUPLICATE", reply().brief());
        assertEquals("LastRecord", reply().name);
        assertEquals("WriteRefused SEQUENCE_GAP", reply().brief());
    }

    @Test
    void aListHasTheFenceOfAnOpenThatWasAcknowledgedBeforeTheJournalWasSynced() {
        leaveARecord("orders", "old");
        serve(Durability.DISK);
        serveReadersAtDisk();
        hello(alice);
        alice.sendOpen("orders", T1 + 1, 0);
        assertNull(replyWithoutSync());
        fenceSync.doWork();
        assertEquals("Opened", reply().name);
        try (WireClient wire = fixture.replaying(false)) {
            final FetchClient reader = new FetchClient(wire);
            reader.sendList("", "", 1);
            turns();

            sync();

            Await.until("the list", () -> {
                turn();
                return reader.received() > 0;
            });
            assertEquals(T1 + 1, reader.fenceListed);
        } finally {
            replayAgent.onClose();
            replayAgent = null;
        }
    }

    @Test
    void atDiskNoReplayTellsOfARecordBeforeItIsSynced() {
        leaveARecord("orders", "old");
        serve(Durability.DISK);
        serveReadersAtDisk();
        hello(alice);
        alice.sendOpen("orders", T1, 0);
        assertEquals("Opened", reply().name);
        alice.sendWrite(0, T1, 2, "new".getBytes(StandardCharsets.US_ASCII));
        assertNull(replyWithoutSync());
        assertEquals(6, journal.position(), "after the start of this generation, which is synced, and the reopen");
        try (WireClient whole = fixture.replaying(false);
                WireClient late = fixture.replaying(false)) {
            whole.sendReplay("orders", 0, 0, 0, true);
            late.sendReplay("orders", 6, 0, 0, true);
            assertEquals("ReplayBegun", reply(whole).name);
            assertEquals("ReplayBegun", reply(late).name);
            assertEquals("old", new String(reply(whole).payload, StandardCharsets.US_ASCII));
            // Two seconds of the agent's time: each has opened the journal, and read it.
            turns();
            assertNull(whole.tryReply(), "power may fail now");
            assertNull(late.tryReply(), "power may fail now");

            sync();

            assertEquals("new", new String(reply(whole).payload, StandardCharsets.US_ASCII));
            assertEquals("new", new String(reply(late).payload, StandardCharsets.US_ASCII));
        } finally {
            replayAgent.onClose();
            replayAgent = null;
        }
    }

    @Test
    void aConnectionGetsOnePageOfAListInADutyCycle() {
        leaveARecord("orders", "old");
        serve(Durability.PROCESS);
        final ReplaySource source = new ReplaySource(
                journal,
                fixture.journal(),
                0,
                ReplayBounds.of(journal, Durability.PROCESS),
                errors::add,
                System.nanoTime());
        replayAgent = new ReplayAgent(source, replays, inquiry, older, counters, wakeUps(), SystemNanoClock.INSTANCE);
        try (FetchClient reader = new FetchClient(fixture.replaying(false))) {
            Await.until("a connection", () -> {
                turn();
                return reader.wire.requests.isConnected();
            });
            for (int i = 0; i < 8; i++) {
                reader.sendList("", "", 10);
            }

            Await.until("all pages", () -> {
                final int before = reader.received();
                turn();
                assertTrue(reader.received() <= before + 1, "other readers wait for each page");
                return reader.received() == 8;
            });
            assertEquals("FOUND [orders 0..1 3B]", reader.next().text());
        } finally {
            replayAgent.onClose();
            replayAgent = null;
        }
    }

    @Test
    void ofLongRecordsASessionGetsOneATurn() {
        serve(Durability.PROCESS);
        hello(alice);
        alice.sendOpen("orders", T1, 0);
        replyWithoutSync();
        sync();
        assertEquals("Opened", reply().name);
        alice.sendWrite(0, T1, 1, new byte[WireLimits.PAYLOAD_LENGTH_MAX]);
        assertEquals("WriteAccepted ACCEPTED", reply().brief());
        for (int i = 0; i < 4; i++) {
            alice.sendRead("orders");
        }

        for (int turn = 1; turn <= 4; turn++) {
            line.doWork();
            assertEquals(turn, counters.responses(Verdict.FOUND));
        }
    }

    @Test
    void whoDrainsAnswersWhatWasReadAndReadsNothingMore() {
        serve(Durability.DISK);
        hello(alice);
        alice.sendOpen("orders", T1, 0);
        assertNull(replyWithoutSync());
        sync();
        assertEquals("Opened", reply().name);
        alice.sendWrite(0, T1, 1, new byte[1]);
        assertNull(replyWithoutSync());

        line.drain();
        alice.sendWrite(0, T1, 2, new byte[1]);
        assertNull(replyWithoutSync());
        assertFalse(line.isDrained());
        sync();

        assertEquals("WriteAccepted ACCEPTED", reply().brief());
        assertNull(replyWithoutSync(), "what was not read is not accepted");
        assertTrue(line.isDrained());
        assertEquals(3, journal.syncedPosition());
    }

    @Test
    void aSyncIsCountedOnceForAllWritesThatArrivedMeanwhile() {
        serve(Durability.DISK);
        hello(alice);
        alice.sendOpen("orders", T1, 0);
        replyWithoutSync();
        sync();
        assertEquals("Opened", reply().name);
        final long before = counters.get(GatewayCounter.SYNCS);
        for (int sequence = 1; sequence <= 3; sequence++) {
            alice.sendWrite(0, T1, sequence, new byte[1]);
        }
        assertNull(replyWithoutSync());

        sync();
        assertEquals(before + 1, counters.get(GatewayCounter.SYNCS));
        sync();
        assertEquals(before + 1, counters.get(GatewayCounter.SYNCS), "there was nothing to sync");
    }

    @Test
    void atDiskAnOpenTellsOfNoRecordBeforeItIsSynced() {
        serve(Durability.DISK);
        hello(alice);
        alice.sendOpen("orders", T1, 0);
        replyWithoutSync();
        sync();
        assertEquals("Opened", reply().name);
        alice.sendWrite(0, T1, 1, new byte[1]);
        replyWithoutSync();
        try (WireClient again = fixture.ipc(ALICE)) {
            hello(again);
            again.sendOpen("orders", T2, 0);
            turns();
            // The fence is on disk now, the record that the answer tells of is not.
            fenceSync.doWork();
            turns();
            assertNull(again.tryReply());

            sync();

            assertEquals(1, reply(again).get("lastSequence"));
            assertEquals("WriteAccepted ACCEPTED", reply().brief());
        }
    }

    @Test
    void ofTwoSessionsOfOneHolderTheYoungerIsOpenedAndNotBeforeTheSync() {
        serve(Durability.PROCESS);
        hello(alice);
        alice.sendOpen("orders", T1, 0);
        assertNull(replyWithoutSync());
        try (WireClient again = fixture.ipc(ALICE)) {
            hello(again);
            again.sendOpen("orders", T1, 0);
            turns();
            assertNull(again.tryReply(), "the fence that it tells of is not on disk");

            sync();

            assertEquals("OpenRefused NOT_OWNER", reply().brief());
            assertEquals("Opened", reply(again).name);
            again.sendWrite(0, T1, 1, new byte[1]);
            assertEquals("WriteAccepted ACCEPTED", reply(again).brief());
        }
    }

    @Test
    void aRecordOfAnOlderSegmentIsFetchedByAnotherThreadAndKeepsNobodyElseWaiting() {
        leaveARecord("orders", "old");
        serve(Durability.PROCESS);
        hello(alice);
        try (WireClient bob = fixture.ipc(WireFixture.BOB);
                StoredRecords stored = journal.openStored()) {
            hello(bob);

            alice.sendRead("orders");
            alice.sendRead("unknown");
            turns();
            bob.sendRead("unknown");
            assertEquals("RequestRefused UNKNOWN_RESOURCE", reply(bob).brief());
            assertNull(alice.tryReply(), "the line opens no file");

            assertEquals(1, older.fetch(stored, damages::add));

            assertEquals("old", new String(reply().payload, StandardCharsets.US_ASCII));
            assertEquals("RequestRefused UNKNOWN_RESOURCE", reply().brief(), "in the order of the requests");
            bob.sendRead("orders");
            assertEquals("old", new String(reply(bob).payload, StandardCharsets.US_ASCII), "it is still at hand");
            assertEquals(0, older.fetch(stored, damages::add));
        }
    }

    @Test
    void aRecordThatRetentionRemovesBeforeItIsFetchedWasNotTheLastOneAnyMore() throws Exception {
        leaveARecord("orders", "old");
        serve(Durability.PROCESS);
        hello(alice);
        try (WireClient bob = fixture.ipc(WireFixture.BOB);
                StoredRecords stored = journal.openStored()) {
            hello(bob);
            bob.sendOpen("orders", WireFixture.T2, 0);
            turns();
            sync();
            assertEquals("Opened", reply(bob).name);
            alice.sendRead("orders");
            turns();
            bob.sendWrite(0, WireFixture.T2, 1, "new".getBytes(StandardCharsets.US_ASCII));
            assertEquals("WriteAccepted ACCEPTED", reply(bob).brief());
            new JournalDirectory(fixture.journal()).deleteSegment(1, 1);

            assertEquals(1, older.fetch(stored, damages::add));

            assertEquals("new", new String(reply().payload, StandardCharsets.US_ASCII));
        }
    }

    @Test
    void whoAsksForADamagedRecordIsRefusedAndTheGatewayServesOn() throws Exception {
        leaveARecord("orders", "to be damaged");
        serve(Durability.PROCESS);
        final Path segment = new JournalDirectory(fixture.journal()).segmentFile(1, 1);
        final String bytes = Files.readString(segment, StandardCharsets.ISO_8859_1);
        Files.writeString(segment, bytes.replace("to be damaged", "to be dAmaged"), StandardCharsets.ISO_8859_1);
        hello(alice);
        try (StoredRecords stored = journal.openStored()) {
            readWhatIsDamaged(stored);
            alice.sendOpen("stock", T1, 0);
            assertNull(replyWithoutSync());
            sync();
            assertEquals("Opened", reply().name);
        }
    }

    @Test
    void aRecordThatIsDamagedInTheSegmentUnderWayIsRefusedToo() throws Exception {
        serve(Durability.PROCESS);
        writeWhatIsDamagedAtOnce();
        try (StoredRecords stored = journal.openStored()) {
            readWhatIsDamaged(stored);
        }
    }

    @Test
    void whatCannotBeReadNowIsReadLater() throws Exception {
        leaveARecord("orders", "old");
        serve(Durability.PROCESS);
        final Path segment = new JournalDirectory(fixture.journal()).segmentFile(1, 1);
        final Path aside = directory.resolve("aside");
        Files.move(segment, aside);
        Files.createDirectory(segment);
        hello(alice);
        try (StoredRecords stored = journal.openStored()) {
            alice.sendRead("orders");
            turns();
            assertEquals(1, older.fetch(stored, damages::add));
            assertEquals("RequestRefused OVERLOADED", reply().brief());

            Files.delete(segment);
            Files.move(aside, segment);
            alice.sendRead("orders");
            turns();
            assertEquals(1, older.fetch(stored, damages::add));
            assertEquals("old", new String(reply().payload, StandardCharsets.US_ASCII));
        }
    }

    @Test
    void aReplayEndsAtADurableRecordThatCannotBeRead() throws Exception {
        serve(Durability.PROCESS);
        replayAgent = new ReplayAgent(
                new ReplaySource(
                        journal,
                        fixture.journal(),
                        0,
                        ReplayBounds.of(journal, Durability.PROCESS),
                        errors::add,
                        System.nanoTime()),
                replays,
                inquiry,
                older,
                counters,
                wakeUps(),
                () -> System.nanoTime() + replayTurns++ * 10_000_000L);
        writeWhatIsDamagedAtOnce();
        try (WireClient reader = fixture.replaying(false)) {
            reader.sendReplay("orders", 0, 0, 0, true);
            assertEquals("ReplayBegun", reply(reader).name);
            assertEquals("ReplayEnded CORRUPT_PAYLOAD", reply(reader).brief());
            assertEquals(1, errors.size());
        } finally {
            replayAgent.onClose();
            replayAgent = null;
        }
    }

    @Test
    void whoAsksForAReplayWhileTheJournalIsReadIsRefusedHoweverLongThatTook() {
        try (WireClient reader = fixture.replaying(false)) {
            Await.until("the connection", () -> {
                turn();
                return reader.requests.isConnected();
            });
            reader.sendBytes(new byte[3]);
            turns();
            serve(Durability.PROCESS);
            final long recoveryNs = 2 * fixture.limits.responseTimeoutNs();
            replayAgent = new ReplayAgent(
                    new ReplaySource(
                            journal,
                            fixture.journal(),
                            0,
                            ReplayBounds.of(journal, Durability.PROCESS),
                            errors::add,
                            System.nanoTime()),
                    replays,
                    inquiry,
                    older,
                    counters,
                    wakeUps(),
                    () -> System.nanoTime() + recoveryNs);
            assertEquals("ReplayEnded MALFORMED", reply(reader).brief());
        } finally {
            replayAgent.onClose();
            replayAgent = null;
        }
    }

    private void readWhatIsDamaged(final StoredRecords stored) {
        alice.sendRead("orders");
        turns();
        assertEquals(1, older.fetch(stored, damages::add));
        assertEquals("RequestRefused CORRUPT_PAYLOAD", reply().brief());
        assertEquals(1, damages.size());
    }

    /** The record stands in the segment that the line writes, and nobody has synced it. */
    private void writeWhatIsDamagedAtOnce() throws IOException {
        hello(alice);
        alice.sendOpen("orders", T1, 0);
        assertNull(replyWithoutSync());
        sync();
        assertEquals("Opened", reply().name);
        alice.sendWrite(0, T1, 1, "to be damaged".getBytes(StandardCharsets.US_ASCII));
        assertEquals("WriteAccepted ACCEPTED", reply().brief());
        final Path segment = new JournalDirectory(fixture.journal()).segmentFile(1, 1);
        final int place = Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf("damaged");
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[1]), place);
        }
    }

    /** Written by an earlier run of the gateway. */
    private void leaveARecord(final String resource, final String text) {
        final UnsafeBuffer name = new UnsafeBuffer(resource.getBytes(StandardCharsets.US_ASCII));
        final UnsafeBuffer payload = new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
        final int crc = new PayloadCrc().compute(payload, 0, payload.capacity());
        try (Journal earlier = Journal.open(
                fixture.config().journal(), new FenceRecovery(fences, directory.toString(), false, () -> {}))) {
            earlier.appender().appendFenceRaised(0, T1, ALICE, 0, name, 0, name.capacity());
            earlier.fenceLog().append(0, T1, ALICE, 0, name, 0, name.capacity());
            earlier.appender().appendAccepted(0, T1, 1, crc, payload, 0, payload.capacity());
        }
    }

    private void hello(final WireClient client) {
        client.sendHello(1);
        assertEquals("Welcome", reply(client).name);
    }

    private void serve(final Durability durability) {
        journal = Journal.open(
                fixture.config().journal(), new FenceRecovery(fences, directory.toString(), false, () -> {}));
        final AppendedPosition appended = new AppendedPosition();
        fenceSync = SyncAgent.ofFences(journal.fenceLog());
        recordSync = SyncAgent.ofRecords(journal, appended, counters::countSync);
        line.serve(new Served(
                fences, Sealer.none(), journal, durability, appended, 1024, GatewayScope.DEFAULT, TokenCeiling.none()));
    }

    private void serveReadersAtDisk() {
        final ReplaySource source = new ReplaySource(
                journal,
                fixture.journal(),
                0,
                ReplayBounds.of(journal, Durability.DISK),
                errors::add,
                System.nanoTime());
        replayAgent = new ReplayAgent(
                source,
                replays,
                inquiry,
                older,
                counters,
                wakeUps(),
                () -> System.nanoTime() + replayTurns++ * 1_000_000L);
    }

    private void sync() {
        fenceSync.doWork();
        recordSync.doWork();
    }

    private Reply replyWithoutSync() {
        turns();
        return alice.tryReply();
    }

    private void turns() {
        for (int i = 0; i < TURNS; i++) {
            turn();
        }
    }

    private Reply reply() {
        return reply(alice);
    }

    private Reply reply(final WireClient client) {
        final Reply[] reply = new Reply[1];
        Await.until("an answer", () -> {
            turn();
            reply[0] = client.tryReply();
            return reply[0] != null;
        });
        return reply[0];
    }

    private void turn() {
        admission.doWork();
        line.doWork();
        if (replayAgent != null) {
            replayAgent.doWork();
        }
    }

    private ReaderWakeUps wakeUps() {
        return new ReaderWakeUps(fixture.config().aeronDirectory(), () -> {}, true);
    }
}
