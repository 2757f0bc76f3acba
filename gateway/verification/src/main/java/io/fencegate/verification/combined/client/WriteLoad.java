package io.fencegate.verification.combined.client;

import io.fencegate.client.Receipt;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.combined.model.PartitionModel;
import io.fencegate.verification.combined.model.ResourceModel;
import io.fencegate.verification.combined.model.StoredRecord;
import io.fencegate.verification.combined.model.Write;
import io.fencegate.verification.combined.system.Product;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * A thread that locks, writes and deletes a partition's resources through the thread-safe API, and records that in the
 * model. It also locks short-lived names, which makes the gateway reclaim fences. It starts paused. One other thread
 * controls it.
 */
public final class WriteLoad implements AutoCloseable {
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(40);
    private static final long REST_SHORT_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int WRITES_PER_LOCK_MAX = 12;
    private static final int PAYLOAD_LENGTH_MAX = 16 << 10;

    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong refusedAsFull = new AtomicLong();
    private final PartitionModel model;
    private final Random random;
    private final Iterator<String> shortLivedNames;
    private final Thread thread;
    private volatile FencegateConnection connection;
    private volatile Throwable failure;
    private volatile boolean isClosed;
    private volatile boolean skipsRests;
    private volatile boolean isRestoreUnreported;
    private boolean isPaused = true;
    private boolean isBusy;
    private long payloads;

    /** Starts the thread. */
    public WriteLoad(final PartitionModel model, final Random random) {
        this.model = model;
        this.random = random;
        shortLivedNames = model.names("job-").iterator();
        thread = new Thread(this::run, "load-" + model.index());
        thread.setDaemon(true);
        thread.start();
    }

    /** Replaces the connection. The load must be paused. */
    public void connect(final String url) {
        if (connection != null) {
            connection.close();
        }
        connection = FencegateConnection.connect(url);
    }

    /** Requires the library to report once, before the next write, that the gateway was restored. */
    public void expectRestore() {
        isRestoreUnreported = true;
    }

    /** Asks the thread to pause, and returns whether it has, with no lock held. */
    public synchronized boolean tryPause() {
        isPaused = true;
        return !isBusy;
    }

    /** Lets the thread go on. */
    public synchronized void resume() {
        isPaused = false;
    }

    /** Sets whether the thread takes one lock right after the other. */
    public void skipRests(final boolean isOn) {
        skipsRests = isOn;
    }

    /** Returns the number of acknowledged writes and deletions. */
    public long acknowledged() {
        return acknowledged.get();
    }

    /** Returns how often the gateway has reported a full disk. */
    public long refusedAsFull() {
        return refusedAsFull.get();
    }

    /** Throws a VIOLATION if the library has thrown what no injected fault explains. */
    public void check() {
        if (failure != null) {
            throw Product.violation("the writer of partition " + model.index() + " failed: " + failure);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        if (connection != null) {
            connection.close();
        }
    }

    private void run() {
        try {
            while (!isClosed) {
                if (tryBegin()) {
                    try {
                        holdOneLock();
                    } catch (final RuntimeException failed) {
                        requireExpected(failed);
                    }
                    end();
                }
                LockSupport.parkNanos(skipsRests ? REST_SHORT_NS : REST_NS);
            }
        } catch (final InterruptedException | RuntimeException | Error unexpected) {
            failure = isClosed ? null : unexpected;
        }
    }

    private synchronized boolean tryBegin() {
        isBusy = !isPaused;
        return isBusy;
    }

    private synchronized void end() {
        isBusy = false;
    }

    private void holdOneLock() throws InterruptedException {
        if (random.nextBoolean()) {
            connection.lock(shortLivedNames.next()).acquire().close();
            return;
        }
        // The first resources are used most, so the last ones stay deleted, or unchanged, for a long time.
        final List<ResourceModel> resources = model.resources();
        final ResourceModel resource = resources.get(random.nextInt(1 + random.nextInt(resources.size())));
        try (HeldLock held = connection.lock(resource.name()).acquire()) {
            final int count = random.nextInt(WRITES_PER_LOCK_MAX);
            if (random.nextBoolean()) {
                pipeline(held, resource, count);
            } else {
                for (int i = 0; i < count; i++) {
                    final byte[] payload = nextPayload();
                    send(resource.add(held.token(), StoredRecord.contentOf(payload)), () -> held.write(payload));
                }
            }
            if (random.nextInt(6) == 0) {
                send(resource.add(held.token(), StoredRecord.DELETION), held::delete);
            }
        }
    }

    private void send(final Write write, final Supplier<Receipt> call) {
        try {
            onAcknowledged(write, call.get());
        } catch (final RefusedException | LockLostException notWritten) {
            write.onAbsent();
            throw notWritten;
        }
    }

    private void pipeline(final HeldLock held, final ResourceModel resource, final int count) {
        final List<CompletableFuture<Void>> outcomes = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                final byte[] payload = nextPayload();
                final Write write = resource.add(held.token(), StoredRecord.contentOf(payload));
                outcomes.add(held.writeAsync(payload).thenAccept(receipt -> onAcknowledged(write, receipt)));
            }
        } finally {
            CompletableFuture.allOf(outcomes.toArray(CompletableFuture<?>[]::new))
                    .join();
        }
    }

    private void onAcknowledged(final Write write, final Receipt receipt) {
        if (isRestoreUnreported) {
            throw new IllegalStateException("a write was acknowledged before the restore was reported");
        }
        write.onAcknowledged(receipt.position());
        acknowledged.incrementAndGet();
    }

    private void requireExpected(final RuntimeException failed) {
        if (failed instanceof CompletionException && failed.getCause() instanceof RuntimeException cause) {
            requireExpected(cause);
        } else if (failed instanceof RefusedException refused && refused.verdict() == Verdict.STORAGE_FULL) {
            refusedAsFull.incrementAndGet();
        } else if (failed instanceof GatewayWentBackException && isRestoreUnreported) {
            isRestoreUnreported = false;
        } else if (!(failed instanceof NotReachableException
                || failed instanceof LockLostException
                || failed instanceof InDoubtException)) {
            throw failed;
        }
    }

    /** Returns text that no other write of this partition has, and that JSON need not escape. */
    private byte[] nextPayload() {
        final byte[] number = (++payloads + "-").getBytes(StandardCharsets.US_ASCII);
        final int length = number.length + random.nextInt(random.nextBoolean() ? 100 : PAYLOAD_LENGTH_MAX);
        final byte[] payload = Arrays.copyOf(number, length);
        Arrays.fill(payload, number.length, length, (byte) ('a' + random.nextInt(26)));
        return payload;
    }
}
