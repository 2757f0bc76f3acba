package io.fencegate.client.sequencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.codecs.wire.AcquireEncoder;
import io.fencegate.codecs.wire.DetachEncoder;
import io.fencegate.codecs.wire.DetachedEncoder;
import io.fencegate.codecs.wire.GrantedEncoder;
import io.fencegate.codecs.wire.HolderIdentityEncoder;
import io.fencegate.codecs.wire.IdentifyEncoder;
import io.fencegate.codecs.wire.LeaseRefusedEncoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.QueuedEncoder;
import io.fencegate.codecs.wire.RenewedEncoder;
import io.fencegate.codecs.wire.RepeatWaitsEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which repeats of a queued acquire reach the leader. Messages are recorded by their template IDs. */
final class RepeatFilterTest implements CommandSink, EgressHandler {
    private static final int ACQUIRE = AcquireEncoder.TEMPLATE_ID;
    private static final int QUEUED = QueuedEncoder.TEMPLATE_ID;
    private static final long CLIENT = 7;
    private static final long REQUEST = 8;
    private static final long TTL_MS = 1000;

    private final List<Integer> sent = new ArrayList<>();
    private final List<Integer> received = new ArrayList<>();
    private long nowNs;
    private final RepeatFilter filter = new RepeatFilter(this, this, () -> nowNs);

    @BeforeEach
    void queue() {
        filter.onNewEpoch();
        respond(DetachedEncoder.TEMPLATE_ID);
        repeat(3);
        assertEquals(List.of(ACQUIRE, ACQUIRE), sent);
        sent.clear();
        received.clear();
    }

    @Test
    void respondsItselfAndHoldsBackTheLabelUntilACommandIsSent() {
        new IdentifyPublisher(CLIENT, "label").ensureSent(1, filter);
        acquire(TTL_MS);
        assertEquals(List.of(), sent);
        assertEquals(List.of(QUEUED), received);
        acquire(TTL_MS + 1);
        assertEquals(List.of(IdentifyEncoder.TEMPLATE_ID, ACQUIRE), sent);
    }

    @ParameterizedTest
    @ValueSource(
            ints = {
                GrantedEncoder.TEMPLATE_ID,
                LeaseRefusedEncoder.TEMPLATE_ID,
                RepeatWaitsEncoder.TEMPLATE_ID,
                DetachedEncoder.TEMPLATE_ID
            })
    void sendsTheRepeatOfAWaitThatMayHaveEnded(final int templateId) {
        respond(templateId);
        acquire(TTL_MS);
        assertEquals(List.of(ACQUIRE), sent);
    }

    @Test
    void refreshesTheQueuePosition() {
        nowNs += RepeatFilter.REFRESH_NS;
        repeat(3);
        assertEquals(List.of(ACQUIRE), sent);
    }

    @Test
    void respondsNeitherForASilentLeaderNorAfterAnIdentity() {
        nowNs += TimeUnit.SECONDS.toNanos(1);
        acquire(TTL_MS);
        assertTrue(filter.needsSignOfLife());
        respond(HolderIdentityEncoder.TEMPLATE_ID);
        respond(RenewedEncoder.TEMPLATE_ID);
        assertEquals(List.of(HolderIdentityEncoder.TEMPLATE_ID, RenewedEncoder.TEMPLATE_ID, QUEUED), received);
    }

    @Test
    void sendsEveryRepeatToALeaderThatHasNotConfirmedTheLevel() {
        filter.onNewEpoch();
        repeat(4);
        assertEquals(List.of(ACQUIRE, DetachEncoder.TEMPLATE_ID, ACQUIRE, ACQUIRE, ACQUIRE), sent);
    }

    @Test
    void asksEachLeaderForTheLevelOnceThatIsWanted() {
        assertTrue(filter.checkSharedSessions());
        filter.onNewEpoch();
        acquire(TTL_MS);
        assertEquals(List.of(DetachEncoder.TEMPLATE_ID, ACQUIRE), sent);
        respond(LeaseRefusedEncoder.TEMPLATE_ID);
        assertFalse(filter.checkSharedSessions());
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        sent.add(new MessageHeaderDecoder().wrap(buffer, offset).templateId());
        return length;
    }

    @Override
    public void onNewEpoch() {
        received.clear();
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        received.add(new MessageHeaderDecoder().wrap(buffer, offset).templateId());
    }

    private void repeat(final int count) {
        for (int i = 0; i < count; i++) {
            acquire(TTL_MS);
            respond(QUEUED);
        }
    }

    private void acquire(final long ttlMs) {
        assertTrue(new CommandPublisher().send(LeaseCommand.acquire(CLIENT, REQUEST, "orders", ttlMs, 1), filter));
        filter.poll();
    }

    /** The filter reads only the header and the IDs, which all responses have in the same place. */
    private void respond(final int templateId) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        new QueuedEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .requestId(REQUEST)
                .clientId(CLIENT);
        header.templateId(templateId);
        filter.onMessage(buffer, 0, buffer.capacity());
        filter.poll();
    }
}
