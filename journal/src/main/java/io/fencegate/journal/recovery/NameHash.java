package io.fencegate.journal.recovery;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Hashes resource names with SipHash-2-4 and a secret seed, so that clients cannot choose names that collide in the
 * index. Equal hashes prove nothing: callers also compare the names.
 *
 * <p>Not thread-safe. Does not allocate.
 */
final class NameHash {
    private static final int LENGTH_SHIFT = 56;
    private static final int ROUNDS_LAST = 4;

    private final long seed;
    private long v0;
    private long v1;
    private long v2;
    private long v3;

    NameHash(final long seed) {
        this.seed = seed;
    }

    /** Hashes all bytes of a buffer; all 64 bits of the result are well mixed. */
    long hash(final DirectBuffer name) {
        v0 = seed ^ 0x736f6d6570736575L;
        v1 = 0x646f72616e646f6dL;
        v2 = seed ^ 0x6c7967656e657261L;
        v3 = 0x7465646279746573L;
        final int length = name.capacity();
        int at = 0;
        for (; at + Long.BYTES <= length; at += Long.BYTES) {
            mix(name.getLong(at, ByteOrder.LITTLE_ENDIAN));
        }
        long last = (long) length << LENGTH_SHIFT;
        for (int shift = 0; at < length; at++, shift += Byte.SIZE) {
            last |= (name.getByte(at) & 0xFFL) << shift;
        }
        mix(last);
        v2 ^= 0xFF;
        for (int i = 0; i < ROUNDS_LAST; i++) {
            round();
        }
        return v0 ^ v1 ^ v2 ^ v3;
    }

    private void mix(final long word) {
        v3 ^= word;
        round();
        round();
        v0 ^= word;
    }

    private void round() {
        v0 += v1;
        v2 += v3;
        v1 = Long.rotateLeft(v1, 13) ^ v0;
        v3 = Long.rotateLeft(v3, 16) ^ v2;
        v0 = Long.rotateLeft(v0, 32);
        v2 += v1;
        v0 += v3;
        v1 = Long.rotateLeft(v1, 17) ^ v2;
        v3 = Long.rotateLeft(v3, 21) ^ v0;
        v2 = Long.rotateLeft(v2, 32);
    }
}
