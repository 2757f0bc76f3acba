package io.fencegate.verification.combined.client;

import io.fencegate.client.Receipt;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.verification.checker.model.LogModel;
import io.fencegate.verification.harness.Checks;
import java.util.List;
import java.util.Random;

/**
 * One tenure on a kept resource that its holders trim by hand. Its writes are recorded in the model, and the methods
 * throw what the library throws. Not thread-safe.
 */
final class KeptTenure implements AutoCloseable {
    private final LogModel model;
    private final HeldLock held;
    private final Random random;
    private final Batches batches;

    KeptTenure(final FencegateConnection connection, final LogModel model, final Random random)
            throws InterruptedException {
        this.model = model;
        this.random = random;
        batches = new Batches(random);
        held = connection.lock(model.name()).acquire();
    }

    /** Returns the resource's next offset, which settles the records in doubt. It must be the first call. */
    long open() {
        final long next = held.nextOffset();
        model.onOpened("a new holder", next);
        return next;
    }

    void trim(final long before) {
        model.addTrim(before);
        held.trim(before);
        model.onTrimmed();
    }

    /** Tries a wrong offset, and then appends one record at the right one, and a batch. */
    void append(final long next) {
        Checks.requireOffsetMismatch(
                model.name(), next, random, wrong -> held.writeAtomicIfNext(wrong, batches.small()));
        final List<byte[]> one = batches.single();
        Batches.send(model, held.token(), one, () -> onReceipts(List.of(held.writeIfNext(next, one.get(0)))));
        final List<byte[]> many = batches.small();
        Batches.send(model, held.token(), many, () -> onReceipts(held.writeAtomic(many)));
    }

    private long onReceipts(final List<Receipt> receipts) {
        receipts.forEach(receipt -> model.onPosition(receipt.offset(), receipt.position()));
        return receipts.get(receipts.size() - 1).offset();
    }

    @Override
    public void close() {
        held.close();
    }
}
