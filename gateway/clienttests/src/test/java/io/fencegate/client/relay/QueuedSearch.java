package io.fencegate.client.relay;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.FullHeap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** An application whose heap is full when the queued searches for a proxy get their turn. */
public final class QueuedSearch {
    private static final int SEARCHES = 20;

    private QueuedSearch() {}

    /** Exits with 0 if they all run. */
    public static void main(final String[] args) throws InterruptedException {
        final SearchThreads threads = new SearchThreads(1, Long.MAX_VALUE);
        final Semaphore firstMayEnd = new Semaphore(0);
        final CountDownLatch notRun = new CountDownLatch(SEARCHES);
        threads.execute(firstMayEnd::acquireUninterruptibly, 0);
        Await.until(firstMayEnd::hasQueuedThreads);
        for (int search = 1; search <= SEARCHES; search++) {
            threads.execute(notRun::countDown, search);
        }
        FullHeap.keepFull(500, firstMayEnd::release);
        assertTrue(notRun.await(30, TimeUnit.SECONDS));
    }
}
