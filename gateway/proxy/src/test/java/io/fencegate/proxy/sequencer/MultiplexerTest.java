package io.fencegate.proxy.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.codecs.wire.DeniedDecoder;
import io.fencegate.codecs.wire.DetachDecoder;
import io.fencegate.codecs.wire.DetachedDecoder;
import io.fencegate.codecs.wire.GrantedDecoder;
import io.fencegate.codecs.wire.HolderIdentityDecoder;
import io.fencegate.codecs.wire.IdentifyDecoder;
import io.fencegate.codecs.wire.LeaseEventDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.QueuedDecoder;
import io.fencegate.codecs.wire.RenewedDecoder;
import io.fencegate.codecs.wire.WaitCancelledDecoder;
import io.fencegate.codecs.wire.WaitCancelledEncoder;
import io.fencegate.codecs.wire.WatchingDecoder;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Streams share a session whose sequencer and clock the test plays. */
class MultiplexerTest {
    private static final long WAIT_MS = 60_000;

    private final List<String> sent = new ArrayList<>();
    private final List<String> labels = new ArrayList<>();
    private final Backlog backlog = new Backlog(1 << 20);
    private final Multiplexer session = new Multiplexer(this::onOffer, backlog);
    private long detachRequestId;
    private long nowNs;

    @BeforeEach
    void connectAtLevel7() {
        session.onNewEpoch();
        expectSent("Detach 0");
        respond(DetachedDecoder.TEMPLATE_ID, 0, detachRequestId);
    }

    @Test
    void streamsWithOneClientIdGetOnlyTheirOwnResponsesAndEvents() {
        final StreamClient first = open(7);
        final StreamClient second = open(7);
        final StreamClient other = open(8);
        first.acquire(1, "a", WAIT_MS);
        second.watch(2);
        other.acquire(1, "a", 0);
        expectSent("Acquire 7/1", "Watch 7/2", "Acquire 8/1");
        second.acquire(1, "b", 0);
        expectSent();

        respond(QueuedDecoder.TEMPLATE_ID, 7, 1);
        respond(WatchingDecoder.TEMPLATE_ID, 7, 2);
        respond(DeniedDecoder.TEMPLATE_ID, 8, 1);
        respond(GrantedDecoder.TEMPLATE_ID, 7, 1);
        respond(LeaseEventDecoder.TEMPLATE_ID, 7, 2);
        respond(GrantedDecoder.TEMPLATE_ID, 7, 3);

        first.expect("Queued", "Granted");
        second.expect("REQUEST_MISMATCH", "Watching", "LeaseEvent");
        other.expect("Denied");
    }

    @Test
    void aRequestFollowsAClientThatReconnects() {
        final StreamClient before = openWaiter(7, 1);
        final StreamClient after = openWaiter(7, 1);
        before.upstream.close();
        expectSent();

        respond(GrantedDecoder.TEMPLATE_ID, 7, 1);
        after.expect("Granted");
        expectSent();
        assertFalse(session.hasRequests());
    }

    @Test
    void aLateCopyInAnAbandonedStreamLeavesAWatchWithTheNewOne() {
        final StreamClient abandoned = open(7);
        final StreamClient current = openWatcher(7);
        abandoned.watch(1);
        abandoned.upstream.close();
        expectSent();

        respond(LeaseEventDecoder.TEMPLATE_ID, 7, 1);
        current.expect("LeaseEvent");
    }

    @Test
    void labelsAndIdentitiesStayWithTheirStreams() {
        final StreamClient first = open(7);
        final StreamClient plain = open(7);
        final StreamClient second = open(7);
        first.identify("first");
        second.identify("second");
        first.acquire(1, "a", 0);
        plain.acquire(2, "a", 0);
        second.acquire(3, "a", WAIT_MS);
        second.acquire(4, "a", 0);
        takeSent();
        assertEquals(List.of("first", "", "second"), labels);

        respond(QueuedDecoder.TEMPLATE_ID, 7, 3);
        respond(HolderIdentityDecoder.TEMPLATE_ID, 0, 9);
        receive(Messages.SIGN_OF_LIFE);
        respond(DeniedDecoder.TEMPLATE_ID, 7, 1);
        respond(HolderIdentityDecoder.TEMPLATE_ID, 0, 9);
        respond(DeniedDecoder.TEMPLATE_ID, 7, 2);
        respond(GrantedDecoder.TEMPLATE_ID, 7, 4);
        first.expect("HolderIdentity", "Denied");
        plain.expect("Denied");
        second.expect("Queued", "Granted");

        first.acquire(5, "b", 0);
        second.acquire(3, "a", WAIT_MS);
        expectSent("Acquire 7/5", "Acquire 7/3");
        assertEquals(List.of("first", "", "second", "first"), labels);
    }

    @Test
    void refusesAClientsDetachAndWhatItCannotRoute() {
        final StreamClient client = open(7);
        final DirectBuffer detach = Messages.detach(8, 1);
        for (int length = 0; length <= detach.capacity(); length++) {
            assertTrue(client.upstream.trySend(detach, 0, length));
            client.expect("MALFORMED");
        }
        expectSent();
    }

