package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.BOB;
import static io.fencegate.storage.wire.WireFixture.PAYLOAD_LENGTH_MAX;
import static io.fencegate.storage.wire.WireFixture.T1;
import static io.fencegate.storage.wire.WireFixture.T2;
import static io.fencegate.storage.wire.WireFixture.T3;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.storage.eventloop.GatewayCounters;
import io.fencegate.testsupport.Await;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a real gateway answers, and what each answer tells. */
@Tag("system")
class VerdictsTest {
    private static final SealKey KEY = SealKey.parse("000102030405060708090a0b0c0d0e0f");

    private final Sealer sealer = Sealer.of(KEY);
    private final UnsafeBuffer name = new UnsafeBuffer("orders".getBytes(StandardCharsets.UTF_8));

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
    void aHolderOpensWritesAndReads() {
        fixture.launch();
        try (WireClient alice = fixture.ipc(ALICE)) {
            final Reply welcome = alice.hello();
            assertEquals("Welcome", welcome.name);
            assertEquals(1, welcome.get("generation"));
            assertEquals(1L << 32 | 1, welcome.get("session"));
            assertEquals(PAYLOAD_LENGTH_MAX, welcome.get("payloadLengthMax"));
            assertEquals(WireFixture.LIMITS.responsesPendingMax(), welcome.get("answersPendingMax"));

            final Reply opened = alice.open("orders", T1);
            assertEquals("Opened", opened.name);
            assertEquals(0, opened.get("handle"));
            assertEquals(0, opened.get("sequenceLast"));
            assertEquals(0, opened.get("lastPosition"));

            final Reply first = alice.write(0, T1, 1, "one");
            assertEquals("WriteAccepted ACCEPTED", first.brief());
            final Reply second = alice.write(0, T1, 2, "two");
            assertEquals(first.get("position") + 1, second.get("position"));

            final Reply last = alice.read("orders");
            assertEquals("two", new String(last.payload, StandardCharsets.UTF_8));
            assertEquals(2, last.get("sequence"));
            assertEquals(second.get("position"), last.get("position"));
        }
    }

