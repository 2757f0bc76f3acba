package io.fencegate.client.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What counts as the delay of a link whose handshake took 300 ms. */
class LinkDelayTest {
    private final LinkDelay delay = new LinkDelay();

    @BeforeEach
    void connect() {
        delay.onConnected(ms(300), 0);
    }

    @Test
    void renewalsCauseNoEcho() {
        for (int i = 0; i < 1_000; i++) {
            delay.onSent(100);
            assertFalse(delay.takeEcho(ms(10_000L * i), false));
        }
    }

    @Test
    void withoutATransferOnlyTheFastestEchoCounts() {
        assertTrue(delay.takeEcho(0, true));
        receiveEcho(900);
        assertEquals(ms(300), delay.delayNs());
        assertTrue(delay.takeEcho(ms(1_000), true));
        receiveEcho(1_002);
        assertEquals(ms(2), delay.delayNs());
    }

    @Test
    void theQueueOfATransferCountsWhileBytesArriveAndForOneExchangeAfterThat() {
        startTransfer();
        delay.onReceived(1, ms(1_000));
        assertFalse(delay.takeEcho(ms(1_900), true));
        assertEquals(ms(1_300), delay.delayNs());
        receiveEcho(2_000);

        delay.decay(ms(2_000 + 2_000 * LinkDelay.EXCHANGE_ROUND_TRIPS));
        assertEquals(ms(2_300), delay.delayNs());
        delay.decay(ms(60_000));
        assertEquals(ms(300), delay.delayNs());
    }

    @Test
    void aPauseOfTheClientCountsAsASecond() {
        startTransfer();
        receiveEcho(60_000);
        assertEquals(ms(1_300), delay.delayNs());
    }

    @Test
    void aPauseDelaysACallOnceAndAQueueInEachRoundTrip() {
        startTransfer();
        delay.onReceived(1, ms(1_000));
        assertEquals(ms(12 * 300 + 1_000), delay.exchangeDelayNs());
        delay.onReceived(1, ms(1_250));
        receiveEcho(1_500);
        assertEquals(ms(12 * 800 + 1_000), delay.exchangeDelayNs());
        delay.decay(ms(60_000));
        assertEquals(ms(12 * 300), delay.exchangeDelayNs());
    }

    @Test
    void aSlowServerDoesNotLengthenADirectLink() {
        final LinkDelay direct = new LinkDelay();
        direct.onRoundTrip(ms(5_000));
        assertEquals(ms(1_000), direct.delayNs());
        direct.onRoundTrip(ms(2));
        direct.onRoundTrip(ms(900));
        assertEquals(ms(2), direct.delayNs());
    }

    private void startTransfer() {
        delay.onSent(LinkDelay.TRANSFER_LENGTH_MIN);
        assertTrue(delay.takeEcho(0, false));
    }

    private void receiveEcho(final long nowMs) {
        delay.onReceived(1, ms(nowMs));
        delay.onEcho(ms(nowMs));
    }

    private static long ms(final long count) {
        return TimeUnit.MILLISECONDS.toNanos(count);
    }
}
