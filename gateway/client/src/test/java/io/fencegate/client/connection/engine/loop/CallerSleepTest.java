package io.fencegate.client.connection.engine.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.link.ResponseWait;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test is the loop and the wait, and records what a caller does with them. */
class CallerSleepTest implements CallerSleep.Loop, ResponseWait {
    private final CallerSleep sleep = new CallerSleep(this);
    private final List<String> calls = new ArrayList<>();
    private Runnable whileAsleep;
    private boolean isDone;

    @BeforeEach
    void useThisWait() {
        sleep.use(this);
    }

    @Test
    void callersSleepAfterSeveralSlowCallsAndSpinAgainAfterSeveralFastOnes() {
        for (int i = 0; i < 100; i++) {
            assertEquals(i >= CallerSleep.SLOW_CALLS_MIN, sleep.isPreferred());
            sleep.onCallEnded(CallerSleep.SLOW_NS);
        }
        for (int i = 0; i < 100; i++) {
            assertEquals(i <= CallerSleep.SLOW_CALLS_MIN, sleep.isPreferred());
            sleep.onCallEnded(CallerSleep.SLOW_NS - 1);
        }
    }

    @Test
    void aResponseTakesOneSleepAndTheDescriptorsGoWhenTheCallsStop() {
        final long startNs = System.nanoTime();
        serve(() -> isDone = true);
        sleep.work(startNs);
        assertEquals(List.of("cycle", "sleep", "cycle"), calls);
        assertEquals(CallerSleep.KEEP_NS, sleep.quietNs(startNs));

        sleep.work(System.nanoTime() + CallerSleep.KEEP_NS);
        assertEquals(List.of("cycle", "sleep", "cycle", "release"), calls);
        assertEquals(Long.MAX_VALUE, sleep.quietNs(startNs));
    }

    @Test
    void anotherThreadWakesTheSleeperAndDoesNotTakeItsPlace() {
        serve(() -> onOtherThread(() -> {
            assertFalse(sleep.tryServe(() -> true, Long.MAX_VALUE));
            sleep.work(System.nanoTime() + CallerSleep.KEEP_NS);
            sleep.onUnlocked();
            isDone = true;
        }));
        assertEquals(List.of("cycle", "sleep", "wake", "cycle"), calls);
    }

    @Test
    void aSleeperLeavesAClientThatIsGoneAndOnlyThenReleasesItsWait() {
        serve(() -> onOtherThread(() -> sleep.onClientGone(LossReason.CLOSED)));
        assertEquals(List.of("cycle", "sleep", "wake", "release"), calls);
    }

    @Test
    void anInterruptEndsTheWaitAndIsKept() {
        serve(() -> Thread.currentThread().interrupt());
        assertTrue(Thread.interrupted());
        assertEquals(List.of("cycle", "sleep"), calls);
    }

    @Test
    void aCallerWithoutTimeLeftDoesNotSleep() {
        assertTrue(sleep.tryServe(() -> false, 0));
        assertEquals(List.of("cycle"), calls);
    }

    private void serve(final Runnable action) {
        whileAsleep = action;
        assertTrue(sleep.tryServe(() -> isDone, Long.MAX_VALUE));
        assertFalse(sleep.hasSleeper());
    }

    private static void onOtherThread(final Runnable action) {
        CompletableFuture.runAsync(action, task -> new Thread(task).start()).join();
    }

    @Override
    public long runLocked(final LongSupplier action) {
        final long result = action.getAsLong();
        sleep.onUnlocked();
        return result;
    }

    @Override
    public boolean isServing() {
        return true;
    }

    @Override
    public boolean cycle() {
        calls.add("cycle");
        return false;
    }

    @Override
    public long prepare() {
        return Long.MAX_VALUE;
    }

    @Override
    public void sleep(final long timeoutNs) {
        calls.add("sleep");
        whileAsleep.run();
    }

    @Override
    public void wake() {
        calls.add("wake");
    }

    @Override
    public void release() {
        calls.add("release");
    }
}
