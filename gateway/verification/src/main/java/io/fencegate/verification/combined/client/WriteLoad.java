package io.fencegate.verification.combined.client;

import io.fencegate.client.Receipt;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.checker.model.PartitionModel;
import io.fencegate.verification.checker.model.ResourceModel;
import io.fencegate.verification.checker.model.StoredRecord;
import io.fencegate.verification.checker.model.Write;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Two threads write to a partition through one connection of the thread-safe API, and record that in the model.
 * One locks, writes and deletes the resources that are not kept. It also locks short-lived names, which makes the
 * gateway reclaim fences. The other runs the {@link LogLoad}. A third thread runs the {@link TickLoad}, and
 * further ones the {@link RecipeLoad}. They start paused. One other thread controls them.
 */
public final class WriteLoad implements AutoCloseable {
    /** The timeout of its connections. */
    public static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(40);
    private static final long REST_SHORT_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long REST_LOGS_NS = TimeUnit.MILLISECONDS.toNanos(150);
    private static final int WRITES_PER_LOCK_MAX = 12;

    /** Enough pending writes for the session to use write runs. */
    private static final int BURST_WRITES = 64;

    private static final int SHORT_PAYLOAD_LENGTH_MAX = 100;
    private static final int PAYLOAD_LENGTH_MAX = 16 << 10;

    private final AtomicLong shortLivedLocks = new AtomicLong();
    private final PartitionModel model;
    private final Coverage<Count> counts;
    private final Random random;
    private final Iterator<String> shortLivedNames;
    private final LogLoad logs;
    private final TickLoad job;
    private final String aeronDirectory;
    private final RecipeLoad recipes;
    private final List<LoadThread> threads = new ArrayList<>();
    private volatile FencegateConnection connection;
    private volatile boolean skipsRests;
    private volatile boolean isRestoreUnreported;
    private long payloads;

    /** Starts the threads. The job's contenders share the media driver in {@code aeronDirectory}. */
    public WriteLoad(
            final PartitionModel model,
            final Coverage<Count> counts,
            final String aeronDirectory,
            final Random random) {
        this.aeronDirectory = aeronDirectory;
        this.model = model;
        this.counts = counts;
        this.random = random;
        shortLivedNames = model.names("job-").iterator();
        logs = new LogLoad(model, counts, new Random(random.nextLong()));
        job = new TickLoad(model, counts, new Random(random.nextLong()));
        recipes = new RecipeLoad(model, counts);
        start("load", this::holdOneLock, () -> skipsRests ? REST_SHORT_NS : REST_NS);
        start("logs", this::holdLogs, () -> REST_LOGS_NS);
        start("ticks", job::tryTick, () -> REST_NS);
        IntStream.range(0, RecipeLoad.WORKERS)
                .forEach(worker -> start("worker" + worker, () -> recipes.work(worker), () -> REST_NS));
    }

    private void start(final String name, final LoadThread.Work work, final LongSupplier restNs) {
        threads.add(new LoadThread(name + "-" + model.index(), () -> attempt(work), restNs));
    }

    /** Returns the load on the kept resources. */
    public LogLoad logs() {
        return logs;
    }

    /** Replaces the connections. The job and the workers use {@code directUrl}. The load must be paused. */
    public void connect(final FencegateConnection next, final String directUrl) {
        if (connection != null) {
            logs.close();
            connection.close();
        }
        connection = next;
        logs.open(connection);
        job.open(directUrl + "&aeron-dir=" + aeronDirectory);
        recipes.open(directUrl + "&aeron-dir=" + aeronDirectory);
    }

    /** Requires the library to report a restore once, before the next write, and replaces the logs' readers. */
    public void expectRestore() {
        isRestoreUnreported = true;
        logs.onRestored();
        job.onRestored();
        recipes.onRestored();
    }

    /** Asks the threads to pause, and returns whether they have, with no lock held. */
    public boolean tryPause() {
        boolean areAllPaused = true;
        for (final LoadThread thread : threads) {
            areAllPaused &= thread.tryPause();
        }
        return areAllPaused;
    }

    /** Lets the threads go on. */
    public void resume() {
        threads.forEach(LoadThread::resume);
    }

    /** Sets whether the first thread takes one lock right after the other. */
    public void skipRests(final boolean isOn) {
        skipsRests = isOn;
    }

    /** Returns the number of names that were locked once, and never written. */
    public long shortLivedLocks() {
        return shortLivedLocks.get();
    }

    /** Throws a VIOLATION if the library has thrown what no injected fault explains. */
    public void check() {
        threads.forEach(LoadThread::check);
    }

    @Override
    public void close() {
        threads.forEach(LoadThread::close);
        job.close();
        recipes.close();
        if (connection != null) {
            connection.close();
        }
    }

    private void attempt(final LoadThread.Work work) throws InterruptedException {
        try {
            work.run();
        } catch (final RuntimeException failed) {
            requireExpected(failed);
        }
    }

    /** The connection reports a restore only once, and the other thread checks that it does. */
    private void holdLogs() throws InterruptedException {
        if (!isRestoreUnreported) {
            logs.takeTurn();
        }
    }

