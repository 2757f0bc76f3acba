package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.BOB;
import static io.fencegate.storage.wire.WireFixture.T1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.LoginEncoder;
import io.fencegate.codecs.wire.LoginProofEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.ReplayEncoder;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Garbage, strangers and clients that do not listen: each is answered or dropped, and nobody else notices. */
@Tag("system")
class StrangersTest {
    private static final SessionLimits IMPATIENT = new SessionLimits(4, 8, 30_000_000_000L, 2_000_000_000L, 2);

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
    void theFirstMessageIsAHelloAndThereIsOnlyOne() {
        fixture.launch();
        try (WireClient alice = fixture.ipc(ALICE)) {
            assertEquals("RequestRefused MALFORMED", alice.open("orders", T1).brief());
            assertEquals("RequestRefused MALFORMED", alice.write(0, T1, 1, "x").brief());
            assertEquals("RequestRefused MALFORMED", alice.read("orders").brief());
            alice.sendKeepAlive();
            assertEquals("RequestRefused MALFORMED", alice.reply().brief());
            alice.sendHello(0);
            assertEquals("RequestRefused MALFORMED", alice.reply().brief(), "a version that nobody knows");
            alice.sendHello(WireLimits.PROTOCOL_VERSION + 1);
            final Reply welcome = alice.reply();
            assertEquals("Welcome", welcome.name);
            assertEquals(WireLimits.PROTOCOL_VERSION, welcome.get("protocolVersion"));
            final Reply again = alice.hello();
            assertEquals("RequestRefused MALFORMED", again.brief());
            assertEquals(1, again.get("templateId"));
            assertEquals("Opened", alice.open("orders", T1).name);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unknownSchemasTemplatesVersionsAndLengthsAreMalformed(final boolean isUdp) {
        fixture.isUdp = isUdp;
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            assertEquals("Opened", alice.open("orders", T1).name);
            final List<Runnable> requests = List.of(
                    () -> alice.sendWrite(0, T1, 1, new byte[6]),
                    () -> alice.sendRead("orders"),
                    () -> alice.sendReadByHandle(0),
                    () -> alice.sendOpen("orders", T1, 0));
            for (final Runnable request : requests) {
                request.run();
                assertTrue(alice.reply().verdict.isSuccess());
                assertEveryOtherFormIsMalformed(alice);
            }
            alice.sendKeepAlive();
            assertEveryOtherFormIsMalformed(alice);
        }
    }

    /** Of the last message: with another number in each field of its header, too short, and too long. */
    private static void assertEveryOtherFormIsMalformed(final WireClient client) {
        final byte[] message = client.lastSent();
        for (int field = 0; field < MessageHeaderEncoder.ENCODED_LENGTH; field += Short.BYTES) {
            final byte[] spoilt = message.clone();
            spoilt[field + 1] += 4;
            client.sendBytes(spoilt);
            assertMalformed(client, message, "header field at " + field);
        }
        for (int length = 0; length < message.length; length++) {
            client.sendBytes(Arrays.copyOf(message, length));
            assertMalformed(client, message, "truncated to " + length);
        }
        client.sendBytes(Arrays.copyOf(message, message.length + 1));
        assertMalformed(client, message, "a byte too many");
    }

    private static void assertMalformed(final WireClient client, final byte[] message, final String how) {
        assertEquals(Verdict.MALFORMED, client.reply().verdict, () -> "template " + message[Short.BYTES] + ", " + how);
    }

    @ParameterizedTest
    @CsvSource({"false, 2000", "true, 500"})
    void randomBytesAreAnsweredOneByOneAndBreakNothing(final boolean isUdp, final int count) {
        fixture.isUdp = isUdp;
        fixture.launch();
        final Random random = new Random(20261123);
        try (WireClient alice = fixture.welcomed(ALICE);
                WireClient bob = fixture.welcomed(BOB)) {
            bob.open("orders", T1);
            for (int i = 0; i < count; i++) {
                final byte[] bytes = new byte[random.nextInt(random.nextInt(10) == 0 ? 5_000 : 100)];
                random.nextBytes(bytes);
                if (random.nextBoolean() && bytes.length >= 8) {
                    // A header that is right: whatever comes behind it is garbage.
                    final int template = 2 + random.nextInt(3);
                    final int[] blocks = {32, 24, 8};
                    final UnsafeBuffer header = new UnsafeBuffer(bytes);
                    header.putShort(0, (short) blocks[template - 2]);
                    header.putShort(2, (short) template);
                    header.putShort(4, (short) 5101);
                    header.putShort(6, (short) 1);
                }
                alice.sendBytes(bytes);
                assertFalse(alice.reply().verdict.isSuccess());
            }
            assertEquals(
                    "WriteAccepted ACCEPTED", bob.write(0, T1, 1, "still here").brief());
            assertEquals("Opened", alice.open("still served", T1).name);
            assertTrue(fixture.gateway.counters().responses(Verdict.MALFORMED) >= count / 2);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 100", "true, 20"})
    @Tag("full")
    void randomBytesInsteadOfAReplayEndIt(final boolean isUdp, final int count) {
        fixture.isUdp = isUdp;
        fixture.launch();
        final Random random = new Random(20261219);
        try (WireClient bob = fixture.welcomed(BOB)) {
            bob.open("orders", T1);
            for (int i = 1; i <= count; i++) {
                try (WireClient stranger = fixture.replaying(isUdp)) {
                    stranger.sendBytes(garbage(random, ReplayEncoder.TEMPLATE_ID, ReplayEncoder.BLOCK_LENGTH));
                    assertEquals("ReplayEnded MALFORMED", stranger.reply().brief());
                }
                assertEquals(
                        "WriteAccepted ACCEPTED", bob.write(0, T1, i, "on time").brief());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 100", "true, 20"})
    @Tag("full")
    void randomBytesInsteadOfALoginLetNobodyIn(final boolean isUdp, final int count) {
        fixture.isUdp = isUdp;
        fixture.credentials = WireLogin.BOOK;
        fixture.launch();
        final Random random = new Random(20261219);
        try (WireClient bob = fixture.client(BOB)) {
            assertEquals("LoginAccepted ACCEPTED", WireLogin.of(bob, "bob", "bob"));
            assertEquals("Welcome", bob.hello().name);
            for (int i = 1; i <= count; i++) {
                try (WireClient stranger = i % 2 == 0 ? fixture.client(ALICE) : fixture.replaying(isUdp)) {
                    final int template =
                            random.nextBoolean() ? LoginEncoder.TEMPLATE_ID : LoginProofEncoder.TEMPLATE_ID;
                    stranger.sendBytes(garbage(random, template, LoginEncoder.BLOCK_LENGTH));
                    final Verdict told = stranger.reply().verdict;
                    assertTrue(told == Verdict.LOGIN_REQUIRED || told == Verdict.WRONG_CREDENTIALS, told::name);
                }
                assertEquals(
                        "RequestRefused UNKNOWN_RESOURCE", bob.read("orders/1").brief());
            }
        }
    }

    /** Any bytes; every other time behind the header of a message. */
    private static byte[] garbage(final Random random, final int template, final int blockLength) {
        final byte[] bytes = new byte[random.nextInt(random.nextInt(10) == 0 ? 5_000 : 100)];
        random.nextBytes(bytes);
        if (random.nextBoolean() && bytes.length >= MessageHeaderEncoder.ENCODED_LENGTH) {
            new MessageHeaderEncoder()
                    .wrap(new UnsafeBuffer(bytes), 0)
                    .blockLength(blockLength)
                    .templateId(template)
                    .schemaId(MessageHeaderEncoder.SCHEMA_ID)
                    .version(WireLimits.PROTOCOL_VERSION);
        }
        return bytes;
    }

    /** Aeron takes a frame from whoever names the session: what is poured into one harms that one. */
    @Test
    void datagramsFromOutsideAreDroppedOrRefusedAndANeighbourWritesOn() throws IOException {
        fixture.isUdp = true;
        fixture.launch();
        final int rounds = 50;
        final Random random = new Random(20261219);
        try (WireClient alice = fixture.welcomed(ALICE);
                WireClient bob = fixture.welcomed(BOB);
                DatagramSocket outside = new DatagramSocket()) {
            bob.open("orders", T1);
            long position = alice.requests.position();
            for (int i = 1; i <= rounds; i++) {
                for (final String endpoint : List.of(fixture.udpRequests, fixture.udpResponses)) {
                    send(outside, endpoint, garbage(random));
                }
                final byte[] frame = frame(random, alice.requests, position);
                position += frame.length;
                send(outside, fixture.udpRequests, frame);
                assertEquals("RequestRefused MALFORMED", alice.reply().brief());
                assertEquals(
                        "WriteAccepted ACCEPTED", bob.write(0, T1, i, "on time").brief());
            }
            assertEquals(rounds, fixture.gateway.counters().responses(Verdict.MALFORMED), "nothing else was heard");
        }
        try (WireClient alice = fixture.welcomed(ALICE)) {
            assertEquals("Opened", alice.open("still served", T1).name);
        }
    }

    /** Any bytes; every other time behind a frame's header that is right, of a session that there is not. */
    private static byte[] garbage(final Random random) {
        final byte[] bytes = new byte[random.nextInt(1_400)];
        random.nextBytes(bytes);
        if (random.nextBoolean() && bytes.length >= DataHeaderFlyweight.HEADER_LENGTH) {
            new DataHeaderFlyweight(new UnsafeBuffer(bytes))
                    .streamId(2001)
                    .frameLength(bytes.length)
                    .headerType(random.nextInt(HeaderFlyweight.HDR_TYPE_RSP_SETUP + 1))
                    .version(HeaderFlyweight.CURRENT_VERSION);
        }
        return bytes;
    }

    /** What leads Aeron's own driver astray, too, is written into shared memory, where that does not look. */
    @ParameterizedTest(name = "over UDP: {0}, a frame of type {1} that says it has {2} bytes")
    @CsvSource({"true, 1, 8", "true, 1, 4000000", "false, 1, 31", "false, 1, 2147483647", "false, 0, 2147483647"})
    void aFrameThatLiesAboutItsLengthEndsItsOwnSessionOnly(final boolean isUdp, final int type, final int length)
            throws IOException {
        fixture.isUdp = isUdp;
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE);
                WireClient bob = fixture.ipc(BOB)) {
            assertEquals("Welcome", bob.hello().name);
            bob.open("orders", T1);
            if (isUdp) {
                final byte[] frame = frame(new byte[64], alice.requests, alice.requests.position());
                lie(new UnsafeBuffer(frame), type, length);
                try (DatagramSocket outside = new DatagramSocket()) {
                    send(outside, fixture.udpRequests, frame);
                }
            } else {
                final BufferClaim claim = new BufferClaim();
                assertTrue(alice.requests.tryClaim(32, claim) > 0);
                lie(new UnsafeBuffer(claim.buffer().addressOffset(), 64), type, length);
            }
            long sequence = 0;
            while (fixture.gateway.counters().get(GatewayCounter.SESSIONS) > 1) {
                sequence++;
                assertEquals(
                        "WriteAccepted ACCEPTED",
                        bob.write(0, T1, sequence, "on time").brief());
            }
        }
        try (WireClient alice = fixture.welcomed(ALICE)) {
            assertEquals("Opened", alice.open("still served", T1).name);
        }
    }

    private static void lie(final UnsafeBuffer frame, final int type, final int length) {
        frame.putByte(HeaderFlyweight.FLAGS_FIELD_OFFSET, FrameDescriptor.BEGIN_FRAG_FLAG);
        frame.putShort(HeaderFlyweight.TYPE_FIELD_OFFSET, (short) type);
        frame.putIntRelease(HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, length);
    }

    /** A message of any bytes as the next of a session. */
    private static byte[] frame(final Random random, final ExclusivePublication session, final long position) {
        final byte[] bytes = new byte[FrameDescriptor.FRAME_ALIGNMENT * (1 + random.nextInt(40))];
        random.nextBytes(bytes);
        return frame(bytes, session, position);
    }

    private static byte[] frame(final byte[] bytes, final ExclusivePublication session, final long position) {
        final int termId = LogBufferDescriptor.computeTermIdFromPosition(
                position, session.positionBitsToShift(), session.initialTermId());
        new DataHeaderFlyweight(new UnsafeBuffer(bytes))
                .sessionId(session.sessionId())
                .streamId(session.streamId())
                .termId(termId)
                .termOffset((int) position & session.termBufferLength() - 1)
                .frameLength(bytes.length)
                .headerType(HeaderFlyweight.HDR_TYPE_DATA)
                .flags(FrameDescriptor.UNFRAGMENTED)
                .version(HeaderFlyweight.CURRENT_VERSION);
        return bytes;
    }

    private static void send(final DatagramSocket socket, final String endpoint, final byte[] bytes)
            throws IOException {
        final int port = Integer.parseInt(endpoint.substring(endpoint.indexOf(':') + 1));
        socket.send(new DatagramPacket(bytes, bytes.length, InetAddress.getLoopbackAddress(), port));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    void aClientThatNeverListensHoldsUpNobodyAndIsSentAway(final boolean isUdp) {
        fixture.isUdp = isUdp;
        fixture.limits = IMPATIENT;
        fixture.launch();
        try (WireClient deaf = fixture.welcomed(ALICE);
                WireClient bob = fixture.welcomed(BOB)) {
            bob.open("orders", T1);
            long sequence = 0;
            long blockedAt = 0;
            final long deadline = System.nanoTime() + 20_000_000_000L;
            deaf.sendRead("nothing");
            while (fixture.gateway.counters().get(GatewayCounter.SESSIONS_ENDED) == 0) {
                assertTrue(System.nanoTime() - deadline < 0, "the deaf client is never sent away");
                // Until its answers are blocked, then its requests are.
                boolean isPushedBack = false;
                for (int i = 0; i < 1_000 && !isPushedBack && deaf.requests.isConnected(); i++) {
                    isPushedBack = !deaf.trySend(8 + 8 + 2 + 7);
                }
                blockedAt = isPushedBack && blockedAt == 0 ? sequence + 1 : blockedAt;
                sequence++;
                assertEquals(
                        "WriteAccepted ACCEPTED",
                        bob.write(0, T1, sequence, "on time").brief());
            }
            assertTrue(blockedAt > 0, "the deaf client was pushed back");
            assertTrue(sequence > blockedAt, "the other went on writing: " + sequence);
            Await.until("its publication ends", () -> !deaf.requests.isConnected());
        }
    }

    @Test
    void partsOutOfTheirOrderAreNoMessage() {
        fixture.launch();
        try (WireClient alice = fixture.welcomed(ALICE)) {
            part(alice, FrameDescriptor.BEGIN_FRAG_FLAG);
            assertEquals("RequestRefused MALFORMED", alice.read("orders").brief(), "behind half a message");
            part(alice, FrameDescriptor.END_FRAG_FLAG);
            assertEquals("RequestRefused MALFORMED", alice.reply().brief(), "an end without a beginning");
            part(alice, FrameDescriptor.BEGIN_FRAG_FLAG);
            part(alice, FrameDescriptor.BEGIN_FRAG_FLAG);
            part(alice, FrameDescriptor.END_FRAG_FLAG);
            assertEquals("RequestRefused MALFORMED", alice.reply().brief(), "two beginnings");
            assertEquals("RequestRefused UNKNOWN_RESOURCE", alice.read("orders").brief());
        }
    }

    @Test
    void whoStopsInTheMiddleOfAMessageIsSentAway() {
        fixture.limits = new SessionLimits(4, 8, 2_000_000_000L, 2_000_000_000L, 2);
        fixture.launch();
        final BufferClaim neverCommitted = new BufferClaim();
        try (WireClient half = fixture.welcomed(ALICE);
                WireClient claimed = fixture.welcomed(ALICE);
                WireClient bob = fixture.welcomed(BOB)) {
            bob.open("orders", T1);
            part(half, FrameDescriptor.BEGIN_FRAG_FLAG);
            assertTrue(claimed.requests.tryClaim(100, neverCommitted) > 0);
            claimed.sendRead("behind the claim");
            long sequence = 0;
            final IdleStrategy idle = new BackoffIdleStrategy();
            while (half.requests.isConnected() || claimed.requests.isConnected()) {
                idle.idle();
                sequence++;
                assertEquals(
                        "WriteAccepted ACCEPTED",
                        bob.write(0, T1, sequence, "on time").brief());
            }
            assertEquals(1, fixture.gateway.counters().get(GatewayCounter.SESSIONS));
            assertEquals(
                    0, fixture.gateway.counters().responses(Verdict.UNKNOWN_RESOURCE), "nobody read behind the claim");
        }
    }

    /** A frame by hand: a publication of Aeron's sends all parts of a message, or none. */
    private static void part(final WireClient client, final byte flags) {
        final BufferClaim claim = new BufferClaim();
        Await.until("room", () -> client.requests.tryClaim(100, claim) > 0);
        claim.flags(flags);
        claim.commit();
    }

    @Test
    void aClientThatAsksForNoAnswersIsNotHeard() {
        fixture.limits = IMPATIENT;
        fixture.launch();
        try (ExclusivePublication mute = fixture.aeron.addExclusivePublication("aeron:ipc?term-length=64k", 2001);
                ExclusivePublication udp = fixture.aeron.addExclusivePublication(
                        "aeron:udp?term-length=64k|endpoint=" + fixture.udpRequests, 2001);
                WireClient alice = fixture.welcomed(ALICE)) {
            final UnsafeBuffer hello = new UnsafeBuffer(new byte[28]);
            long refusedAt = 0;
            for (int i = 0; i < 100 && refusedAt != Publication.BACK_PRESSURED; i++) {
                refusedAt = mute.offer(hello, 0, 28);
            }
            assertEquals("Opened", alice.open("orders", T1).name);
            Await.until("it is sent away", () -> !mute.isConnected() && !udp.isConnected());
            assertEquals(0, fixture.gateway.counters().responses(Verdict.MALFORMED));
        }
    }

    @Test
    void aClientThatSaysNoHelloIsSentAway() {
        fixture.limits = IMPATIENT;
        fixture.launch();
        try (WireClient silent = fixture.ipc(ALICE)) {
            Await.until("it is admitted", silent.answers::isConnected);
            Await.until("it is sent away", () -> !silent.answers.isConnected());
        }
    }
}
