package io.fencegate.client.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Where a search for a proxy starts. */
class ProxyChoiceTest {
    private static final long BUSY_NS = ProxyChoice.RETURN_LOAD_DELAY_NS;
    private static final long PAUSE_NS = ProxyChoice.RETURN_PAUSE_NS;

    private final ProxyChoice choice = new ProxyChoice(3, bound -> 0);

    @Test
    void onlyTheLossOfABusyProxyLeadsBackToThePreferredOne() {
        assertEquals(0, choice.first(false, 0));
        choice.onConnected(0, 0);
        assertEquals(1, choice.first(false, BUSY_NS));

        choice.onConnected(1, 0);
        assertEquals(0, choice.first(false, BUSY_NS));
        assertEquals(2, choice.first(false, 0));
        assertEquals(2, choice.first(true, BUSY_NS), "two proxies may be cut off");
    }

    @Test
    void aSearchAfterAFailedReturnSkipsThePreferredProxy() {
        choice.onConnected(2, 0);
        assertTrue(choice.takeReturn(PAUSE_NS, BUSY_NS));
        assertEquals(1, choice.first(false, BUSY_NS));

        choice.onConnected(1, 0);
        assertEquals(0, choice.first(false, BUSY_NS));
    }

    @Test
    void aClientOfABusyProxyTriesToReturnOnceInEachPause() {
        choice.onConnected(2, 0);
        assertFalse(choice.takeReturn(PAUSE_NS - 1, BUSY_NS));
        assertTrue(choice.takeReturn(PAUSE_NS, BUSY_NS));
        assertFalse(choice.takeReturn(PAUSE_NS + 1, BUSY_NS));
        assertFalse(choice.takeReturn(2 * PAUSE_NS, BUSY_NS - 1));

        choice.onConnected(0, 0);
        assertFalse(choice.takeReturn(9 * PAUSE_NS, BUSY_NS));
    }
}
