package io.fencegate.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The pace at which a stopping proxy closes its connections. */
class GradualCloseTest {
    private int closed;

    @Test
    void fewConnectionsDelayNoStop() {
        assertTrue(start(GradualClose.AT_ONCE).poll(0));
        assertEquals(0, closed);
    }

    @Test
    void manyAreClosedAtFortyASecond() {
        final GradualClose close = start(1_000);
        assertFalse(close.poll(TimeUnit.SECONDS.toNanos(10) - 1));
        assertEquals(400, closed);
        assertTrue(close.poll(TimeUnit.SECONDS.toNanos(25)));
        assertEquals(1_000 - GradualClose.AT_ONCE, closed);
    }

    @Test
    void anyNumberIsClosedWithinTheLimit() {
        final GradualClose close = start(60_000);
        assertFalse(close.poll(GradualClose.DURATION_MAX_NS / 2 - 1));
        assertEquals(30_000, closed);
        assertTrue(close.poll(GradualClose.DURATION_MAX_NS));
    }

    private GradualClose start(final int connections) {
        return new GradualClose(Collections.nCopies(connections, () -> closed++), 0);
    }
}
