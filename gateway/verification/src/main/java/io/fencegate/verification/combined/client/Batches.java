package io.fencegate.verification.combined.client;

import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.codecs.WireLimits;
import io.fencegate.verification.checker.model.LogModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;

/** Draws batches for the kept resources, and records their outcomes in the model. */
final class Batches {
    private static final int SMALL_COUNT_MAX = 8;
    private static final int SMALL_LENGTH_MAX = 100;

    private final Random random;

    Batches(final Random random) {
        this.random = random;
    }

    /** Sends a batch by a call that returns the offset of its last record. */
    static void send(final LogModel model, final long token, final List<byte[]> batch, final LongSupplier call) {
        model.addBatch(token, batch);
        try {
            model.onAcknowledged(call.getAsLong());
        } catch (final RefusedException | LockLostException notWritten) {
            model.onRefused();
            throw notWritten;
        }
    }

    List<byte[]> single() {
        return batch(1, SMALL_LENGTH_MAX);
    }

    List<byte[]> small() {
        return batch(1 + random.nextInt(SMALL_COUNT_MAX), SMALL_LENGTH_MAX);
    }

    /** Returns about a quarter of the longest batch, and now and then almost all of it. */
    List<byte[]> large() {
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
}