    @Test
    void aStaleWriterIsToldBothTokens() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE);
                WireClient bob = fixture.welcomed(BOB)) {
            alice.open("orders", T1);
            alice.write(0, T1, 1, "alice");
            final Reply opened = bob.open("orders", T2);
            assertEquals(T1, opened.get("lastToken"));
            assertEquals(1, opened.get("lastSequence"));

            final Reply refused = alice.write(0, T1, 2, "too late");

            assertEquals("WriteRefused STALE_TOKEN", refused.brief());
            assertEquals(T1, refused.get("token"));
            assertEquals(T2, refused.get("fenceToken"));
            assertEquals(BOB, refused.get("fenceClientId"));
            assertEquals("alice", new String(bob.read("orders").payload, StandardCharsets.UTF_8));
            assertEquals(1, fixture.gateway.counters().responses(Verdict.STALE_TOKEN));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whoIsFencedIsToldByWhomWithAProof(final boolean isUdp) {
        fixture.isUdp = isUdp;
        fixture.keys = SealKey.Source.of(KEY);
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE);
                WireClient bob = fixture.welcomed(BOB)) {
            bob.sendOpen("orders", T2, sealer.seal(T2, BOB, name, 0, 6));
            assertEquals("Opened", bob.reply().name);

            for (final long token : List.of(T1, T2)) {
                alice.sendOpen("orders", token, sealer.seal(token, ALICE, name, 0, 6));

                final Reply refused = alice.reply();
                assertEquals(token == T2 ? Verdict.NOT_OWNER : Verdict.STALE_TOKEN, refused.verdict);
                assertEquals(T2, refused.get("fenceToken"));
                assertEquals(BOB, refused.get("fenceClientId"));
                assertEquals(sealer.proof(T2, BOB, name, 0, 6), refused.get("proof"));
            }

            alice.sendOpen("orders", T3, sealer.seal(T3, BOB, name, 0, 6));
            assertEquals("OpenRefused BAD_SEAL", alice.reply().brief(), "sealed for somebody else");
            assertEquals(
                    "WriteAccepted ACCEPTED",
                    bob.write(0, T2, 1, "the fence stands").brief());
        }
    }

    @Test
    void oneTokenHasOneClientAndOneSession() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE);
                WireClient again = fixture.welcomed(ALICE);
                WireClient bob = fixture.welcomed(BOB)) {
            alice.open("orders", T1);
            alice.write(0, T1, 1, "one");
            assertEquals("OpenRefused NOT_OWNER", bob.open("orders", T1).brief());
            assertEquals(
                    "WriteRefused NOT_OWNER",
                    again.write(0, T1, 2, "not opened here").brief());

            final Reply opened = again.open("orders", T1);

            assertEquals(1, opened.get("sequenceLast"));
            assertEquals(
                    "WriteRefused NOT_OWNER",
                    alice.write(0, T1, 2, "taken over").brief());
            assertEquals("WriteAccepted ACCEPTED", again.write(0, T1, 2, "two").brief());
        }
    }

    @Test
    void sequencesAreOneByOneAndRepeatsAreHarmless() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("orders", T1);
            alice.write(0, T1, 1, "one");
            final Reply two = alice.write(0, T1, 2, "two");

            final Reply last = alice.write(0, T1, 2, "two");
            assertEquals("WriteAccepted DUPLICATE", last.brief());
            assertEquals(two.get("position"), last.get("position"));
            final Reply older = alice.write(0, T1, 1, "one");
            assertEquals("WriteAccepted DUPLICATE", older.brief());
            assertEquals(0, older.get("position"));

            assertEquals(
                    "WriteRefused PAYLOAD_MISMATCH",
                    alice.write(0, T1, 2, "other").brief());
            final Reply gap = alice.write(0, T1, 4, "four");
            assertEquals("WriteRefused SEQUENCE_GAP", gap.brief());
            assertEquals(3, gap.get("sequenceExpected"));
        }
    }

    @Test
    void whatCannotBeWrittenIsRefusedAndConsumesNoSequence() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            assertEquals(
                    "WriteRefused UNKNOWN_RESOURCE", alice.write(0, T1, 1, "").brief());
            assertEquals(
                    "WriteRefused UNKNOWN_RESOURCE", alice.write(-1, T1, 1, "").brief());
            alice.open("orders", T1);
            assertEquals(
                    "WriteRefused NOT_OPEN",
                    alice.write(0, T2, 1, "higher than the fence").brief());
            alice.sendWrite(0, T1, 1, "spoilt".getBytes(StandardCharsets.UTF_8), 7);
            assertEquals("WriteRefused CORRUPT_PAYLOAD", alice.reply().brief());
            alice.sendWrite(0, T1, 1, new byte[PAYLOAD_LENGTH_MAX + 1]);
            assertEquals("WriteRefused TOO_LARGE", alice.reply().brief());
            alice.sendWrite(0, T1, 1, new byte[100_000]);
            assertEquals("WriteRefused TOO_LARGE", alice.reply().brief(), "longer than any gateway takes");
            assertEquals("WriteRefused MALFORMED", alice.write(0, 0, 1, "").brief());
            assertEquals("WriteRefused MALFORMED", alice.write(0, -T1, 1, "").brief());
            assertEquals(
                    "WriteRefused MALFORMED",
                    alice.write(0, 1L << 40, 1, "serial 0").brief());
            assertEquals("WriteRefused MALFORMED", alice.write(0, T1, 0, "").brief());

            final byte[] longest = new byte[PAYLOAD_LENGTH_MAX];
            longest[PAYLOAD_LENGTH_MAX - 1] = 42;
            alice.sendWrite(0, T1, 1, longest);
            assertEquals("WriteAccepted ACCEPTED", alice.reply().brief());
            assertArrayEquals(longest, alice.read("orders").payload);
            assertEquals("WriteAccepted ACCEPTED", alice.write(0, T1, 2, "").brief(), "an empty payload is one");
            assertArrayEquals(new byte[0], alice.read("orders").payload);
        }
    }

    @Test
    void readsSayWhatIsNotThere() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            final Reply unknown = alice.read("orders");
            assertEquals("RequestRefused UNKNOWN_RESOURCE", unknown.brief());
            assertEquals(4, unknown.get("templateId"));
            assertNotEquals(0, unknown.get("correlationId"));
            alice.open("orders", T1);
            assertEquals("RequestRefused NO_RECORD", alice.read("orders").brief());
            assertEquals("RequestRefused MALFORMED", alice.read("").brief());
            assertEquals("RequestRefused MALFORMED", alice.read("a\nb").brief());
        }
    }

    @Test
    void opensOfWhatIsNoNameOrNoTokenAreMalformed() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            final long correlationId = alice.sendOpen("orders", 0, 0);
            final Reply refused = alice.reply();
            assertEquals("OpenRefused MALFORMED", refused.brief());
            assertEquals(correlationId, refused.get("correlationId"));
            assertEquals("OpenRefused MALFORMED", alice.open("orders", 1L << 40).brief());
            assertEquals("OpenRefused MALFORMED", alice.open("", T1).brief());
            assertEquals(
                    "OpenRefused MALFORMED", alice.open("x".repeat(129), T1).brief());
            alice.sendOpen(new byte[] {(byte) 0xC0, (byte) 0x80}, T1, 0);
            assertEquals("OpenRefused MALFORMED", alice.reply().brief());
            assertEquals("Opened", alice.open("x".repeat(128), T1).name);
        }
    }

    @Test
    void theTableFillsUpAndWhatIsInItGoesOn() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            for (int i = 0; i < 8; i++) {
                assertEquals("Opened", alice.open("r" + i, T1).name);
            }
            assertEquals(
                    "OpenRefused TABLE_FULL", alice.open("one too many", T1).brief());
            assertEquals("Opened", alice.open("r3", T2).name);
            assertEquals("WriteAccepted ACCEPTED", alice.write(3, T2, 1, "x").brief());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutSpaceFencesStillRiseButWritesAreRefused(final boolean isUdp) throws Exception {
        fixture.isUdp = isUdp;
        // More than is free, so no room for writes; opens may use half of the floor, which is less than is free.
        fixture.freeFloorBytes = Files.getFileStore(directory).getUsableSpace() / 2 * 3;
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            assertEquals("Opened", alice.open("orders", T1).name);
            assertEquals("WriteRefused STORAGE_FULL", alice.write(0, T1, 1, "x").brief());
            assertEquals("CORRUPT_PAYLOAD", spoilt(alice, 0, T1, 1, 1), "spoilt; no space");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onceTheReserveForFencesIsUsedUpNoneRisesAndThoseThatAreThereStand(final boolean isUdp) throws Exception {
        fixture.isUdp = isUdp;
        // Opens may use half of the disk reserve, so that half must be gone too.
        fixture.freeFloorBytes = Files.getFileStore(directory).getUsableSpace() * 4;
        fixture.launch();
        final String longest = "x".repeat(128);
        try (WireClient alice = fixture.welcomed(ALICE)) {
            long last = T1;
            Reply reply = alice.open(longest, last);
            while (reply.verdict == Verdict.OPENED) {
                for (int i = 1; i <= 8; i++) {
                    alice.sendOpen(longest, last + i, 0);
                }
                for (int i = 1; i <= 8; i++) {
                    reply = alice.reply();
                    last += reply.verdict == Verdict.STORAGE_FULL ? 0 : 1;
                }
            }
            assertEquals("OpenRefused STORAGE_FULL", reply.brief());
            assertEquals("OpenRefused STORAGE_FULL", alice.open("another", T1).brief());
            assertEquals(
                    "OpenRefused STALE_TOKEN", alice.open(longest, last - 1).brief());
            assertEquals("Opened", alice.open(longest, last).name, "the same again needs no space");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ofSeveralReasonsToRefuseTheFirstRuleTells(final boolean isUdp) {
        fixture.isUdp = isUdp;
        fixture.keys = SealKey.Source.of(KEY);
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE);
                WireClient bob = fixture.welcomed(BOB)) {
            alice.sendOpen("orders", T2, sealer.seal(T2, ALICE, name, 0, 6));
            assertEquals("Opened", alice.reply().name);
            assertEquals("WriteAccepted ACCEPTED", alice.write(0, T2, 1, "one").brief());

            assertEquals("MALFORMED", spoilt(bob, 7, 0, 1, 1), "no token; no such resource");
            assertEquals("UNKNOWN_RESOURCE", spoilt(bob, 7, T1, 1, 1), "no such resource; spoilt");
            assertEquals("STALE_TOKEN", spoilt(bob, 0, T1, 9, 1), "fenced; not its session; a gap; spoilt");
            assertEquals("NOT_OPEN", spoilt(bob, 0, T3, 9, 1), "not open; not its session; a gap; spoilt");
            assertEquals("NOT_OWNER", spoilt(bob, 0, T2, 9, 1), "not its session; a gap; spoilt");
            assertEquals("PAYLOAD_MISMATCH", spoilt(alice, 0, T2, 1, PAYLOAD_LENGTH_MAX + 1), "another; too long");
            assertEquals("SEQUENCE_GAP", spoilt(alice, 0, T2, 9, PAYLOAD_LENGTH_MAX + 1), "a gap; too long; spoilt");
            assertEquals("TOO_LARGE", spoilt(alice, 0, T2, 2, PAYLOAD_LENGTH_MAX + 1), "too long; spoilt");

            bob.sendOpen("orders", T1, 1);
            assertEquals("OpenRefused BAD_SEAL", bob.reply().brief(), "forged; fenced");
            bob.sendOpen("orders", 0, 1);
            assertEquals("OpenRefused MALFORMED", bob.reply().brief(), "no token; forged");
        }
    }

    /** What becomes of a write whose checksum is wrong. */
    private static String spoilt(
            final WireClient client, final int handle, final long token, final long sequence, final int length) {
        client.sendWrite(handle, token, sequence, new byte[length], 7);
        return client.reply().verdict.name();
    }

    @Test
    void theHighestTokenAndSequenceAreNumbersLikeOthers() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE);
                WireClient bob = fixture.welcomed(BOB)) {
            assertEquals("Opened", alice.open("orders", Long.MAX_VALUE).name);
            assertEquals(
                    "WriteAccepted ACCEPTED",
                    alice.write(0, Long.MAX_VALUE, 1, "one").brief());
            assertEquals(
                    "WriteRefused SEQUENCE_GAP",
                    alice.write(0, Long.MAX_VALUE, Long.MAX_VALUE, "last").brief());
            final Reply refused = bob.open("orders", Long.MAX_VALUE - 1);
            assertEquals("OpenRefused STALE_TOKEN", refused.brief());
            assertEquals(Long.MAX_VALUE, refused.get("fenceToken"));
            assertEquals(
                    "OpenRefused NOT_OWNER", bob.open("orders", Long.MAX_VALUE).brief());
        }
    }

    @Test
    void moreSessionsThanMayBeAreToldSo() {
        fixture.launch();
        final List<WireClient> four = new ArrayList<>();
        for (int i = 1; i <= 4; i++) {
            four.add(fixture.welcomed(i));
        }
        try (WireClient five = fixture.ipc(5)) {
            assertEquals("RequestRefused SESSION_LIMIT", five.hello().brief());
            Await.until("its answers end", () -> !five.answers.isConnected());
        }
        final GatewayCounters counters = fixture.gateway.counters();
        assertEquals(4, counters.get(GatewayCounter.SESSIONS_MAX));
        // Some more get as far as that answer; whoever comes behind them is turned away at the door.
        final List<WireClient> crowd = new ArrayList<>();
        Await.until("one too many", () -> {
            crowd.add(fixture.ipc(6));
            return counters.get(GatewayCounter.CLIENTS_REFUSED, Verdict.SESSION_LIMIT) > 0;
        });
        CloseHelper.closeAll(crowd);
        four.get(0).sendGoodbye();
        Await.until("the goodbye", () -> counters.get(GatewayCounter.SESSIONS) == 3);
        try (WireClient six = fixture.ipc(6)) {
            assertEquals("Welcome", six.hello().name);
        }
        CloseHelper.closeAll(four);
    }

    @Test
    void moreRequestsThanMayBePendingAreOverloadedInTheirTurn() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            alice.open("orders", T1);
            int overloaded = 0;
            long next = 1;
            while (overloaded == 0) {
                // Sent at once, so that the line finds them all in one turn.
                for (int i = 0; i < 16; i++) {
                    alice.sendWrite(0, T1, next + i, new byte[8]);
                }
                long accepted = 0;
                for (int i = 0; i < 16; i++) {
                    final Reply reply = alice.reply();
                    assertEquals(next + i, reply.get("sequence"), "in the order of the requests");
                    overloaded += reply.verdict == Verdict.OVERLOADED ? 1 : 0;
                    accepted += reply.verdict == Verdict.ACCEPTED ? 1 : 0;
                    assertTrue(
                            reply.verdict == Verdict.ACCEPTED
                                    || reply.verdict == Verdict.OVERLOADED
                                    || reply.verdict == Verdict.SEQUENCE_GAP,
                            reply.toString());
                }
                next += accepted;
            }
            assertEquals(
                    "WriteAccepted ACCEPTED",
                    alice.write(0, T1, next, "no sequence was consumed").brief());
        }
    }
}
