package io.fencegate.verification.harness.client;

import java.nio.ByteBuffer;
import java.util.Random;

/** Generates payloads that all differ. Most are short, and a few span several pages. Not thread-safe. */
public final class Payload {
    private static final int HEAD_LENGTH = Long.BYTES;
    private static final int LENGTH_SPREAD = 240;
    private static final int LENGTH_LONG = 20_000;
    private static final int LONG_EVERY = 1_000;

    private final Random random = new Random(1);
    private final int padding;
    private long number;

    /** Creates a generator whose payloads are each longer by {@code padding} bytes. */
    public Payload(final int padding) {
        this.padding = padding;
    }

    byte[] next() {
        final int spread = random.nextInt(LONG_EVERY) == 0 ? LENGTH_LONG : LENGTH_SPREAD;
        final byte[] payload = new byte[HEAD_LENGTH + padding + random.nextInt(spread)];
        random.nextBytes(payload);
        return ByteBuffer.wrap(payload).putLong(++number).array();
    }
}
