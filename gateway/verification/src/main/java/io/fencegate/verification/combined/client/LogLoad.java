package io.fencegate.verification.combined.client;

import io.fencegate.client.LastRecord;
import io.fencegate.client.Receipt;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.HeldLog;
import io.fencegate.client.connection.ReplicatedLog;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.OffsetMismatchException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.codecs.WireLimits;
import io.fencegate.verification.combined.model.LogModel;
import io.fencegate.verification.combined.model.PartitionModel;
import io.fencegate.verification.combined.system.Product;
import io.fencegate.verification.combined.system.ProxyProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Writes and follows a partition's two kept resources, and records that in the model. Two standbys take the ledger over,
 * append batches and take snapshots. The archive gets conditional appends and short trims, so that most of its records
 * have to outlive their segments. A {@link ProxyLoad} holds it in turns with the Java client. The counters are
 * thread-safe; otherwise one thread at a time may call it.
 */
public final class LogLoad {
    private static final int SMALL_COUNT_MAX = 8;
    private static final int SMALL_LENGTH_MAX = 100;

    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong snapshots = new AtomicLong();
    private final AtomicLong largeBatches = new AtomicLong();
    private final AtomicLong followed = new AtomicLong();
    private final List<Standby> standbys = new ArrayList<>();
    private final List<OffsetFollower> followers = new ArrayList<>();
    private final LogModel ledger;
    private final LogModel archive;
    private final ProxyLoad remote;
    private final Random random;
    private FencegateConnection connection;

    private record Standby(ReplicatedLog log, DigestState state) {}

    LogLoad(final PartitionModel model, final Random random) {
        ledger = model.ledger();
        archive = model.archive();
        remote = new ProxyLoad(archive, ProxyProcess.portOf(model.index()), random);
        this.random = random;
    }

    /** Returns the number of records that were acknowledged through the proxy. */
    public long proxied() {
        return remote.acknowledged();
    }

    /** Returns how often both resources were held without a failure, each time with a take-over of the ledger. */
    public long turns() {
        return turns.get();
    }

    /** Returns the number of complete snapshots. */
    public long snapshots() {
        return snapshots.get();
    }

    /** Returns the number of acknowledged batches that are longer than a message. */
    public long largeBatches() {
        return largeBatches.get();
    }

    /** Returns the number of records that the followers have got. */
    public long followed() {
        return followed.get();
    }

    void onRestored() {
        remote.onRestored();
        open(connection);
    }

    /** Replaces the standbys and the followers by new ones. */
    void open(final FencegateConnection next) {
        close();
        connection = next;
        standbys.addAll(List.of(newStandby(), newStandby()));
        followers.add(new OffsetFollower(connection, ledger, followed));
        followers.add(new OffsetFollower(connection, archive, followed));
    }

    void close() {
        standbys.forEach(standby -> standby.log.close());
        standbys.clear();
        followers.forEach(OffsetFollower::close);
        followers.clear();
    }

    private Standby newStandby() {
        final DigestState state = new DigestState();
        return new Standby(connection.log(ledger.name(), state), state);
    }

    /** Holds the ledger, and then the archive through the proxy and directly. It throws what the library throws. */
    void takeTurn() throws InterruptedException {
        followers.forEach(OffsetFollower::poll);
        holdLedger();
        final boolean isProxyServing = remote.tryTurn(smallBatch(), smallBatch());
        holdArchive();
        if (isProxyServing) {
            turns.incrementAndGet();
        }
    }

    private void holdLedger() throws InterruptedException {
        if (random.nextInt(4) == 0) {
            // The first standby runs throughout.
            standbys.set(1, newStandby()).log.close();
        }
        final Standby standby = standbys.get(random.nextInt(standbys.size()));
        try (HeldLog held = standby.log.takeOver()) {
            ledger.onOpened("a take-over", standby.log.nextOffset());
            check(standby);
            append(held, smallBatch());
            if (turns() % 4 == 1) {
                final int chunks = standby.log.query(standby.state::chunks);
                ledger.addSnapshot(held.token(), chunks);
                ledger.onAcknowledged(held.snapshot() + chunks - 1);
                ledger.onTrimmed();
                snapshots.incrementAndGet();
            }
            if (turns() % 6 == 2) {
                append(held, largeBatch());
                largeBatches.incrementAndGet();
            }
            check(standby);
            final LastRecord last = connection.read(ledger.name()).orElseThrow();
            ledger.onAcknowledged(last.offset());
            ledger.onPosition(last.offset(), last.position());
        }
    }

