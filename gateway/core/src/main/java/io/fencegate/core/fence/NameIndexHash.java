package io.fencegate.core.fence;

import io.fencegate.core.grant.ResourceName;
import org.agrona.DirectBuffer;
import org.bouncycastle.crypto.macs.SipHash;
import org.bouncycastle.crypto.params.KeyParameter;

/**
 * Hashes names for the {@link NameIndex} with SipHash-2-4. Clients do not know the seed, so they cannot choose
 * colliding names. The index still compares the names themselves.
 *
 * <p>Does not allocate after construction. Not thread-safe.
 */
final class NameIndexHash {
    private static final int KEY_LENGTH = 16;

    private final byte[] name = new byte[ResourceName.LENGTH_MAX];
    private final SipHash sipHash = new SipHash();

    NameIndexHash(final long seed) {
        final byte[] key = new byte[KEY_LENGTH];
        for (int i = 0; i < Long.BYTES; i++) {
            key[i] = (byte) (seed >>> (Byte.SIZE * i));
        }
        sipHash.init(new KeyParameter(key));
    }

    /**
     * Returns the 64-bit hash of a name.
     *
     * @throws IllegalArgumentException if the length is not 1 to 128 bytes
     */
    long hash(final DirectBuffer buffer, final int offset, final int length) {
        if (length < 1 || length > ResourceName.LENGTH_MAX) {
            throw new IllegalArgumentException(ResourceName.RULE + ": length=" + length);
        }
        buffer.getBytes(offset, name, 0, length);
        sipHash.update(name, 0, length);
        return sipHash.doFinal();
    }
}
