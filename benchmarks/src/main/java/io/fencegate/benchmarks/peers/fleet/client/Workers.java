package io.fencegate.benchmarks.peers.fleet.client;

import io.fencegate.benchmarks.driver.BlockingCalls;
import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.peers.load.ClientErrors;
import io.fencegate.benchmarks.peers.load.FleetClient;
import io.fencegate.benchmarks.peers.load.FleetLoad;
import io.fencegate.client.connection.ConnectionState;
import io.fencegate.client.connection.FencedSemaphore;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Java clients that share a semaphore of 100 permits, and a few more that share a plain lock. Each asks again as soon as
 * it has released. Thread-safe.
 */
public final class Workers implements FleetClient.Factory {
    /** The first clients get these, and the later ones wait. */
    public static final int PERMITS = 100;

    private static final int PLAIN_WORKERS = 4;
    private static final long GRANT_LIMIT_S = 60;

    private final String name = "workers-" + ProcessHandle.current().pid();
    private final BlockingQueue<Turn> slotTurns = new LinkedBlockingQueue<>();
    private final BlockingQueue<Turn> plainTurns = new LinkedBlockingQueue<>();
    private final Map<String, Long> tokens = new HashMap<>();
    private final Queue<Turn> slotHolders = new ArrayDeque<>();
    private final Queue<Turn> plainHolders = new ArrayDeque<>();
    private final AtomicInteger connected = new AtomicInteger();
    private final String url;

    /** A worker holds its lock until the end is completed. */
    private record Turn(HeldLock held, long startNs, CompletableFuture<Void> end) {}

    private Workers(final String url) {
        this.url = url;
    }

    /** Serves a fleet's commands. The argument is a connection string. */
    public static void main(final String[] args) throws IOException {
        FleetLoad.serveProcess(new Workers(args[0]), new ClientErrors());
    }

    @Override
    public FleetClient connect(final String client) {
        final FencegateConnection gate = FencegateConnection.connect(url);
        final FencedSemaphore semaphore = gate.semaphore(name, PERMITS);
        startWorker(gate, () -> semaphore.acquire().lock(), slotTurns);
        if (connected.incrementAndGet() <= PLAIN_WORKERS) {
            startWorker(gate, gate.mutex(name)::acquire, plainTurns);
        }
        return new Candidates.Client(gate);
    }

    /**
     * Hands over back to back for that many milliseconds: the {@code plain} lock, or else the slots. Returns the median
     * nanoseconds from a release until a successor's acquire returns.
     */
    @Override
    public long run(final String command, final int millis) throws Exception {
        final boolean isPlain = command.equals("plain");
        final BlockingQueue<Turn> turns = isPlain ? plainTurns : slotTurns;
        final Queue<Turn> holders = isPlain ? plainHolders : slotHolders;
        while (holders.size() < (isPlain ? 1 : PERMITS)) {
            holders.add(next(turns));
        }
        final LoadDriver driver = BlockingCalls.timedDriver(() -> handOver(holders, turns), 0);
        driver.run(Long.MAX_VALUE, TimeUnit.MILLISECONDS.toNanos(millis));
        return (long) driver.result().nanosAt(50);
    }

    private long handOver(final Queue<Turn> holders, final BlockingQueue<Turn> turns) throws InterruptedException {
        final Turn oldest = holders.remove();
        final long releasedNs = System.nanoTime();
        oldest.end().complete(null);
        final Turn successor = next(turns);
        if (!successor.held().name().equals(oldest.held().name())) {
            throw new IllegalStateException("a lock that was not released has a new holder: " + successor.held());
        }
        holders.add(successor);
        return successor.startNs() - releasedNs;
    }

    private Turn next(final BlockingQueue<Turn> turns) throws InterruptedException {
        final Turn turn = turns.poll(GRANT_LIMIT_S, TimeUnit.SECONDS);
        if (turn == null) {
            throw new IllegalStateException("no waiter was served: seconds=" + GRANT_LIMIT_S);
        }
        final Long previous = tokens.put(turn.held().name(), turn.held().token());
        if (previous != null && turn.held().token() <= previous) {
            throw new IllegalStateException("a successor's token is not higher: " + turn.held());
        }
        return turn;
    }

    private static void startWorker(
            final FencegateConnection gate, final Callable<HeldLock> acquire, final Queue<Turn> turns) {
        final Thread worker = new Thread(() -> {
            while (gate.state() != ConnectionState.CLOSED) {
                try (HeldLock held = acquire.call()) {
                    final Turn turn = new Turn(held, System.nanoTime(), new CompletableFuture<>());
                    turns.add(turn);
                    turn.end().join();
                } catch (final Exception failure) {
                    if (gate.state() != ConnectionState.CLOSED) {
                        throw new IllegalStateException("a worker failed", failure);
                    }
                }
            }
        });
        worker.setDaemon(true);
        worker.start();
    }
}
