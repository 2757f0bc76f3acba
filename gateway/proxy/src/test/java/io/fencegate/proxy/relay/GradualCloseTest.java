package io.fencegate.proxy.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The pace at which a stopping proxy closes its connections. */
class GradualCloseTest {
    private int closed;
    private int asked;
    private boolean haveLeft;

    @Test
    void fewConnectionsDelayNoStop() {
        assertTrue(start(GradualClose.AT_ONCE).poll(0));
        assertEquals(0, closed);
    }

    @Test
    void manyAreClosedAtTwentyASecond() {
        final GradualClose close = start(1_000);
        assertFalse(close.poll(TimeUnit.SECONDS.toNanos(10) - 1));
        assertEquals(200, closed);
        assertTrue(close.poll(TimeUnit.SECONDS.toNanos(50)));
        assertEquals(1_000 - GradualClose.AT_ONCE, closed);
    }

    @Test
    void anyNumberIsClosedWithinTheLimit() {
        final GradualClose close = start(60_000);
        assertFalse(close.poll(GradualClose.DURATION_MAX_NS / 2 - 1));
        assertEquals(30_000, closed);
        assertTrue(close.poll(GradualClose.DURATION_MAX_NS));
    }

    @Test
    void clientsThatCanMoveSetThePaceAndAreClosedOnlyIfTheyStay() {
        final long secondNs = TimeUnit.SECONDS.toNanos(1);
        final GradualClose close = new GradualClose(Collections.nCopies(1_000, new Movable()), 0);
        close.poll(secondNs);
        close.poll(9 * secondNs);
        assertEquals(GradualClose.MOVING_MAX, asked);

        haveLeft = true;
        close.poll(10 * secondNs);
        assertEquals(2 * GradualClose.MOVING_MAX, asked);
        assertEquals(0, closed);

        haveLeft = false;
        assertFalse(close.poll(10 * secondNs + GradualClose.MOVE_TIMEOUT_NS));
        assertEquals(GradualClose.MOVING_MAX, closed);
        assertTrue(close.poll(GradualClose.DURATION_MAX_NS));
    }

    private final class Movable implements GradualClose.Client {
        @Override
        public void close() {
            closed++;
        }

        @Override
        public boolean askToMove() {
            asked++;
            return true;
        }

        @Override
        public boolean isClosed() {
            return haveLeft;
        }
    }

    private GradualClose start(final int connections) {
        return new GradualClose(Collections.nCopies(connections, () -> closed++), 0);
    }
}
