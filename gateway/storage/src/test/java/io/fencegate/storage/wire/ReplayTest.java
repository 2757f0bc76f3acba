package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.BOB;
import static io.fencegate.storage.wire.WireFixture.T1;
import static io.fencegate.storage.wire.WireFixture.T2;
import static io.fencegate.storage.wire.WireFixture.T3;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.JournalRetention;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.storage.replay.ReplayAgent;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.testsupport.Await;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays over the wire: what was accepted comes back in order, and whoever reads harms nobody who writes. */
@Tag("system")
class ReplayTest {
    private static final int RECORDS = 10_000;
    private static final int REQUEST_LENGTH = 8 + 33 + 2 + "orders".length();
    private static final SessionLimits IMPATIENT = new SessionLimits(4, 8, 30_000_000_000L, 2_000_000_000L, 2);

    @TempDir
    Path directory;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private WireFixture fixture;

    @BeforeEach
    void start() throws Exception {
        fixture = new WireFixture(directory);
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsComeBackAsTheyWereWrittenOverSegmentsAndARestart(final boolean isUdp) {
        fixture.launch();
        final List<Reply> written = new ArrayList<>();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("orders", T1);
            alice.open("stock", T1);
            // Some segments of 1 MiB.
            for (int i = 1; i <= 700; i++) {
                written.add(alice.write(0, T1, i, payload(i)));
                alice.write(1, T1, i, "of no interest");
            }
        }
        fixture.closeGateway();
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE);
                WireClient reader = fixture.replaying(isUdp)) {
            alice.open("orders", T2);
            written.add(alice.write(0, T2, 1, payload(701)));

            reader.sendReplay("orders", 0, 0, 0, true);

            assertEquals(2, reader.reply().get("generation"));
            for (int i = 1; i <= written.size(); i++) {
                assertSame(written.get(i - 1), payload(i), reader.reply());
            }
            final Reply later = alice.write(0, T2, 2, "later");
            assertSame(later, "later", reader.reply());
        }
    }

    @Test
    void aReplayBeginsWhereItIsToldAndEndsWithWhatIsThere() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("orders", T1);
            for (int i = 1; i <= 3; i++) {
                alice.write(0, T1, i, "1/" + i);
            }
            alice.open("orders", T2);
            final long position = alice.write(0, T2, 1, "2/1").get("position");
            alice.open("empty", T1);

            assertEquals(List.of("1/1", "1/2", "1/3", "2/1", "FOUND"), replay("orders", 0, 0, 0));
            assertEquals(List.of("1/1", "1/2", "1/3", "2/1", "FOUND"), replay("orders", 1, 0, 0));
            assertEquals(List.of("2/1", "FOUND"), replay("orders", position, 0, 0));
            assertEquals(List.of("FOUND"), replay("orders", position + 1, 0, 0));
            assertEquals(List.of("FOUND"), replay("orders", Long.MAX_VALUE, 0, 0));
            assertEquals(List.of("1/3", "2/1", "FOUND"), replay("orders", 0, T1, 3));
            assertEquals(List.of("2/1", "FOUND"), replay("orders", 0, T1, 4));
            assertEquals(List.of("FOUND"), replay("orders", 0, T3, 1));
            assertEquals(List.of("NO_RECORD"), replay("empty", 0, 0, 0));
            assertEquals(List.of("UNKNOWN_RESOURCE"), replay("never opened", 0, 0, 0));
        }
    }

    @Test
    void whoFollowsAResourceThatIsNotThereYetHearsItsFirstRecord() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE);
                WireClient reader = fixture.replaying(false)) {
            reader.sendReplay("orders", 0, 0, 0, true);
            assertEquals("ReplayBegun", reader.reply().name);
            alice.open("orders", T1);
            final Reply first = alice.write(0, T1, 1, "first");
            assertSame(first, "first", reader.reply());
        }
    }

    /** What retention has left: one record of a resource by itself, and where history begins. */
    private record Kept(long last, long first) {}

    private Kept keepTheLastRecordAlone() {
        fixture.launch();
        final long last;
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("quiet", T1);
            alice.write(0, T1, 1, "gone");
            last = alice.write(0, T1, 2, "kept").get("position");
            alice.open("orders", T1);
            for (int i = 1; i <= 1_000; i++) {
                alice.write(1, T1, i, payload(i));
            }
        }
        fixture.closeGateway();
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("orders", T2);
            alice.write(1, T2, 1, "one");
            alice.write(1, T2, 2, "two");
        }
        JournalCheckpoint.write(fixture.journal(), 0);
        final long first = new JournalRetention(fixture.journal())
                .keepFrom(Long.MAX_VALUE, Long.MAX_VALUE)
                .positionFirst();
        assertTrue(first > 1_000, () -> "positionFirst=" + first);
        return new Kept(last, first);
    }

    private void writeLater() {
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("quiet", T2);
            alice.write(0, T2, 1, "later");
        }
    }

    @Test
    void whereACutHasTakenTheLastRecordTooAReplayEnds() {
        keepTheLastRecordAlone();
        fixture.closeGateway();
        // As after an earlier release, which had no kept files and left that record in its segment.
        IoUtil.delete(fixture.journal().resolve(KeptDirectory.NAME).toFile(), false);
        fixture.launch();
        assertEquals(List.of("TRIMMED"), replay("quiet", 0, 0, 0));
        try (WireClient reader = fixture.replaying(false)) {
            reader.sendReplay("quiet", 0, 0, 0, true);
            assertEquals("ReplayBegun", reader.reply().name);
            // Until then the replay has asked for the last record twice.
            assertEquals(List.of("TRIMMED"), replay("quiet", 0, 0, 0));
            assertEquals(List.of("TRIMMED"), replay("quiet", 0, 0, 0));
            writeLater();
            assertEquals("later", text(reader.reply()), "who follows waits for it");
        }
    }

    @Test
    void whatRetentionRemovedIsTrimmedAndTheLastRecordIsNot() {
        final Kept kept = keepTheLastRecordAlone();
        final long last = kept.last();
        final long first = kept.first();
        assertEquals(List.of("kept", "FOUND"), replay("quiet", 0, 0, 0));
        assertEquals(List.of("kept", "FOUND"), replay("quiet", last, 0, 0));
        assertEquals(List.of("kept", "FOUND"), replay("quiet", 0, T1, 2));
        assertEquals(List.of("FOUND"), replay("quiet", last + 1, 0, 0));
        assertEquals(List.of("FOUND"), replay("quiet", 0, T2, 1));
        assertEquals(List.of("TRIMMED"), replay("quiet", 1, 0, 0));
        assertEquals(List.of("TRIMMED"), replay("quiet", 0, T1, 1));
        assertEquals(List.of("one", "two", "FOUND"), replay("orders", 0, 0, 0));
        assertEquals(List.of("one", "two", "FOUND"), replay("orders", first, 0, 0));
        assertEquals(List.of("one", "two", "FOUND"), replay("orders", 0, T2, 1));
        assertEquals(List.of("two", "FOUND"), replay("orders", 0, T2, 2));
        assertEquals(List.of("TRIMMED"), replay("orders", 1, 0, 0));
        assertEquals(List.of("TRIMMED"), replay("orders", 0, T1, 1_000));

        try (WireClient reader = fixture.replaying(false)) {
            reader.sendReplay("quiet", 0, 0, 0, true);
            assertEquals("ReplayBegun", reader.reply().name);
            assertEquals("kept", text(reader.reply()));
            writeLater();
            assertEquals("later", text(reader.reply()), "nothing between them");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReaderThatTakesNothingDelaysNoWriterAndIsSentAway(final boolean isUdp) {
        fixture.limits = IMPATIENT;
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("orders", T1);
            for (int i = 1; i <= 1_000; i++) {
                alice.write(0, T1, i, payload(i));
            }
            try (WireClient deaf = fixture.replaying(isUdp)) {
                deaf.sendReplay("orders", 0, 0, 0, true);
                Await.until("it is served", () -> replays() == 1);
                // More than fits its log: it stands still, the others go on.
                assertEquals(1_001, replay("orders", 0, 0, 0).size());
                long sequence = 1_000;
                final IdleStrategy idle = new BackoffIdleStrategy();
                while (replays() > 0) {
                    idle.idle();
                    sequence++;
                    assertEquals(
                            "WriteAccepted ACCEPTED",
                            alice.write(0, T1, sequence, "on time").brief());
                }
                assertTrue(sequence > 1_000);
                Await.until("its publication ends", () -> !deaf.requests.isConnected());
            }
        }
    }

    @Test
    @Tag("full")
    void aReaderThatTakesLittleAtATimeIsNotSentAway() {
        fixture.limits = IMPATIENT;
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("orders", T1);
            for (int i = 1; i <= 1_000; i++) {
                alice.write(0, T1, i, payload(i));
            }
            try (WireClient slow = fixture.replaying(false)) {
                slow.sendReplay("orders", 0, 0, 0, false);
                final long beganNs = System.nanoTime();
                for (int i = 1; i <= 20; i++) {
                    Await.until("a record", () -> slow.answers.poll((buffer, offset, length, header) -> {}, 1) > 0);
                    final long restNs = beganNs + i * IMPATIENT.responseTimeoutNs() / 10;
                    Await.until("a while", () -> System.nanoTime() - restNs > 0);
                }
                Reply reply = slow.reply();
                while ("ReplayedRecord".equals(reply.name)) {
                    reply = slow.reply();
                }
                assertEquals("ReplayEnded FOUND", reply.brief());
            }
        }
    }

    @Test
    void whoComesAgainAndAgainKeepsNobodyWaiting() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE);
                WireClient bob = fixture.replaying(false)) {
            alice.open("orders", T1);
            alice.write(0, T1, 1, "one");
            int rounds = 0;
            Reply last = null;
            while (last == null || !"ReplayEnded FOUND".equals(last.brief())) {
                rounds++;
                assertEquals(List.of("one", "FOUND"), replay("orders", 0, 0, 0));
                if (rounds == 1) {
                    bob.sendReplay("orders", 0, 0, 0, false);
                }
                final Reply next = bob.tryReply();
                last = next == null ? last : next;
                assertTrue(rounds < 20, "others come first");
            }
        }
    }

    @Test
    void nonsenseIsMalformedAndEndsTheReplay() {
        fixture.launch();
        final long[][] ranges = {{-1, 0, 0}, {0, -1, 1}, {0, T1, 0}, {0, 0, 1}, {0, Long.MAX_VALUE, -1}};
        for (final long[] range : ranges) {
            assertEquals(List.of("MALFORMED"), replay("orders", range[0], range[1], range[2]));
        }
        for (int field = 0; field < 8; field += 2) {
            assertMalformed(field, REQUEST_LENGTH);
        }
        for (int length = 0; length < REQUEST_LENGTH; length += 7) {
            assertMalformed(REQUEST_LENGTH, length);
        }
        assertMalformed(REQUEST_LENGTH, REQUEST_LENGTH + 1);
        assertMalformed(REQUEST_LENGTH, 10_000);
        try (WireClient reader = fixture.replaying(false)) {
            reader.sendReplay("orders", 0, 0, 0, true);
            assertEquals("ReplayBegun", reader.reply().name);
            reader.sendReplay("orders", 0, 0, 0, true);
            assertEquals("ReplayEnded MALFORMED", reader.reply().brief(), "a second request");
        }
        Await.until("all are gone", () -> replays() == 0);
        assertEquals(
                5 + 4 + 7 + 2 + 1, fixture.gateway.counters().get(GatewayCounter.REPLAYS_REFUSED, Verdict.MALFORMED));
    }

    private void assertMalformed(final int spoiltOffset, final int length) {
        try (WireClient reader = fixture.replaying(false)) {
            reader.encodeReplay("orders", 0, 0, 0, false);
            final UnsafeBuffer message = reader.message();
            message.putByte(spoiltOffset, (byte) (message.getByte(spoiltOffset) + 1));
            reader.send(length);
            assertEquals("ReplayEnded MALFORMED", reader.reply().brief(), () -> spoiltOffset + " " + length);
        }
    }

    @Test
    void aFloodOfReplaysIsRefusedAboveItsLimitAndHarmsNobody() {
        fixture.launch();
        final List<WireClient> flood = new ArrayList<>();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("orders", T1);
            alice.write(0, T1, 1, "one");
            for (int i = 0; i < ReplayAgent.REPLAYS_MAX; i++) {
                final WireClient reader = fixture.replaying(false);
                flood.add(reader);
                reader.sendReplay("orders", 0, 0, 0, true);
                assertEquals("ReplayBegun", reader.reply().name);
            }
            try (WireClient oneMore = fixture.replaying(false)) {
                oneMore.sendReplay("orders", 0, 0, 0, true);
                assertEquals("ReplayEnded SESSION_LIMIT", oneMore.reply().brief());
            }
            assertEquals(ReplayAgent.REPLAYS_MAX, fixture.gateway.counters().get(GatewayCounter.REPLAYS_FOLLOWING));
            assertEquals(ReplayAgent.REPLAYS_MAX, fixture.gateway.counters().get(GatewayCounter.READERS_MAX));
            assertEquals(0, fixture.gateway.counters().get(GatewayCounter.REPLAYS_BOUNDED));
            assertEquals(List.of("one", "FOUND"), replay("orders", 0, 0, 0), "followers have their own limit");
            assertEquals("WriteAccepted ACCEPTED", alice.write(0, T1, 2, "two").brief());
            for (final WireClient reader : flood) {
                assertEquals("one", text(reader.reply()));
                assertEquals("two", text(reader.reply()));
            }
            // They vanish without a word.
            CloseHelper.closeAll(flood);
            Await.until("all are gone", () -> replays() == 0);
            assertEquals(List.of("one", "two", "FOUND"), replay("orders", 0, 0, 0));
            assertEquals("LastRecord", fixture.welcomed(BOB).read("orders").name);
        }
    }

    @Test
    void aReplayMakesNoGarbagePerRecord() {
        fixture.limits = new SessionLimits(4, 256, 30_000_000_000L, 10_000_000_000L, 2);
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("orders", T1);
            for (int sent = 1; sent <= RECORDS; sent += 200) {
                for (int i = 0; i < 200; i++) {
                    alice.sendWrite(0, T1, sent + i, new byte[32]);
                }
                for (int i = 0; i < 200; i++) {
                    assertEquals("WriteAccepted ACCEPTED", alice.reply().brief());
                }
            }
            long least = Long.MAX_VALUE;
            for (int round = 0; round < 20 && least > RECORDS; round++) {
                final long one = garbageOf(RECORDS, 1);
                least = Math.min(least, garbageOf(1, RECORDS) - one);
            }
            assertTrue(least <= RECORDS, "bytes allocated by " + RECORDS + " records: " + least);
        }
    }

    @Test
    void aReplayGivesItsMemoryBackWithoutACollector() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("orders", T1);
            alice.write(0, T1, 1, "one");
            replay("orders", 0, 0, 0);
            final long before = memoryOutsideTheHeap();
            for (int i = 0; i < 20; i++) {
                assertEquals(List.of("one", "FOUND"), replay("orders", 0, 0, 0));
            }
            Await.until("all are gone", () -> replays() == 0);
            final long taken = memoryOutsideTheHeap() - before;
            assertTrue(taken < 200_000, () -> "bytes kept by 20 replays: " + taken);
        }
    }

    private static long memoryOutsideTheHeap() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> "direct".equals(pool.getName()))
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }

    /** Bytes that the agent's thread allocates for a replay from a write on. */
    private long garbageOf(final int sequence, final int records) {
        final long before = threads.getThreadAllocatedBytes(replayThread());
        assertEquals(records + 1, replay("orders", 0, T1, sequence).size());
        Await.until("it is gone", () -> replays() == 0);
        return threads.getThreadAllocatedBytes(replayThread()) - before;
    }

    private long replays() {
        return fixture.gateway.counters().get(GatewayCounter.REPLAYS);
    }

    private static long replayThread() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> ReplayAgent.ROLE_NAME.equals(thread.getName()))
                .findFirst()
                .orElseThrow()
                .threadId();
    }

    /** What a replay up to now tells: payloads, and the verdict of its end. */
    private List<String> replay(final String resource, final long position, final long token, final long sequence) {
        final List<String> told = new ArrayList<>();
        try (WireClient reader = fixture.replaying(false)) {
            reader.sendReplay(resource, position, token, sequence, false);
            Reply reply = reader.reply();
            while (!"ReplayEnded".equals(reply.name)) {
                if (reply.payload != null) {
                    told.add(text(reply));
                }
                reply = reader.reply();
            }
            told.add(reply.verdict.name());
        }
        return told;
    }

    private static void assertSame(final Reply accepted, final String payload, final Reply replayed) {
        assertEquals("ReplayedRecord", replayed.name);
        for (final String number : List.of("token", "sequence", "generation", "position")) {
            assertEquals(accepted.get(number), replayed.get(number), number);
        }
        assertArrayEquals(payload.getBytes(StandardCharsets.UTF_8), replayed.payload);
    }

    private static String text(final Reply record) {
        return new String(record.payload, StandardCharsets.UTF_8);
    }

    private static String payload(final int number) {
        return (number + " ").repeat(800);
    }
}
