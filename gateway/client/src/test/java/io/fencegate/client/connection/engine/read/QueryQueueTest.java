package io.fencegate.client.connection.engine.read;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.fencegate.client.connection.engine.loop.Activity;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.ClientSource;
import io.fencegate.client.link.Server;
import io.fencegate.testsupport.Await;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A queue whose loop is not started, so that the test runs the duty cycles. */
class QueryQueueTest {
    private static final int CYCLES = 1_000;

    @Test
    void waitingForAResponseAllocatesNothing() throws InterruptedException {
        final ClientSource unused = (ClientSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ClientSource.class}, (source, method, arguments) -> null);
        final ClientLoop loop = new ClientLoop(unused, Duration.ofMinutes(1));
        final QueryQueue<Long> queue = new QueryQueue<>(loop, Server.GATEWAY, 1, token -> token);
        final Thread caller = new Thread(() -> queue.call("orders", client -> () -> null));
        caller.setUncaughtExceptionHandler((thread, closed) -> {});
        caller.start();
        Await.until(() -> loop.locked(queue::activity) == Activity.BUSY);
        queue.work(System.nanoTime());

        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < CYCLES; i++) {
            queue.work(System.nanoTime());
        }
        final long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        queue.onClosing();
        caller.join();

        assertTrue(allocated < CYCLES * Long.BYTES, "allocated=" + allocated);
    }
}
