package io.fencegate.transport.idle;

import static io.fencegate.transport.idle.AdaptiveBackoffIdleStrategy.YIELDS_MAX;
import static io.fencegate.transport.idle.YieldBudget.SUSPENSION_MIN_NS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Test;

/** Time is moved by the yields alone, and by hand. */
class AdaptiveBackoffIdleStrategyTest {
    private static final long CHEAP_NS = 2_000;
    private static final long SLICE_NS = 3_000_000;

    private long nowNs = Long.MAX_VALUE - SLICE_NS;
    private int dearYieldsLeft;
    private int yields;
    private boolean isParked;

    private final IdleStrategy idle = new AdaptiveBackoffIdleStrategy(() -> nowNs, this::onYield, new IdleStrategy() {
        @Override
        public void idle(final int workCount) {
            idle();
        }

        @Override
        public void idle() {
            isParked = true;
        }

        @Override
        public void reset() {
            isParked = false;
        }
    });

    @Test
    void aDearYieldNowAndThenChangesNothing() {
        for (int round = 0; round < 10; round++) {
            dearYieldsLeft = 1;
            assertEquals(YIELDS_MAX, yieldsOfAWait());
            assertEquals(YIELDS_MAX, yieldsOfAWait());
        }
    }

    @Test
    void besideAThreadThatNeverRestsItRisksOneTimeSliceNowAndThen() {
        dearYieldsLeft = Integer.MAX_VALUE;
        assertEquals(3, yieldsOfAWait());

        nowNs += SUSPENSION_MIN_NS - 1;
        assertEquals(0, yieldsOfAWait());

        nowNs++;
        assertEquals(1, yieldsOfAWait());
        assertEquals(0, yieldsOfAWait());
    }

    @Test
    void whenThatThreadIsGoneItYieldsAgain() {
        dearYieldsLeft = 3;
        assertEquals(3, yieldsOfAWait());

        nowNs += SUSPENSION_MIN_NS;
        assertEquals(YIELDS_MAX, yieldsOfAWait());
    }

    private void onYield() {
        yields++;
        nowNs += dearYieldsLeft-- > 0 ? SLICE_NS : CHEAP_NS;
    }

    private int yieldsOfAWait() {
        idle.idle(1);
        yields = 0;
        for (int look = 0; !isParked; look++) {
            assertTrue(look < 1_000, "it never sleeps");
            idle.idle(0);
        }
        return yields;
    }
}
