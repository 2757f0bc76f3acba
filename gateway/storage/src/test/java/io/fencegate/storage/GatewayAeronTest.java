package io.fencegate.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.NanoClock;
import org.junit.jupiter.api.Test;

/** A pause does not use up the time for which a closed image stays mapped. */
class GatewayAeronTest {
    @Test
    void aPauseCountsForLessThanTheLinger() {
        final AtomicLong elapsedNs = new AtomicLong();
        final NanoClock clock = new GatewayAeron.RunningTime(elapsedNs::get);
        elapsedNs.set(7);
        assertEquals(7, clock.nanoTime());
        elapsedNs.set(TimeUnit.SECONDS.toNanos(9));
        assertTrue(clock.nanoTime() < Aeron.Configuration.RESOURCE_LINGER_DURATION_DEFAULT_NS / 2);
    }
}
