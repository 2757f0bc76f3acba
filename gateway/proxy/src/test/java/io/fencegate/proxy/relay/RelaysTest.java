package io.fencegate.proxy.relay;

import static io.fencegate.client.relay.RelayProtocol.HEADER_LENGTH;
import static io.fencegate.client.relay.RelayProtocol.HEARTBEAT;
import static io.fencegate.client.relay.RelayProtocol.MESSAGE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.relay.FrameQueue;
import io.fencegate.client.relay.FramingException;
import io.fencegate.client.relay.RelayProtocol;
import io.fencegate.proxy.metrics.CloseReports;
import io.fencegate.proxy.metrics.ProxyCounter;
import io.fencegate.proxy.metrics.ProxyCounters;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When Java clients get their turns, and what they cost in between. */
class RelaysTest {
    private static final int MEMORY_MAX = 512 * 1024;
    private static final int LONG_LENGTH = 50_000;

    private final CachedNanoClock clock = new CachedNanoClock();
    private final ProxyCounters counters = new ProxyCounters();
    private final Relays relays = new Relays(1000, MEMORY_MAX, counters, new CloseReports(counters, clock), clock);

    @AfterEach
    void close() {
        relays.close();
        assertEquals(0, counters.get(ProxyCounter.JAVA_CLIENTS));
        assertFalse(relays.hasWaiters());
    }

    @Test
    void anIdleClientGetsNoTurnUntilItsUpstreamIsReady() {
        final Client client = new Client();
        client.probe(RelayProtocol.SILENCE_MAX_MS);
        pass(2);
        final int polls = client.upstream.polls;
        pass(20);
        assertEquals(polls, client.upstream.polls);
        assertTrue(client.receive().isEmpty());
        assertFalse(relays.hasWaiters());

        client.respond(1, 7);
        relays.doWork();
        assertEquals(HEADER_LENGTH + 7, client.receive().length());
    }

    @Test
    void aReleasedClientGetsHeartbeatsAndEachHasItsOwnLimitOnSilence() {
        final Client released = new Client();
        final Client waiter = new Client();
        final Client idle = new Client();
        waiter.probe(0);
        idle.probe(Integer.MAX_VALUE);
        pass(9);
        assertEquals(18 * HEADER_LENGTH, released.receive().length());
        assertEquals(3, counters.get(ProxyCounter.JAVA_CLIENTS));
        pass(1);
        assertTrue(released.upstream.isClosed && waiter.upstream.isClosed);
        pass(19);
        assertFalse(idle.upstream.isClosed);
        pass(1);
        assertTrue(idle.upstream.isClosed);
    }

    @Test
    void anEchoIsReturned() {
        final Client client = new Client();
        client.unsent.add(RelayProtocol.ECHO, 0, 0);
        client.send();
        assertEquals(RelayProtocol.ECHO, client.receive().type());
    }

    @Test
    void onlyAMessageThatArrivesInPartsGetsHeartbeats() {
        final Client client = new Client();
        client.probe(RelayProtocol.SILENCE_MAX_MS);
        pass(1);
        client.request(100);
        assertTrue(client.receive().isEmpty());

        client.unsent.add(MESSAGE, 1, LONG_LENGTH);
        client.channel.writeInbound(Unpooled.copiedBuffer(client.unsent.first(100)));
        settle();
        assertEquals(HEARTBEAT, client.receive().type());
    }

    @Test
    void onlyAClientThatProbesIsAskedToMove() {
        final Client released = new Client();
        final Client current = new Client();
        current.probe(RelayProtocol.SILENCE_MAX_MS);

        assertEquals(1, relays.clients().filter(GradualClose.Client::askToMove).count());
        settle();

        assertTrue(released.receive().isEmpty());
        assertEquals(RelayProtocol.MOVE, current.receive().type());
        assertTrue(current.channel.isOpen());
    }

