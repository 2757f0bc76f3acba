package io.fencegate.client.relay;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a client probes its proxy, and when it gives up on it. */
class HeartbeatsTest {
    private final Heartbeats heartbeats = new Heartbeats();
    private final FrameQueue output = new FrameQueue();

    @BeforeEach
    void connect() throws FramingException {
        heartbeats.setWaiting(false);
        assertEquals(RelayProtocol.SILENCE_MAX_MS, exchangeProbe());
    }

    @Test
    void aHolderWithTheDefaultTtlSendsNoProbes() {
        heartbeats.onLoadDelay(0);
        for (long nowNs = 0; nowNs < SECONDS.toNanos(100); nowNs += SECONDS.toNanos(10)) {
            assertTrue(heartbeats.check(nowNs, output));
            heartbeats.onRequest(nowNs);
            heartbeats.onReceived();
        }
        assertTrue(output.isEmpty());
    }

    @Test
    void aReleasedProxyGetsProbesWithinItsLimit() throws FramingException {
        heartbeats.onLoadDelay(Integer.MAX_VALUE);
        heartbeats.onConnected();
        exchangeProbe();
        assertEquals(SECONDS.toNanos(5), heartbeats.quietNs(0));
    }

    @Test
    void aWaiterAsksForTheShortLimitAtOnce() throws FramingException {
        heartbeats.onLoadDelay(0);
        heartbeats.setWaiting(true);
        assertEquals(RelayProtocol.SILENCE_MIN_MS, exchangeProbe());
        assertEquals(SECONDS.toNanos(1), heartbeats.quietNs(0));
    }

    @ParameterizedTest
    @CsvSource({"0, 3000, 2000", "2000, 3000, 5000", "4000, 200, 2300", "-1, 3000, 2000"})
    void aSilentProxyGetsTheLoadDelayThatTheClientCanAfford(final int delayMs, final int maxMs, final int lostMs) {
        heartbeats.onLoadDelay(delayMs);
        heartbeats.limitLoadDelay(MILLISECONDS.toNanos(maxMs));
        heartbeats.onRequest(0);
        long nowNs = 0;
        while (heartbeats.check(nowNs, output)) {
            nowNs += heartbeats.quietNs(nowNs);
        }
        assertEquals(MILLISECONDS.toNanos(lostMs), nowNs);
    }

    private int exchangeProbe() throws FramingException {
        assertTrue(heartbeats.check(0, output) && output.hasFrame());
        final int silenceMs = output.bodyInt(0);
        output.remove();
        heartbeats.onReceived();
        return silenceMs;
    }
}
