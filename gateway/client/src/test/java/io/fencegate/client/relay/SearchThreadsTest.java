package io.fencegate.client.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How many searches run at once, and in which order. */
class SearchThreadsTest {
    private static final int SEARCHES = 20;

    private final BlockingQueue<Integer> started = new LinkedBlockingQueue<>();
    private final Semaphore ends = new Semaphore(0);

    @AfterEach
    void endSearches() {
        ends.release(SEARCHES);
    }

    @Test
    void theNextSearchStartsWhenOneHasEnded() throws InterruptedException {
        submitTo(new SearchThreads(1, Long.MAX_VALUE));
        for (int search = 0; search < SEARCHES; search++) {
            assertEquals(search, started.poll(1, TimeUnit.MINUTES));
            assertNull(started.poll(5, TimeUnit.MILLISECONDS));
            ends.release();
        }
    }

    @Test
    void anUrgentSearchOvertakesThoseThatWait() throws InterruptedException {
        final SearchThreads threads = new SearchThreads(1, Long.MAX_VALUE);
        submitTo(threads);
        assertEquals(0, started.poll(1, TimeUnit.MINUTES));
        submit(threads, -1);
        ends.release();
        assertEquals(-1, started.poll(1, TimeUnit.MINUTES));
    }

    @Test
    void searchesThatHangDoNotBlockTheOthers() throws InterruptedException {
        submitTo(new SearchThreads(1, 1));
        for (int search = 0; search < SEARCHES; search++) {
            assertNotNull(started.poll(1, TimeUnit.MINUTES));
        }
    }

    private void submitTo(final SearchThreads threads) {
        for (int i = 0; i < SEARCHES; i++) {
            submit(threads, i);
        }
    }

    private void submit(final SearchThreads threads, final int dueNs) {
        threads.execute(
                () -> {
                    started.add(dueNs);
                    ends.acquireUninterruptibly();
                },
                dueNs);
    }
}
