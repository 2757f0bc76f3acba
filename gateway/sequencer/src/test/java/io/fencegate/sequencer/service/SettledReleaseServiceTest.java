package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.ReleaseSettledEncoder;
import io.fencegate.core.grant.Token;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which grants get the mark of a settled release. Client 7 holds the lease with token 1, from time 1,000 until 2,000. */
class SettledReleaseServiceTest {
    private static final long LEVEL_TIMER = (1L << 62) + FeatureLevel.SETTLED_RELEASES;
    private static final long MARK = 42;
    private static final long RELEASE_ID = 2;

    private ServiceFixture fixture = new ServiceFixture().start();
    private long nowMs = 1000;
    private long requestId;

    @BeforeEach
    void acquireFirst() {
        fixture.term(0, nowMs);
        fixture.open(1, nowMs);
        fixture.fire(LEVEL_TIMER - 1, nowMs);
        assertEquals(-1, acquire(7));
        requestId = RELEASE_ID;
    }

    @Test
    void belowTheLevelItIsRefusedAsByAnOlderNode() {
        assertEquals("1: MALFORMED client=7 token=0 holder=0 end=UNKNOWN", settle(7, RELEASE_ID, 1));
    }

    @Test
    void onlyTheNextGrantHasTheMark() {
        raiseLevelAndSettle();
        assertEquals(MARK, acquire(8));
        assertEquals(MARK, acquire(8), "the holder's own grant");
        fixture.release(1, nowMs, 8, ++requestId, 2);
        assertEquals(0, acquire(9));
    }

    @Test
    void anotherNameDoesNotGetIt() {
        raiseLevelAndSettle();
        fixture.acquire(1, nowMs, 8, ++requestId, 0, "other");
        assertEquals(0, fixture.lastMark());
    }

    @Test
    void aWaiterGetsItButNotTheOneAfterAnExpiry() {
        fixture.fire(LEVEL_TIMER, nowMs);
        fixture.acquire(1, nowMs, 8, ++requestId, 60_000);
        fixture.acquire(1, nowMs, 9, ++requestId, 60_000);
        assertTrue(settle(7, RELEASE_ID, 1).contains("Granted client=8"));
        assertEquals(MARK, fixture.lastMark());
        nowMs += 1000;
        assertEquals(0, acquire(9));
    }

    @Test
    void neitherARepeatNorAReleaseOfAnEndedLeaseRestoresIt() {
        raiseLevelAndSettle();
        acquire(8);
        fixture.revoke(1, nowMs, 9, ++requestId, 2);
        assertEquals("1: Released", settle(7, RELEASE_ID, 1));
        assertTrue(settle(8, ++requestId, 2).contains("LEASE_LOST"));
        assertEquals(0, acquire(9));
    }

    @Test
    void aLeaseOfAnEarlierTermLeavesNoMark() {
        fixture.term(1, nowMs);
        raiseLevelAndSettle();
        assertEquals(0, acquire(8));
    }

    @Test
    void aRaisedFloorEndsIt() {
        raiseLevelAndSettle();
        fixture.setFloor(1, nowMs, ++requestId, Token.of(5, 1));
        assertEquals(0, acquire(8));
    }

    @Test
    void aSnapshotOmitsIt() {
        raiseLevelAndSettle();
        fixture = new ServiceFixture().startFrom(fixture.snapshot(), fixture.logPosition());
        fixture.knows(1);
        assertEquals(0, acquire(8));
    }

    private void raiseLevelAndSettle() {
        fixture.fire(LEVEL_TIMER, nowMs);
        assertEquals("1: Released", settle(7, RELEASE_ID, 1));
    }

    /** Returns the mark of the grant, or -1 if it has no such field. */
    private long acquire(final long clientId) {
        fixture.takeSaid();
        fixture.acquire(1, nowMs, clientId, ++requestId, 0);
        assertTrue(fixture.takeSaid().getLast().contains("Granted client=" + clientId));
        return fixture.lastMark();
    }

    private String settle(final long clientId, final long id, final long token) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final int length = new ReleaseSettledEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .clientId(clientId)
                .requestId(id)
                .token(token)
                .mark(MARK)
                .resource("orders")
                .limit();
        SchemaHistory.COMMANDS.stamp(buffer);
        fixture.takeSaid();
        fixture.bytes(1, nowMs, Arrays.copyOf(buffer.byteArray(), length));
        return String.join("; ", fixture.takeSaid());
    }
}
