package io.fencegate.transport.datagram;

import static io.fencegate.transport.datagram.TestSocket.exchange;
import static io.fencegate.transport.datagram.TestSocket.key;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The protocol between an initiator and a responder, with a network that the test controls. */
class SealedSocketTest {
    private static final int PORT = 13111;

    private final TestSocket initiator = new TestSocket("192.0.2.1", 40000, true);
    private final TestSocket responder = new TestSocket("192.0.2.2", PORT, false);

    @Test
    void theFirstDatagramWaitsForTheHandshakeAndNoneShowsItsContent() {
        assertTalks();

        assertEquals(0, initiator.dropped + responder.dropped);
        assertEquals(List.of(Header.HELLO, Header.CONFIRM, Header.DATA), kinds(initiator.sent));
        assertEquals(List.of(Header.WELCOME, Header.DATA), kinds(responder.sent));
        assertEquals("request".length() + SealedSocket.OVERHEAD, initiator.sent.getLast().length);
        assertFalse(new String(initiator.sent.getLast(), StandardCharsets.ISO_8859_1).contains("request"));
        assertTrue(responder.sent.getFirst().length <= initiator.sent.getFirst().length);
    }

    @Test
    void aChangeOfAnyBitDropsADatagram() {
        initiator.send("request", responder);
        for (int step = 0; step < 4; step++) {
            final TestSocket from = step == 1 ? responder : initiator;
            final TestSocket to = step == 1 ? initiator : responder;
            final byte[] datagram = from.outbox.remove();
            for (int bit = 0; bit < datagram.length * Byte.SIZE; bit++) {
                final byte[] changed = datagram.clone();
                changed[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
                final int dropped = to.dropped;
                to.receive(changed, from.address);
                assertTrue(to.dropped > dropped, "step=" + step + " bit=" + bit);
            }
            to.outbox.removeIf(sent -> kind(sent) == Header.RETRY);
            assertEquals(List.of(), List.copyOf(to.outbox));
            assertEquals(List.of(), to.received);
            to.receive(datagram, from.address);
        }
        assertEquals(List.of("request"), responder.received);
    }

    @ParameterizedTest
    @ValueSource(strings = {"neither", "initiator", "responder", "both"})
    void aReplayDeliversNothingAfterARestartOf(final String restarted) {
        assertTalks();
        final List<byte[]> requests = List.copyOf(initiator.sent);
        final List<byte[]> responses = List.copyOf(responder.sent);
        if (Set.of("initiator", "both").contains(restarted)) {
            initiator.restart();
        }
        if (Set.of("responder", "both").contains(restarted)) {
            responder.restart();
        }

        for (int round = 0; round < 2; round++) {
            final int dropped = initiator.dropped + responder.dropped;
            requests.forEach(datagram -> responder.receive(datagram, initiator.address));
            responses.forEach(datagram -> initiator.receive(datagram, responder.address));
            // All but the HELLO, whose WELCOME the initiator then drops.
            assertEquals(dropped + requests.size() + responses.size() - 1, initiator.dropped + responder.dropped);
            exchange(initiator, responder);
            assertEquals(List.of(), responder.received);
            assertEquals(List.of(), initiator.received);
            assertRecovers();
        }
    }

    @Test
    void aReplayedHandshakeDisturbsNeitherASessionNorAnotherHandshake() {
        assertTalks();
        final List<byte[]> old = List.copyOf(initiator.sent);
        initiator.restart();

        initiator.send("first", responder);
        initiator.deliverTo(responder);
        responder.deliverTo(initiator);
        old.forEach(datagram -> responder.receive(datagram, initiator.address));
        initiator.deliverTo(responder);
        responder.received.remove("first");
        old.forEach(datagram -> responder.receive(datagram, initiator.address));

        assertTalks();
    }

    @Test
    void aLateConfirmReplacesNoLaterSession() {
        initiator.send("lost", responder);
        initiator.deliverTo(responder);
        responder.deliverTo(initiator);
        final byte[] late = initiator.outbox.remove();
        initiator.outbox.clear();
        for (int renewal = 0; renewal < 2; renewal++) {
            initiator.keys = new ArrayList<>(initiator.keys);
            assertRecovers();
        }

        responder.receive(late, initiator.address);

        assertTalks();
    }

    @Test
    void aReflectedDatagramIsDropped() {
        assertTalks();

        List.copyOf(initiator.sent).forEach(datagram -> initiator.receive(datagram, responder.address));
        List.copyOf(responder.sent).forEach(datagram -> responder.receive(datagram, initiator.address));

        assertEquals(3, initiator.dropped);
        assertEquals(2, responder.dropped);
        assertTalks();
    }

    @Test
    void aDatagramIsValidOnlyFromItsSource() {
        final InetSocketAddress other = new InetSocketAddress("192.0.2.3", 40000);
        initiator.send("request", responder);
        initiator.deliverTo(responder);
        responder.deliverTo(initiator);

        initiator.outbox.forEach(datagram -> responder.receive(datagram, other));
        assertEquals(2, responder.dropped);
        assertEquals(List.of(), responder.received);

        initiator.deliverTo(responder);
        assertEquals(List.of("request"), responder.received);
    }

    @Test
    void aHelloIsRefusedAtAnotherPortAndByAnotherMember() {
        final TestSocket otherPort = new TestSocket("192.0.2.2", PORT + 1, false);
        final TestSocket otherMember = new TestSocket("192.0.2.3", PORT, false);
        otherMember.otherMembers = Set.of(initiator.address.getAddress(), responder.address.getAddress());
        initiator.send("request", responder);

        for (final TestSocket wrong : List.of(otherPort, otherMember)) {
            wrong.receive(initiator.sent.getFirst(), initiator.address);
            assertEquals(1, wrong.dropped);
            assertEquals(List.of(), wrong.sent);
        }
    }

    @Test
    void bothSidesMayBeBehindNat() {
        final InetSocketAddress translated = new InetSocketAddress("2001:db8::1", 50000);
        final TestSocket inside = new TestSocket("10.0.0.2", PORT, false);
        initiator.send("request", responder);

        while (!initiator.outbox.isEmpty()) {
            inside.receive(initiator.outbox.remove(), translated);
            while (!inside.outbox.isEmpty()) {
                initiator.receive(inside.outbox.remove(), responder.address);
            }
        }

        assertEquals(List.of("request"), inside.received);
    }

    @Test
    void anotherSecretGetsNoResponse() {
        initiator.keys = List.of(key(2));

        initiator.send("request", responder);
        exchange(initiator, responder);

        assertEquals(1, responder.dropped);
        assertEquals(List.of(), responder.sent);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRotationLosesNoDatagram(final boolean isInitiatorFirst) {
        final List<TestSocket> order = isInitiatorFirst ? List.of(initiator, responder) : List.of(responder, initiator);
        assertTalks();

        for (final var keys : List.of(List.of(key(1), key(2)), List.of(key(2)))) {
            for (final TestSocket host : order) {
                host.keys = keys;
                assertTalks();
            }
        }
    }

    @Test
    void aRetiredKeyEndsItsSessions() {
        assertTalks();
        responder.keys = List.of(key(2));

        for (int attempt = 0; attempt < 2; attempt++) {
            initiator.send("request", responder);
            responder.send("response", initiator);
            exchange(initiator, responder);
        }

        assertEquals(List.of(), responder.received);
        assertEquals(List.of(), initiator.received);
    }

    @Test
    void duringAnUpgradeAPeerGetsPlainDatagramsUnlessItSeals() {
        initiator.isRequired = false;
        responder.isRequired = false;

        initiator.send("first", responder);
        exchange(initiator, responder);
        assertEquals(List.of("plain:first", "first"), responder.received);
        assertEquals(Form.SEALED_AFTER_PLAIN, responder.socket.openedForm());
        responder.received.clear();
        assertTalks();

        // The responder's host has gone back to 0.5.0.
        initiator.clock.advance(SealedSocket.SILENCE_NS);
        initiator.send("plain", responder);
        assertEquals("plain", new String(initiator.sent.getLast(), StandardCharsets.UTF_8));
    }

    @Test
    void aStreamOfASealedClusterKeepsItsForm() {
        assertFalse(Form.PLAIN.mayFollow(Form.SEALED, true));
        assertFalse(Form.PLAIN.mayFollow(Form.SEALED_AFTER_PLAIN, true));
        assertFalse(Form.SEALED.mayFollow(Form.PLAIN, true));
        assertTrue(Form.SEALED_AFTER_PLAIN.mayFollow(Form.PLAIN, true));
        assertTrue(Form.PLAIN.mayFollow(Form.SEALED_AFTER_PLAIN, false));
        assertFalse(Form.PLAIN.mayFollow(Form.SEALED, false));
    }

    @Test
    void aSessionIsRenewedBeforeItsLimitAndAllocatesNothingUntilThen() {
        assumeTrue(OpenSslGcm.isAvailable(), "the JDK's AES-GCM allocates");
        assertTalks();
        final int firstId = sessionId(initiator.sent.getLast());
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final ByteBuffer datagram = ByteBuffer.allocateDirect(32);
        final UnsafeBuffer sealed = new UnsafeBuffer();
        final int measured = 100_000;

        long allocated = 0;
        for (int count = 1; count < Session.RENEWAL_COUNT; count++) {
            final ByteBuffer output = initiator.socket.seal(datagram, 0, responder.address);
            if (count <= 2 * measured) {
                sealed.wrap(output);
                assertEquals(datagram.capacity(), responder.socket.open(sealed, output.limit(), initiator.address));
            }
            if (count == measured || count == 2 * measured) {
                allocated = threads.getCurrentThreadAllocatedBytes() - allocated;
            }
        }

        assertTrue(allocated < measured / 10, "allocated=" + allocated);
        assertTalks();
        assertTalks();
        assertNotEquals(firstId, sessionId(initiator.sent.getLast()));
    }

    /** Changes, cuts, extends and joins real datagrams of every kind, and sends them from the right address. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void fuzzedDatagramsDeliverNothingAndEndNoSession(final long seed) {
        final Random random = new Random(seed);
        assertTalks();
        responder.restart();
        assertRecovers();
        final List<byte[]> corpus = new ArrayList<>(initiator.sent);
        corpus.addAll(responder.sent);

        for (int i = 0; i < 20_000; i++) {
            final byte[] datagram = mutate(corpus, random);
            responder.receive(datagram, initiator.address);
            initiator.receive(datagram, responder.address);
            exchange(initiator, responder);
            assertEquals(0, responder.received.size() + initiator.received.size(), () -> Arrays.toString(datagram));
            if (i % 1000 == 0) {
                assertTalks();
            }
        }
    }

    private static byte[] mutate(final List<byte[]> corpus, final Random random) {
        byte[] datagram = corpus.get(random.nextInt(corpus.size())).clone();
        for (int count = 1 + random.nextInt(3); count > 0 && datagram.length >= Header.LENGTH; count--) {
            final UnsafeBuffer fields = new UnsafeBuffer(datagram);
            switch (random.nextInt(6)) {
                case 0 -> datagram[random.nextInt(datagram.length)] = (byte) random.nextInt();
                case 1 -> datagram = Arrays.copyOf(datagram, random.nextInt(2 * Handshake.LENGTH_MAX));
                case 2 -> fields.putInt(0, Integer.MIN_VALUE | random.nextInt(datagram.length + 2));
                case 3 -> fields.putInt(Integer.BYTES * random.nextInt(4), random.nextInt());
                case 4 -> datagram[Header.NONCE_OFFSET + 1] = (byte) random.nextInt(8);
                default -> {
                    final byte[] next = corpus.get(random.nextInt(corpus.size()));
                    datagram = ByteBuffer.allocate(datagram.length + next.length)
                            .put(datagram)
                            .put(next)
                            .array();
                }
            }
        }
        return datagram;
    }

    /** The datagram that finds a restarted responder is lost. */
    private void assertRecovers() {
        initiator.send("maybe lost", responder);
        exchange(initiator, responder);
        responder.received.remove("maybe lost");
        assertTalks();
    }

    private void assertTalks() {
        initiator.send("request", responder);
        exchange(initiator, responder);
        responder.send("response", initiator);
        exchange(initiator, responder);
        assertEquals(List.of("request"), responder.received);
        assertEquals(List.of("response"), initiator.received);
        responder.received.clear();
        initiator.received.clear();
    }

    private static List<Integer> kinds(final List<byte[]> datagrams) {
        return datagrams.stream().map(SealedSocketTest::kind).toList();
    }

    private static int kind(final byte[] datagram) {
        return Header.kind(new UnsafeBuffer(datagram), 0);
    }

    private static int sessionId(final byte[] datagram) {
        return Header.sessionId(new UnsafeBuffer(datagram), 0);
    }
}