    private void holdOneLock() throws InterruptedException {
        if (random.nextBoolean()) {
            connection.lock(shortLivedNames.next()).acquire().close();
            shortLivedLocks.incrementAndGet();
            return;
        }
        // The first resources are used most, so the last ones stay deleted, or unchanged, for a long time.
        final List<ResourceModel> resources = model.resources();
        final ResourceModel resource = resources.get(random.nextInt(1 + random.nextInt(resources.size())));
        final int count = random.nextInt(WRITES_PER_LOCK_MAX);
        if (random.nextInt(3) == 0) {
            writeInOneCall(resource);
        }
        if (random.nextInt(4) == 0) {
            relyOnRelease(resource, count);
            return;
        }
        try (HeldLock held = connection.lock(resource.name()).acquire()) {
            if (random.nextBoolean()) {
                pipeline(held, resource, random.nextInt(8) == 0 ? BURST_WRITES : count);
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

    private void writeInOneCall(final ResourceModel resource) throws InterruptedException {
        final byte[] payload = nextPayload();
        final Write write = resource.add(Write.ANY_TOKEN, StoredRecord.contentOf(payload));
        try {
            onAcknowledged(write, connection.mutex(resource.name()).write(payload));
        } catch (final RefusedException | LockLostException notWritten) {
            write.onAbsent();
            throw notWritten;
        }
    }

    private void send(final Write write, final Supplier<Receipt> call) {
        onAcknowledged(write, write.send(call));
    }

    private void pipeline(final HeldLock held, final ResourceModel resource, final int count) {
        final List<CompletableFuture<Void>> outcomes = new ArrayList<>();
        try {
            startWrites(held, resource, count, outcomes);
        } finally {
            allOf(outcomes).join();
        }
    }

    /** Writes without looking at the futures. The block must then throw if, and only if, one of them has failed. */
    private void relyOnRelease(final ResourceModel resource, final int count) throws InterruptedException {
        final List<CompletableFuture<Void>> outcomes = new ArrayList<>();
        try (HeldLock held = connection.lock(resource.name()).acquire()) {
            startWrites(held, resource, count, outcomes);
        } catch (final RuntimeException thrown) {
            if (failureOf(outcomes) == null && count > 0 && outcomes.size() == count) {
                throw Checks.violation("a release has thrown, although every write was acknowledged: " + thrown);
            }
            throw thrown;
        }
        final Throwable failure = failureOf(outcomes);
        // A release waits for the outcome of a write whose future has timed out.
        if (failure != null && !(failure instanceof WriteUnansweredException)) {
            throw Checks.violation("a block has ended normally, although one of its writes has failed: " + failure);
        }
    }

    private void startWrites(
            final HeldLock held,
            final ResourceModel resource,
            final int count,
            final List<CompletableFuture<Void>> outcomes) {
        for (int i = 0; i < count; i++) {
            final byte[] payload = count == BURST_WRITES ? nextPayload(SHORT_PAYLOAD_LENGTH_MAX) : nextPayload();
            final Write write = resource.add(held.token(), StoredRecord.contentOf(payload));
            outcomes.add(held.writeAsync(payload).thenAccept(receipt -> onAcknowledged(write, receipt)));
        }
    }

    /** Waits for all outcomes, and returns a failure, or null. */
    private static Throwable failureOf(final List<CompletableFuture<Void>> outcomes) {
        return allOf(outcomes)
                .handle((none, thrown) -> thrown == null ? null : thrown.getCause())
                .join();
    }

    private static CompletableFuture<Void> allOf(final List<CompletableFuture<Void>> outcomes) {
        return CompletableFuture.allOf(outcomes.toArray(CompletableFuture<?>[]::new));
    }

    private void onAcknowledged(final Write write, final Receipt receipt) {
        if (isRestoreUnreported) {
            throw new IllegalStateException("a write was acknowledged before the restore was reported");
        }
        write.onReceipt(receipt);
        counts.add(Count.ACKNOWLEDGED);
    }

    private void requireExpected(final RuntimeException failed) {
        // After a refused asynchronous write, later ones throw an IllegalStateException with that cause.
        if ((failed instanceof CompletionException || failed instanceof IllegalStateException)
                && failed.getCause() instanceof RuntimeException cause) {
            requireExpected(cause);
        } else if (failed instanceof RefusedException refused && refused.verdict() == Verdict.STORAGE_FULL) {
            counts.add(Count.REFUSED_AS_FULL);
        } else if (failed instanceof GatewayWentBackException && isRestoreUnreported) {
            isRestoreUnreported = false;
        } else if (!(failed instanceof NotReachableException
                || failed instanceof LockLostException
                || failed instanceof InDoubtException)) {
            throw failed;
        }
    }

    private byte[] nextPayload() {
        return nextPayload(random.nextBoolean() ? SHORT_PAYLOAD_LENGTH_MAX : PAYLOAD_LENGTH_MAX);
    }

    /** Returns text that no other write of this partition has, and that JSON need not escape. */
    private byte[] nextPayload(final int paddingMax) {
        final byte[] number = (++payloads + "-").getBytes(StandardCharsets.US_ASCII);
        final int length = number.length + random.nextInt(paddingMax);
        final byte[] payload = Arrays.copyOf(number, length);
        Arrays.fill(payload, number.length, length, (byte) ('a' + random.nextInt(26)));
        return payload;
    }
}
