package io.fencegate.journal.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who is in the background rests when it has worked for a while; nobody else ever does. */
@Timeout(60)
class BackgroundTest {
    private static final long FOR_EVER_US = TimeUnit.DAYS.toMicros(1);

    @Test
    void restsAfterAShortStep() throws InterruptedException {
        final Thread thread = start(() -> {
            Background.enter(FOR_EVER_US, () -> false);
            work();
            Background.rest();
        });
        while (thread.getState() != Thread.State.TIMED_WAITING) {
            assertTrue(thread.isAlive(), "it went on without a rest");
            Thread.onSpinWait();
        }
        thread.interrupt();
        thread.join();
    }

    @Test
    void doesNotRestOnOtherThreads() throws InterruptedException {
        final int[] steps = {0};
        final Thread thread = start(() -> {
            for (int i = 0; i < 100; i++) {
                work();
                Background.rest();
                steps[0]++;
            }
        });
        thread.join();
        assertEquals(100, steps[0]);
    }

    @Test
    void restsOnceItHasWorkedAndTheLineDoesNotWaitForIt() {
        final long[] nowNs = {Long.MAX_VALUE};
        final boolean[] isHurried = {false};
        final Background background = new Background(1, () -> isHurried[0], () -> nowNs[0]);
        assertFalse(background.isPauseDue());
        nowNs[0] += Background.STEP_NS;
        assertTrue(background.isPauseDue());
        isHurried[0] = true;
        assertFalse(background.isPauseDue());
        isHurried[0] = false;
        background.startStep();
        assertFalse(background.isPauseDue(), "it was idle until now");
    }

    private static Thread start(final Runnable task) {
        final Thread thread = new Thread(task, "background-test");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void work() {
        final long beginNs = System.nanoTime();
        while (System.nanoTime() - beginNs < 2 * Background.STEP_NS) {
            Thread.onSpinWait();
        }
    }
}
