package io.fencegate.proxy.relay;

import static io.fencegate.client.relay.FlowControl.WINDOW_LENGTH;
import static io.fencegate.client.relay.RelayProtocol.CLOSE;
import static io.fencegate.client.relay.RelayProtocol.CONNECTED;
import static io.fencegate.client.relay.RelayProtocol.CREDIT;
import static io.fencegate.client.relay.RelayProtocol.MESSAGE;
import static io.fencegate.client.relay.RelayProtocol.OPEN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.relay.FrameQueue;
import io.fencegate.client.relay.FramingException;
import io.fencegate.client.relay.RelayProtocol;
import io.fencegate.client.relay.Topology;
import io.fencegate.proxy.relay.FakeUpstreams.Fake;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The streams of one client, with fake servers. */
class RelayTest {
    private static final int LONG_LENGTH = 50_000;

    private final FakeUpstreams servers = new FakeUpstreams();
    private final Relay relay = new Relay(servers, () -> {});

    private record Frame(byte type, int streamId, int length) {}

    @Test
    void backPressureKeepsTheOrderAndHoldsUpNoOtherStream() throws Exception {
        final Fake writes = open(1);
        final Fake leases = open(2);
        writes.isFull = true;
        send(1, LONG_LENGTH);
        send(2, 7);
        assertEquals(1, leases.requests.size());

        writes.isFull = false;
        send(1, 9);
        assertEquals(List.of(), takeOutput(), "no credit for a message that is queued");
        relay.poll(0);

        assertEquals(
                List.of(LONG_LENGTH, 9),
                writes.requests.stream().map(request -> request.length).toList());
        assertEquals(List.of(new Frame(CREDIT, 1, Integer.BYTES)), takeOutput());
    }

    @Test
    void aLongReadStopsAtItsWindowAndAnotherStreamGoesOn() throws Exception {
        final Fake reads = open(1);
        final Fake leases = open(2);
        for (int i = 0; i < 100; i++) {
            reads.responses.add(new byte[LONG_LENGTH]);
        }
        assertEquals(WINDOW_LENGTH / LONG_LENGTH + 1, pollAll().size());

        leases.responses.add(new byte[7]);
        assertEquals(List.of(new Frame(MESSAGE, 2, 7)), pollAll());

        relay.input.addInt(CREDIT, 1, LONG_LENGTH);
        relay.onInput();
        assertEquals(List.of(new Frame(MESSAGE, 1, LONG_LENGTH)), pollAll());
    }

    @Test
    void aClientThatGivesCreditButDoesNotReadFillsNoMemory() throws Exception {
        final Fake reads = open(1);
        for (int i = 0; i < 100; i++) {
            reads.responses.add(new byte[LONG_LENGTH]);
            if (relay.poll(0) > 0) {
                relay.input.addInt(CREDIT, 1, LONG_LENGTH);
                relay.onInput();
            }
        }
        assertEquals(Relay.OUTPUT_LENGTH_FULL / LONG_LENGTH + 1, takeOutput().size());
    }

    @Test
    void aClientThatIgnoresItsWindowIsRefused() throws Exception {
        open(1).isFull = true;
        for (int sent = 0; sent < WINDOW_LENGTH; sent += LONG_LENGTH) {
            send(1, LONG_LENGTH);
        }
        assertThrows(FramingException.class, () -> send(1, LONG_LENGTH));
    }

    @Test
    void tooManyQueuedRequestsEndAStreamWithoutAGap() throws Exception {
        Fake longest = null;
        for (int id = 1; longest == null || !longest.isClosed; id++) {
            open(id).isFull = true;
            send(id, id == 1 ? LONG_LENGTH + 1 : LONG_LENGTH);
            assertTrue(relay.queuedLength() <= Relay.QUEUED_LENGTH_MAX);
            longest = servers.opened.get(0);
        }
        longest.isFull = false;
        send(1, 9);

        assertEquals(List.of(CLOSE), pollAll().stream().map(Frame::type).toList());
        assertEquals(List.of(), longest.requests);
    }

    @Test
    void aStreamPastTheLimitIsClosedAndOneThatHasEndedMakesRoom() throws Exception {
        for (int id = 1; id <= Relay.STREAMS_PER_GATEWAY_MAX + 1; id++) {
            addOpen(id, 1, 0, 0);
            addOpen(-id, 0, 1, id % 3);
        }
        pollAll();
        assertEquals(Relay.STREAMS_PER_GATEWAY_MAX + 1, servers.opened.size(), "and one session with the sequencer");

        servers.opened.get(0).listener.onEnded(null, "ended=responses");
        assertEquals(List.of(1), pollAll().stream().map(Frame::streamId).toList());
        assertTrue(servers.opened.get(0).isClosed);
        addOpen(100, 1, 0, 0);
        assertEquals(List.of(new Frame(CONNECTED, 100, Integer.BYTES)), pollAll());
    }

    @Test
    void theStreamsToAllPartitionsHaveALimit() throws Exception {
        final FakeUpstreams many = new FakeUpstreams(Collections.nCopies(RelayProtocol.STREAMS_MAX + 1, 1));
        final Relay wide = new Relay(many, () -> {});
        for (int partition = 0; partition <= RelayProtocol.STREAMS_MAX; partition++) {
            addOpen(wide.input, partition, 1, partition, 0);
        }
        wide.onInput();

        assertEquals(RelayProtocol.STREAMS_MAX, many.openCount());
        assertEquals(CLOSE, wide.output.type());
        assertEquals(RelayProtocol.STREAMS_MAX, wide.output.streamId());
    }