    @Test
    void aNewLoadDelayGoesWithTheNextResponse() throws FramingException {
        final Client client = new Client();
        assertEquals(0, client.probe(RelayProtocol.SILENCE_MAX_MS).bodyInt(0));
        counters.set(ProxyCounter.CONNECTIONS, 99);
        pass(2);
        assertTrue(client.receive().isEmpty());

        client.respond(1, 7);
        settle();
        final FrameQueue frames = client.receive();
        frames.remove();
        assertEquals(HEARTBEAT, frames.type());
        assertEquals(500, frames.bodyInt(0));
    }

    @Test
    void aLongBacklogDelaysNoOtherClientAndNeedsOnlyOneSignal() {
        final Client bulk = new Client();
        final Client quiet = new Client();
        bulk.respond(1000, 100);
        quiet.respond(1, 7);
        relays.doWork();
        assertFalse(quiet.receive().isEmpty());
        assertFalse(bulk.upstream.responses.isEmpty());
        settle();
        assertEquals(1000 * (HEADER_LENGTH + 100), bulk.receive().length());
    }

    @Test
    void grownBuffersAreGivenBack() {
        for (int i = 0; i < 50; i++) {
            new Client().request(LONG_LENGTH);
        }
        assertEquals(50, counters.get(ProxyCounter.JAVA_CLIENTS));
        pass(1);
        relays.addToTotals(MEMORY_MAX / 2, 0);
        assertFalse(relays.isMemoryScarce(), "the clients hold nothing");
    }

    @Test
    void queuedRequestsHaveALimitThatSparesSmallClients() {
        final Client small = new Client();
        small.upstream.isFull = true;
        small.request(100);
        final List<Client> large = Stream.generate(Client::new).limit(20).toList();
        for (final Client client : large) {
            client.upstream.isFull = true;
            client.request(LONG_LENGTH);
        }
        assertTrue(large.stream().filter(client -> client.channel.isOpen()).count() <= MEMORY_MAX / LONG_LENGTH);

        small.upstream.isFull = false;
        small.upstream.listener.onReady();
        settle();
        assertEquals(1, small.upstream.requests.size());
    }

    private void pass(final int seconds) {
        for (int step = 0; step < 10 * seconds; step++) {
            clock.advance(TimeUnit.MILLISECONDS.toNanos(100));
            settle();
        }
    }

    private void settle() {
        do {
            relays.doWork();
        } while (relays.hasTurns());
    }

    /** A client with one stream, whose upstream needs no polls. */
    private final class Client {
        private final EmbeddedChannel channel = new EmbeddedChannel();
        private final FrameQueue unsent = new FrameQueue();
        private final FakeUpstreams.Fake upstream;

        Client() {
            final FakeUpstreams servers = new FakeUpstreams();
            relays.accept(channel, servers);
            unsent.add(RelayProtocol.OPEN, 1, RelayProtocol.OPEN_LENGTH);
            send();
            upstream = servers.opened.get(0);
            upstream.needsPolls = false;
            receive();
        }

        FrameQueue probe(final int silenceMs) {
            unsent.addInt(HEARTBEAT, 0, silenceMs);
            send();
            return receive();
        }

        void request(final int length) {
            unsent.add(MESSAGE, 1, length);
            send();
        }

        void respond(final int count, final int length) {
            Stream.generate(() -> new byte[length]).limit(count).forEach(upstream.responses::add);
            upstream.listener.onReady();
        }

        private void send() {
            channel.writeInbound(Unpooled.copiedBuffer(unsent.first(unsent.length())));
            unsent.skip(unsent.length());
            settle();
        }

        FrameQueue receive() {
            final FrameQueue frames = new FrameQueue();
            for (ByteBuf bytes = channel.readOutbound(); bytes != null; bytes = channel.readOutbound()) {
                final int length = bytes.readableBytes();
                bytes.readBytes(frames.room(length)).release();
                frames.onAdded(length);
            }
            return frames;
        }
    }
}
