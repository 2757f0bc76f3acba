package io.fencegate.benchmarks.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocking clients, each with a {@link LoadDriver} on a thread that it keeps for all blocks. One thread calls it. */
public final class ClientThreads implements AutoCloseable {
    private static final long LATE_MAX_NS = TimeUnit.SECONDS.toNanos(60);

    private final List<? extends Exchange> clients;
    private final ExecutorService threads;

    /** Takes at least one client. */
    public ClientThreads(final List<? extends Exchange> clients) {
        this.clients = List.copyOf(clients);
        threads = Executors.newFixedThreadPool(
                clients.size(), Thread.ofPlatform().name("writer").daemon().factory());
    }

    /**
     * Measures one block, from the clients' common start until the last has finished.
     *
     * @param rate the most calls per second of each client; 0 for back to back
     */
    public Block block(final long durationNs, final int rate) throws Exception {
        final CyclicBarrier start = new CyclicBarrier(clients.size());
        final List<Future<LoadDriver>> running = new ArrayList<>();
        for (final Exchange client : clients) {
            running.add(threads.submit(() -> run(BlockingCalls.driver(client, rate), start, durationNs)));
        }
        final long deadlineNs = System.nanoTime() + durationNs + LATE_MAX_NS;
        final List<LoadDriver> drivers = new ArrayList<>();
        for (final Future<LoadDriver> future : running) {
            drivers.add(await(future, deadlineNs));
        }
        final List<Block> blocks = new ArrayList<>();
        long startNs = Long.MAX_VALUE;
        long endNs = Long.MIN_VALUE;
        for (final LoadDriver driver : drivers) {
            blocks.add(driver.result());
            startNs = Math.min(startNs, driver.startNs());
            endNs = Math.max(endNs, driver.startNs() + blocks.getLast().elapsedNs());
        }
        return new Block(endNs - startNs, Block.together(blocks).histogram());
    }

    private static LoadDriver run(final LoadDriver driver, final CyclicBarrier start, final long durationNs)
            throws Exception {
        start.await(LATE_MAX_NS, TimeUnit.NANOSECONDS);
        driver.runIn(Long.MAX_VALUE, durationNs);
        start.await(LATE_MAX_NS, TimeUnit.NANOSECONDS);
        driver.run(Long.MAX_VALUE, durationNs);
        return driver;
    }

    private static LoadDriver await(final Future<LoadDriver> future, final long deadlineNs) throws Exception {
        try {
            return future.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (final TimeoutException late) {
            throw new IllegalStateException(
                    "a client got no response: seconds=" + TimeUnit.NANOSECONDS.toSeconds(LATE_MAX_NS));
        } catch (final ExecutionException failed) {
            throw failed.getCause() instanceof Exception cause ? cause : failed;
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
