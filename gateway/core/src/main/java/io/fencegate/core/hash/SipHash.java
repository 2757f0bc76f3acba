package io.fencegate.core.hash;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * SipHash-2-4 with a 64-bit result, as Aumasson and Bernstein specify it.
 *
 * <p>Immutable and thread-safe. Hashing does not allocate.
 */
public final class SipHash {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int COMPRESSION_ROUNDS = 2;
    private static final int FINALIZATION_ROUNDS = 4;

    private final long k0;
    private final long k1;

    /** Takes the key as its first and second eight bytes, each little-endian. */
    public SipHash(final long k0, final long k1) {
        this.k0 = k0;
        this.k1 = k1;
    }

    /** Creates the hash function of a 16-byte key. */
    public static SipHash of(final byte[] key) {
        return new SipHash((long) WORDS.get(key, 0), (long) WORDS.get(key, Long.BYTES));
    }

    /** Hashes the first {@code length} bytes of a message. */
    public long hash(final byte[] message, final int length) {
        long v0 = k0 ^ 0x736f6d6570736575L;
        long v1 = k1 ^ 0x646f72616e646f6dL;
        long v2 = k0 ^ 0x6c7967656e657261L;
        long v3 = k1 ^ 0x7465646279746573L;
        // One step for each word, and a last one that finalizes.
        final int words = length / Long.BYTES + 1;
        for (int step = 0; step <= words; step++) {
            final boolean last = step == words;
            final long word = last ? 0 : word(message, step * Long.BYTES, length);
            v3 ^= word;
            v2 ^= last ? 0xFF : 0;
            for (int round = last ? FINALIZATION_ROUNDS : COMPRESSION_ROUNDS; round > 0; round--) {
                v0 += v1;
                v2 += v3;
                v1 = Long.rotateLeft(v1, 13) ^ v0;
                v3 = Long.rotateLeft(v3, 16) ^ v2;
                v0 = Long.rotateLeft(v0, 32) + v3;
                v2 += v1;
                v1 = Long.rotateLeft(v1, 17) ^ v2;
                v3 = Long.rotateLeft(v3, 21) ^ v0;
                v2 = Long.rotateLeft(v2, 32);
            }
            v0 ^= word;
        }
        return v0 ^ v1 ^ v2 ^ v3;
    }

    /** The final word holds the remaining bytes, and the low byte of the length as its highest. */
    private static long word(final byte[] message, final int offset, final int length) {
        if (length - offset >= Long.BYTES) {
            return (long) WORDS.get(message, offset);
        }
        long word = (long) length << (Long.SIZE - Byte.SIZE);
        for (int i = offset; i < length; i++) {
            word |= (message[i] & 0xFFL) << (Byte.SIZE * (i - offset));
        }
        return word;
    }
}
