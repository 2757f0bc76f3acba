package io.fencegate.core.fence;

import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.hash.SipHash;
import org.agrona.DirectBuffer;

/**
 * Hashes names for the {@link NameIndex} with SipHash-2-4. Clients do not know the seed, so they cannot choose
 * colliding names. The index still compares the names themselves.
 *
 * <p>Does not allocate after construction. Not thread-safe.
 */
final class NameIndexHash {
    private final byte[] name = new byte[ResourceName.LENGTH_MAX];
    private final SipHash sipHash;

    NameIndexHash(final long seed) {
        sipHash = new SipHash(seed, 0);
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
        return sipHash.hash(name, length);
    }
}
