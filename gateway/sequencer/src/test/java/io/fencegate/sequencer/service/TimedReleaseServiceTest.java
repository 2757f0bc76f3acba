package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.wire.DescribeLastEndEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.ReleaseLaterEncoder;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The commands of feature level 5. Client 7 holds the lease with token 1, from time 1,000 until 2,000. */
class TimedReleaseServiceTest {
    private static final long LEVEL_TIMER = (1L << 62) + FeatureLevel.TIMED_RELEASE;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    private ServiceFixture fixture = new ServiceFixture().start();

    @BeforeEach
    void acquire() {
        fixture.term(0, 1000);
        fixture.open(1, 1000);
        fixture.fire(LEVEL_TIMER - 1, 1000);
        fixture.acquire(1, 1000, 7, 1, 0);
    }

    @Test
    void belowTheLevelBothAreRefusedAsByAnOlderNode() {
        final String malformed = "1: MALFORMED client=7 token=0 holder=0 end=UNKNOWN";
        assertEquals(malformed, releaseLater(1000, 300));
        assertEquals(malformed, lastEnd(1000));

        fixture.renew(1, 1000, 7, 3, 1);
        assertTrue(said().startsWith("1: Renewed"));
    }

    @Test
    void aSnapshotAndANewLeaderKeepTheEnd() {
        fixture.fire(LEVEL_TIMER, 1000);
        assertEquals("1: Released", releaseLater(1100, 300));
        restart();
        fixture.term(1, 50_000);

        fixture.renew(1, 50_299, 7, 3, 1);
        assertEquals("1: LEASE_LOST client=7 token=1 holder=7 end=RELEASED", said());
        fixture.acquire(1, 50_300, 7, 4, 0);
        assertEquals("1: Granted client=7 request=4 token=1099511627777 remaining=1000", said());
    }

    @Test
    void theTimeSinceAnEndIncludesQuietSpellsAndElections() {
        fixture.fire(LEVEL_TIMER, 1000);
        releaseLater(1100, 300);
        assertEquals("1: LastEnd ago=50 exact=1", lastEnd(1450));
        assertEquals("1: LastEnd ago=30000 exact=1", lastEnd(31_400));
        fixture.term(1, 61_400);
        assertEquals("1: LastEnd ago=60000 exact=1", lastEnd(61_400));
        assertEquals("1: LastEnd ago=0 exact=0", lastEnd(500));
    }

    @Test
    void aPlainReleaseOrASnapshotGivesOnlyABound() {
        fixture.fire(LEVEL_TIMER, 1000);
        fixture.release(1, 1100, 7, 2, 1);
        assertEquals("1: LastEnd ago=200 exact=0", lastEnd(1300));
        restart();
        assertEquals("1: LastEnd ago=50 exact=0", lastEnd(1350));
    }

    private void restart() {
        fixture = new ServiceFixture().startFrom(fixture.snapshot(), fixture.logPosition());
        fixture.knows(1);
    }

    private String releaseLater(final long timestamp, final long delayMs) {
        return send(
                timestamp,
                new ReleaseLaterEncoder()
                        .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                        .clientId(7)
                        .requestId(2)
                        .token(1)
                        .delayMs(delayMs)
                        .resource("orders")
                        .encodedLength());
    }

    private String lastEnd(final long timestamp) {
        return send(
                timestamp,
                new DescribeLastEndEncoder()
                        .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                        .clientId(7)
                        .requestId(9)
                        .resource("orders")
                        .encodedLength());
    }

    private String send(final long timestamp, final int length) {
        SchemaHistory.COMMANDS.stamp(buffer);
        fixture.takeSaid();
        fixture.bytes(1, timestamp, Arrays.copyOf(buffer.byteArray(), MessageHeaderEncoder.ENCODED_LENGTH + length));
        return said();
    }

    private String said() {
        return String.join("; ", fixture.takeSaid());
    }
}
