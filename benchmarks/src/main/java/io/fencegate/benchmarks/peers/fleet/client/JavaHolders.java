package io.fencegate.benchmarks.peers.fleet.client;

import io.fencegate.benchmarks.peers.load.ClientErrors;
import io.fencegate.benchmarks.peers.load.FleetClient;
import io.fencegate.benchmarks.peers.load.FleetLoad;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Java clients that each hold a lock, and the loads with which they disturb a quiet client. Thread-safe. */
public final class JavaHolders implements FleetClient.Factory {
    private static final Duration WAIT = Duration.ofSeconds(10);
    private static final Duration BURST_WAIT = Duration.ofSeconds(60);
    private static final int BULK_LENGTH = 64 << 10;

    private final Queue<Holder> holders = new ConcurrentLinkedQueue<>();
    private final String url;
    private final ClientErrors errors = new ClientErrors();

    public JavaHolders(final String url) {
        this.url = url;
    }

    /** Serves a fleet's commands. The argument is a connection string. */
    public static void main(final String[] args) throws IOException {
        final JavaHolders factory = new JavaHolders(args[0]);
        FleetLoad.serveProcess(factory, factory.errors);
    }

    @Override
    public FleetClient connect(final String name) throws InterruptedException {
        final FencegateConnection gate = FencegateConnection.connect(url);
        try {
            final HeldLock held = gate.mutex(name, Duration.ofMillis(FleetClient.TTL_MS))
                    .tryAcquire(WAIT)
                    .orElseThrow(() -> new IllegalStateException("the lock is taken: name=" + name));
            final Holder holder = new Holder(gate, held.onLost(errors::add));
            holders.add(holder);
            return holder;
        } catch (final InterruptedException | RuntimeException failure) {
            gate.close();
            throw failure;
        }
    }

    @Override
    public long run(final String command, final int size) throws Exception {
        return switch (command) {
            case "bulk" -> writeInBulk(size);
            case "burst" -> acquireAtOnce(size);
            default -> FleetClient.Factory.super.run(command, size);
        };
    }

    /** Keeps every holder's pipeline full, and returns the number of writes. */
    private long writeInBulk(final int millis) {
        final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        final List<CompletableFuture<Long>> writers = holders.stream()
                .map(holder ->
                        CompletableFuture.supplyAsync(() -> holder.writeUntil(endNs), task -> new Thread(task).start()))
                .toList();
        return writers.stream().mapToLong(CompletableFuture::join).sum();
    }

    /** Asks for new locks on one connection, and returns the number of grants. */
    private long acquireAtOnce(final int count) {
        final Holder holder = holders.element();
        final List<CompletableFuture<Optional<HeldLock>>> acquires = IntStream.range(0, count)
                .mapToObj(i -> holder.gate.mutex(holder.held.name() + "-" + i).tryAcquireAsync(BURST_WAIT))
                .toList();
        long grants = 0;
        for (final CompletableFuture<Optional<HeldLock>> acquire : acquires) {
            try {
                grants += acquire.join().isPresent() ? 1 : 0;
            } catch (final CompletionException refused) {
                errors.add(refused.getCause());
            }
        }
        return grants;
    }

    /** One connection and its lock. */
    private final class Holder implements FleetClient {
        private final FencegateConnection gate;
        private final HeldLock held;

        Holder(final FencegateConnection gate, final HeldLock held) {
            this.gate = gate;
            this.held = held;
        }

        @Override
        public boolean write() {
            return held.isHeld()
                    && held.write(new byte[PAYLOAD_LENGTH]).verdict().isSuccess();
        }

        @Override
        public boolean confirm() {
            return held.isConfirmed();
        }

        long writeUntil(final long endNs) {
            final byte[] payload = new byte[BULK_LENGTH];
            long writes = 0;
            while (System.nanoTime() - endNs < 0) {
                held.writeAsync(payload);
                writes++;
            }
            held.flush();
            return writes;
        }

        @Override
        public void close() {
            holders.remove(this);
            try (gate) {
                held.close();
            }
        }
    }
}