    @Test
    void detachesAClientWhenItsLastWaitingStreamCloses() {
        final StreamClient first = openWaiter(7, 1);
        final StreamClient second = openWaiter(7, 2);
        first.upstream.close();
        expectSent();
        second.upstream.close();
        expectSent("Detach 7");
        nowNs += Detacher.REPEAT_NS;
        expectSent("Detach 7");

        final StreamClient third = openWaiter(7, 2);
        nowNs += Detacher.REPEAT_NS;
        expectSent();
        third.upstream.close();
        expectSent("Detach 7");
        respond(DetachedDecoder.TEMPLATE_ID, 7, detachRequestId);
        nowNs += 5 * Detacher.REPEAT_NS;
        expectSent();
    }

    @Test
    void aClosedStreamStillReleasesButAcquiresNothing() {
        final StreamClient client = open(7);
        client.acquire(1, "a", WAIT_MS);
        client.release(2, "b");
        client.upstream.close();
        expectSent("Release 7/2");
    }

    @Test
    void forgetsWaitsThatAreCancelledOrNotRepeatedButKeepsWatches() {
        final StreamClient client = openWaiter(7, 1);
        client.send(LeaseCommand.cancelWait(2, LeaseCommand.acquire(7, 1, "a", 1000, WAIT_MS)));
        expectSent("CancelWait 7/2");
        respond(WaitCancelledDecoder.TEMPLATE_ID, 7, 2);
        assertFalse(session.hasRequests());

        openWaiter(8, 1);
        final StreamClient watcher = openWatcher(9);
        nowNs += RequestTable.PARKED_MAX_NS;
        expectSent("Detach 8");
        respond(LeaseEventDecoder.TEMPLATE_ID, 9, 1);
        watcher.expect("LeaseEvent");
    }

    @Test
    void aRepeatIsSentOnlyIfTheResponseIsLateOrOvertaken() {
        final StreamClient client = open(7);
        client.renew(1);
        client.renew(1);
        expectSent("Renew 7/1");
        client.renew(1);
        expectSent();

        nowNs += RequestTable.IN_FLIGHT_MAX_NS;
        expectSent();
        client.renew(1);
        client.renew(2);
        expectSent("Renew 7/1", "Renew 7/2");
        respond(RenewedDecoder.TEMPLATE_ID, 7, 2);
        client.renew(1);
        expectSent("Renew 7/1");
    }

    @Test
    void streamsOutliveASessionAndOnlyWaitingOnesGetSignsOfLife() {
        final StreamClient waiting = open(7);
        final StreamClient idle = open(8);
        session.onDisconnected();
        final StreamClient late = new StreamClient(9, session::open);
        waiting.renew(1);
        for (int tick = 0; tick < 12; tick++) {
            nowNs += Multiplexer.TICK_NS;
            expectSent();
        }
        waiting.expect("KeepAlive");
        assertFalse(idle.isReady() || late.isReady());

        session.onNewEpoch();
        List.of(waiting, late).forEach(client -> client.expect("connected"));
        assertFalse(idle.isReady(), "a new leader wakes only the clients that must repeat something");
        waiting.renew(1);
        expectSent("Detach 0", "Renew 7/1");
    }

    @Test
    void periodicRenewalsOfManyStreamsWaitForTheNextTickOrCommand() {
        final long ttlMs = RenewalBatch.TTL_MIN_MS;
        final List<StreamClient> idle = LongStream.range(100, 100 + RenewalBatch.STREAMS_MIN)
                .mapToObj(this::open)
                .toList();
        nowNs += RenewalBatch.SILENCE_MIN_NS;
        expectSent();

        idle.get(0).renew(1, ttlMs);
        idle.get(1).renew(1, ttlMs);
        expectSent();
        assertFalse(session.hasRequests(), "the event loop may sleep meanwhile");
        nowNs += Multiplexer.TICK_NS;
        expectSent("Renew 100/1", "Renew 101/1");

        idle.get(2).renew(1, ttlMs);
        idle.get(3).renew(1, ttlMs - 1);
        idle.get(4).renew(1, ttlMs);
        expectSent("Renew 102/1", "Renew 103/1", "Renew 104/1");

        open(7).renew(1, ttlMs);
        expectSent("Renew 7/1");
    }

    @Test
    void aBurstLeavesRoomInTheWindow() {
        burst(7, 1000);
        assertEquals(SendQueue.STREAM_WINDOW, takeSent().size());
        open(8).acquire(1, "quiet", 0);
        expectSent("Acquire 8/1");
    }

    @Test
    void aFullWindowServesRenewalsFirstAndKeepsEachStreamsOrder() {
        LongStream.range(100, 108).forEach(id -> burst(id, 100));
        assertEquals(SendQueue.WINDOW, takeSent().size());
        open(7).acquire(1, "quiet", 0);
        burst(8, 1).renew(2);
        expectSent();

        LongStream.range(100, 103).forEach(id -> respond(GrantedDecoder.TEMPLATE_ID, id, 1));
        expectSent("Acquire 100/65", "Acquire 8/1", "Renew 8/2");
        respond(GrantedDecoder.TEMPLATE_ID, 102, 2);
        assertEquals("Acquire 7/1", takeSent().get(7));
    }

