package io.fencegate.client.link;

import org.agrona.concurrent.NanoClock;

/**
 * Makes an Aeron client's first heartbeat follow its first stream at once, and not half a second after the connect. That
 * heartbeat links a string concatenation. If a full heap met it, no Aeron client of this JVM would work again; see
 * {@link OutOfMemory#isAftermath}. Thread-safe.
 */
final class FirstHeartbeatClock implements NanoClock {
    private volatile long lagNs;

    /** The clock is one interval behind until {@link #catchUp()}. */
    FirstHeartbeatClock(final long heartbeatIntervalNs) {
        lagNs = heartbeatIntervalNs;
    }

    /** Call it once the client has been created. */
    void catchUp() {
        lagNs = 0;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime() - lagNs;
    }
}