    private void append(final HeldLog held, final List<byte[]> batch) {
        send(ledger, held.token(), batch, () -> held.append(batch) + batch.size() - 1);
    }

    private void holdArchive() throws InterruptedException {
        try (HeldLock held = connection.lock(archive.name()).acquire()) {
            final long next = held.nextOffset();
            archive.onOpened("a new holder", next);
            // The first trim marks the resource. Later ones often cut a batch.
            final long before = Math.min(next, archive.offsetTrimmed() + random.nextInt(3));
            archive.addTrim(before);
            held.trim(before);
            archive.onTrimmed();

            requireMismatch(held, next > 0 && random.nextBoolean() ? random.nextLong(next) : next + 1, next);
            final List<byte[]> one = batch(1, SMALL_LENGTH_MAX);
            send(archive, held.token(), one, () -> onReceipts(List.of(held.writeIfNext(next, one.get(0)))));
            final List<byte[]> many = smallBatch();
            send(archive, held.token(), many, () -> onReceipts(held.writeAtomic(many)));
        }
    }

    private void requireMismatch(final HeldLock held, final long wrong, final long next) {
        final String write = "a write to " + archive.name() + " at offset " + wrong + " instead of " + next;
        try {
            held.writeAtomicIfNext(wrong, smallBatch());
            throw Product.violation(write + " was accepted");
        } catch (final OffsetMismatchException refused) {
            if (refused.nextOffset() != next) {
                throw Product.violation(write + " was refused with another offset: " + refused.getMessage());
            }
        }
    }

    private long onReceipts(final List<Receipt> receipts) {
        receipts.forEach(receipt -> archive.onPosition(receipt.offset(), receipt.position()));
        return receipts.get(receipts.size() - 1).offset();
    }

    /** The call returns the offset of the batch's last record. */
    private static void send(
            final LogModel model, final long token, final List<byte[]> batch, final LongSupplier call) {
        model.addBatch(token, batch);
        try {
            model.onAcknowledged(call.getAsLong());
        } catch (final RefusedException | LockLostException notWritten) {
            model.onRefused();
            throw notWritten;
        }
    }

    private List<byte[]> smallBatch() {
        return batch(1 + random.nextInt(SMALL_COUNT_MAX), SMALL_LENGTH_MAX);
    }

    /** Returns about a quarter of the longest batch, and now and then almost all of it. */
    private List<byte[]> largeBatch() {
        final int count = random.nextBoolean() ? WireLimits.BATCH_COUNT_MAX : 50;
        return batch(count, WireLimits.BATCH_LENGTH_MAX / count / (random.nextInt(4) == 0 ? 1 : 4));
    }

    private List<byte[]> batch(final int count, final int lengthMax) {
        final List<byte[]> batch = new ArrayList<>();
        while (batch.size() < count) {
            final byte[] payload = new byte[lengthMax - random.nextInt(lengthMax / 8)];
            random.nextBytes(payload);
            batch.add(payload);
        }
        return batch;
    }

    /** Checks the standbys and the followers, and returns whether all have caught up. The load must be paused. */
    public boolean areReadersCaughtUp() {
        try {
            return followers.stream().allMatch(OffsetFollower::poll)
                    && standbys.stream().allMatch(standby -> check(standby) >= ledger.offsetCertain());
        } catch (final NotReachableException electing) {
            return false;
        } catch (final RefusedException | GatewayWentBackException stopped) {
            throw Product.violation("a reader of a kept resource has stopped: " + stopped.getMessage());
        }
    }

    /** Returns the standby's next offset. */
    private long check(final Standby standby) {
        return standby.log.query(() -> {
            ledger.checkState("a standby", standby.log.nextOffset(), standby.state.digest());
            return standby.log.nextOffset();
        });
    }

    /** Returns whether the oldest standby has stopped, as it must after a restore. The load must be paused. */
    public boolean hasNoticedRestore() {
        final Throwable failure = OffsetFollower.failureOf(standbys.get(0).log.completion());
        if (failure != null && !(failure instanceof GatewayWentBackException)) {
            throw Product.violation("a standby has stopped for another reason than the restore: " + failure);
        }
        return failure != null;
    }
}
