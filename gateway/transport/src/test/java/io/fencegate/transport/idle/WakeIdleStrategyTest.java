package io.fencegate.transport.idle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The order of arming, polling and sleeping, with a signal that records its calls and a clock that sleeps move. */
class WakeIdleStrategyTest implements WakeSignal {
    private final List<String> calls = new ArrayList<>();
    private long nowNs;
    private boolean isWoken;
    private final WakeIdleStrategy idle = new WakeIdleStrategy(this, 1_000, () -> nowNs);

    @Test
    void spinsThenArmsAndPollsOnceMoreBeforeItSleeps() {
        idle(3);
        assertEquals(List.of(), calls);
        nowNs += 1_000;
        idle(1);
        assertEquals(List.of("arm"), calls);
        idle.idle(1);
        assertEquals(List.of("arm", "disarm"), calls);
    }

    @Test
    void sleepsGrowUpToTheLimitAndBeginAgainAfterAWakeUp() {
        idle(1);
        nowNs += 1_000;
        idle(5);
        assertEquals(List.of("arm", "1", "4", "20", "20"), calls);
        assertTrue(idle.hasTimedOut());

        calls.clear();
        wake();
        idle(2);
        assertFalse(idle.hasTimedOut());
        nowNs += 1_000;
        idle(2);
        assertEquals(List.of("20", "disarm", "arm", "1"), calls);
    }

    @Test
    void aThreadThatNobodyWakesRestsUntilTheNextWakeUp() {
        idle.allowRest();
        idle(1);
        nowNs += WakeIdleStrategy.REST_AFTER_NS;
        idle(3);
        assertEquals(List.of("arm", "20", "100"), calls);
        assertTrue(idle.isResting());

        wake();
        idle(1);
        idle.idle(1);
        idle(1);
        assertFalse(idle.isResting());
        nowNs += TimeUnit.SECONDS.toNanos(1);
        calls.clear();
        idle(2);
        assertEquals(List.of("arm", "20"), calls);
    }

    @Test
    void twoShortSleepsLengthenTheSpinAndALongOneEndsThat() {
        final long longestNs = TimeUnit.MILLISECONDS.toNanos(2);
        idle.spinUpTo(longestNs);
        idle(1);
        nowNs += 1_000;
        idle(1);
        wake();
        idle(2);

        calls.clear();
        nowNs += 10_000;
        idle(1);
        assertEquals(List.of("arm"), calls);
        wake();
        idle(2);

        calls.clear();
        nowNs += 10_000;
        idle(1);
        assertEquals(List.of(), calls);

        nowNs += longestNs;
        idle(1);
        wake();
        idle(2);
        calls.clear();
        nowNs += 10_000;
        idle(1);
        assertEquals(List.of("arm"), calls);
    }

    private void idle(final int times) {
        IntStream.range(0, times).forEach(i -> idle.idle(0));
    }

    @Override
    public void arm() {
        isWoken = false;
        calls.add("arm");
    }

    @Override
    public void disarm() {
        calls.add("disarm");
    }

    @Override
    public boolean await(final long timeoutMs) {
        calls.add(Long.toString(timeoutMs));
        nowNs += TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        return isWoken;
    }

    @Override
    public void wake() {
        isWoken = true;
    }
}