    @Test
    void aFullBacklogRefusesOnlyTheNewAcquiresOfBusyClients() {
        final StreamClient bulk = open(7);
        long requestId = 1;
        while (bulk.acquire(requestId, "bulk", 0)) {
            requestId++;
        }
        session.onDisconnected();
        session.doWork(Multiplexer.REPEATS_EXPECTED_NS);

        assertTrue(bulk.acquire(1, "bulk", 0) && bulk.renew(requestId + 1));
        bulk.expect();
        assertTrue(bulk.acquire(requestId, "bulk", 0));
        bulk.expect("TOO_MANY_WAITERS");
        final StreamClient quiet = new StreamClient(8, session::open);
        assertTrue(quiet.acquire(1, "quiet", 0));
        quiet.expect();

        bulk.upstream.close();
        assertFalse(backlog.isFull());
    }

    @Test
    void aClientThatDoesNotReadLosesItsStream() {
        final StreamClient watcher = openWatcher(7);
        for (int i = 0; i < ClientStream.UNREAD_LENGTH_MAX / 32; i++) {
            respond(LeaseEventDecoder.TEMPLATE_ID, 7, 1);
        }
        watcher.expect("ended");
        expectSent("Detach 7");
    }

    @Test
    void theUnreadResponsesOfAllClientsAreBounded() {
        final List<StreamClient> stalled =
                LongStream.rangeClosed(1, 4).mapToObj(this::openWatcher).toList();
        final StreamClient reading = openWatcher(5);
        for (int i = 0; i < ClientStream.UNREAD_LENGTH_MAX / 64; i++) {
            LongStream.rangeClosed(1, 5).forEach(id -> respond(LeaseEventDecoder.TEMPLATE_ID, id, 1));
            reading.expect("LeaseEvent");
        }
        assertEquals(
                1,
                stalled.stream()
                        .filter(client -> client.take().contains("ended"))
                        .count());
    }

    @Test
    void theWindowIsSmallUntilADetachIsAccepted() {
        session.onNewEpoch();
        expectSent("Detach 0");
        LongStream.range(100, 108).forEach(id -> burst(id, 100));
        assertEquals(SendQueue.SMALL_WINDOW, takeSent().size());
    }

    private StreamClient open(final long id) {
        final StreamClient client = new StreamClient(id, session::open);
        client.expect("connected");
        return client;
    }

    private StreamClient openWaiter(final long id, final long requestId) {
        final StreamClient client = open(id);
        client.acquire(requestId, "a", WAIT_MS);
        expectSent("Acquire " + id + "/" + requestId);
        respond(QueuedDecoder.TEMPLATE_ID, id, requestId);
        client.expect("Queued");
        return client;
    }

    private StreamClient openWatcher(final long id) {
        final StreamClient client = startWatch(id);
        respond(WatchingDecoder.TEMPLATE_ID, id, 1);
        client.expect("Watching");
        return client;
    }

    private StreamClient startWatch(final long id) {
        final StreamClient client = open(id);
        client.watch(1);
        expectSent("Watch " + id + "/1");
        return client;
    }

    private StreamClient burst(final long id, final int count) {
        final StreamClient client = open(id);
        LongStream.rangeClosed(1, count).forEach(requestId -> assertTrue(client.acquire(requestId, "bulk", 0)));
        return client;
    }

    /** Every response has the fields of {@code WaitCancelled}, and refers to request 1. */
    private void respond(final int templateId, final long clientId, final long requestId) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[32]);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        new WaitCancelledEncoder()
                .wrapAndApplyHeader(message, 0, header)
                .requestId(requestId)
                .clientId(clientId)
                .waitRequestId(1);
        header.templateId(templateId);
        receive(message);
    }

    private void refuse(final long clientId, final long requestId, final LeaseVerdict verdict) {
        receive(Messages.refusal(new Request.Key(clientId, requestId), verdict));
    }

    private void receive(final DirectBuffer message) {
        session.onMessage(message, 0, message.capacity());
    }

    private void expectSent(final String... commands) {
        assertEquals(List.of(commands), takeSent());
    }

    private List<String> takeSent() {
        sent.clear();
        session.doWork(nowNs);
        return sent;
    }

    private long onOffer(final DirectBuffer buffer, final int offset, final int length) {
        final DirectBuffer command = new UnsafeBuffer(buffer, offset, length);
        final Request.Key key = Messages.keyOfCommand(command);
        switch (Messages.templateId(command)) {
            case IdentifyDecoder.TEMPLATE_ID ->
                labels.add(new IdentifyDecoder()
                        .wrapAndApplyHeader(command, 0, new MessageHeaderDecoder())
                        .label());
            case DetachDecoder.TEMPLATE_ID -> {
                detachRequestId = key.requestId();
                sent.add("Detach " + key.clientId());
            }
            default -> sent.add(StreamClient.nameOf(command) + " " + key.clientId() + "/" + key.requestId());
        }
        return 1;
    }
}
