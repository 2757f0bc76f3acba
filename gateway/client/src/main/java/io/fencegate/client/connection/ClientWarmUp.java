package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.acquire.Tenures;
import io.fencegate.client.connection.engine.future.Futures;
import io.fencegate.client.connection.engine.lock.LockTable;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.connection.engine.read.SharedReads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Locks, writes and unlocks against stand-ins in memory, so that the JIT compiles that path before the application has
 * used it hundreds of times. It sends nothing, uses no token and leaves no record.
 *
 * <p>It runs on a thread of the first connection. If that closes before the end, the next connection starts again.
 */
final class ClientWarmUp {
    /** HotSpot first compiles a method at its 256th call. */
    static final int CYCLES = 300;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TTL = Duration.ofHours(1);
    private static final int PAYLOAD_LENGTH = 64;
    private static final AtomicBoolean IS_STARTED = new AtomicBoolean();

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final ClientLoop owner;
    private volatile boolean hasStarted;

    ClientWarmUp(final ClientLoop owner) {
        this.owner = owner;
    }

    /** Starts the warm-up once the connection has its client, unless another connection has started it. */
    void start() {
        if (!IS_STARTED.get()) {
            owner.runWhenStarted(this::tryRun);
        }
    }

    /** Waits for the end, after the connection has closed. The application may close the class loader next. */
    void awaitEnd() {
        if (hasStarted) {
            Futures.await(ended, TIMEOUT.toNanos());
        }
    }

    private void tryRun() {
        hasStarted = true;
        try {
            if (!owner.isClosed() && IS_STARTED.compareAndSet(false, true) && run(owner::isClosed) < CYCLES) {
                IS_STARTED.set(false);
            }
        } catch (final InterruptedException | RuntimeException | OutOfMemoryError | LinkageError ignored) {
            // The application's own calls are only slower at first, and report whatever affects them too.
        } finally {
            ended.complete(null);
        }
    }

    /** Returns the number of cycles that it has completed. */
    static int run(final BooleanSupplier shouldStop) throws InterruptedException {
        final ClientLoop loop = new ClientLoop(new StandInSource(), TIMEOUT);
        loop.log().mute();
        final LockTable locks = new LockTable(loop, Tenures.ofSequencer());
        final Queries queries = new Queries(loop, new SharedReads(loop));
        final byte[] payload = new byte[PAYLOAD_LENGTH];
        loop.start();
        try {
            int cycles = 0;
            while (cycles < CYCLES && !shouldStop.getAsBoolean()) {
                final String name = Integer.toString(cycles++);
                try (HeldLock held = new FencedLock(locks, queries, name, TTL).acquire()) {
                    held.write(payload);
                }
                new FencedMutex(locks, queries, name, TTL).write(payload);
            }
            return cycles;
        } finally {
            loop.close();
        }
    }
}