    @ParameterizedTest
    @CsvSource({"3, 0, 0", "-1, 0, 0", "1, 2, 0", "1, -1, 0", "1, 0, 1", "1, 1, 3", "1, 1, -1"})
    void onlyTheProxysServersCanBeOpened(final int kind, final int partition, final int member) {
        assertThrows(FramingException.class, () -> addOpen(1, kind, partition, member));
        assertEquals(List.of(), servers.opened);
    }

    @Test
    void aResizeEndsOnlyTheClientThatDoesNotFollowTheHosts() throws Exception {
        final Relay earlierRelease = new Relay(servers, () -> {});
        final Topology replaced = new Topology("c1", 1, List.of("a:7379"));
        assertTrue(relay.announce(replaced) && earlierRelease.announce(replaced));
        assertEquals(List.of(new Frame(RelayProtocol.HOSTS, 0, "1,3 c1 1 a:7379".length())), takeOutput());
        relay.input.add(RelayProtocol.HOSTS, 0, 0);
        relay.onInput();

        servers.memberCounts = List.of(1, 1);
        final Topology resized = new Topology("c1", 2, List.of());
        assertFalse(earlierRelease.announce(resized));
        assertTrue(relay.announce(resized));
        addOpen(1, 1, 1, 2);
        assertEquals(
                List.of(RelayProtocol.HOSTS, RelayProtocol.CLOSE),
                takeOutput().stream().map(Frame::type).toList());
    }

    /** Valid frames in random order, with some bytes changed, and cut into random pieces. */
    @Test
    void anyInputIsRelayedOrRefusedWithinTheLimits() {
        int refusals = 0;
        int relayed = 0;
        for (int seed = 0; seed < 3_000; seed++) {
            final FakeUpstreams fakes = new FakeUpstreams();
            final Relay fuzzed = new Relay(fakes, () -> {});
            try {
                feed(fuzzed, fakes, new Random(seed));
            } catch (final FramingException expected) {
                refusals++;
            }
            relayed +=
                    fakes.opened.stream().mapToInt(fake -> fake.requests.size()).sum();
            fuzzed.close();
            assertEquals(0, fakes.openCount(), "seed=" + seed);
        }
        assertTrue(
                refusals > 1_000 && refusals < 2_900 && relayed > 10_000,
                "refusals=" + refusals + " relayed=" + relayed);
    }

    private static void feed(final Relay fuzzed, final FakeUpstreams fakes, final Random random)
            throws FramingException {
        final FrameQueue frames = new FrameQueue();
        for (int step = 0; step < 60; step++) {
            final int id = Math.min(step, random.nextInt(4));
            if (step < 4) {
                addOpen(frames, step, Math.min(step, 1 + random.nextInt(2)), 1, random.nextInt(3));
            } else if (random.nextInt(20) == 0) {
                frames.add((byte) (CREDIT + random.nextInt(3)), id, random.nextInt(6));
            } else {
                frames.add(MESSAGE, id, random.nextInt(random.nextBoolean() ? 20 : 30_000));
            }
            if (random.nextInt(40) == 0) {
                frames.buffer().putByte(random.nextInt(Math.min(frames.length(), 21)), (byte) random.nextInt());
            }
            while (!frames.isEmpty()) {
                final ByteBuffer piece = frames.first(1 + random.nextInt(random.nextBoolean() ? 12 : 20_000));
                final int length = piece.remaining();
                fuzzed.input.room(length).put(piece);
                fuzzed.input.onAdded(length);
                frames.skip(length);
                fuzzed.onInput();
            }
            fakes.opened.forEach(fake -> fake.isFull = random.nextInt(4) == 0);
            fuzzed.poll(0);
            assertTrue(fuzzed.input.length() < RelayProtocol.HEADER_LENGTH + RelayProtocol.BODY_LENGTH_MAX);
            assertTrue(fuzzed.queuedLength() <= Relay.QUEUED_LENGTH_MAX);
        }
    }

    private Fake open(final int id) throws FramingException {
        addOpen(id, 1, 1, id % 3);
        assertEquals(List.of(new Frame(CONNECTED, id, Integer.BYTES)), pollAll());
        return servers.opened.get(servers.opened.size() - 1);
    }

    private void addOpen(final int id, final int kind, final int partition, final int member) throws FramingException {
        addOpen(relay.input, id, kind, partition, member);
        relay.onInput();
    }

    private static void addOpen(final FrameQueue frames, final int id, final int... fields) {
        final int body = frames.add(OPEN, id, RelayProtocol.OPEN_LENGTH);
        for (int i = 0; i < fields.length; i++) {
            frames.buffer().putInt(body + i * Integer.BYTES, fields[i], ByteOrder.LITTLE_ENDIAN);
        }
    }

    private void send(final int id, final int length) throws FramingException {
        relay.input.add(MESSAGE, id, length);
        relay.onInput();
    }

    /** Polls and reads the output until nothing more comes. */
    private List<Frame> pollAll() throws FramingException {
        final List<Frame> frames = new ArrayList<>();
        while (relay.poll(0) > 0 || !relay.output.isEmpty()) {
            frames.addAll(takeOutput());
        }
        return frames;
    }

    private List<Frame> takeOutput() throws FramingException {
        final List<Frame> frames = new ArrayList<>();
        for (final FrameQueue output = relay.output; output.hasFrame(); output.remove()) {
            frames.add(new Frame(output.type(), output.streamId(), output.bodyLength()));
        }
        return frames;
    }
}
