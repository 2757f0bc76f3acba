package io.fencegate.client.secret;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Shares values that are slow to derive between the connections of a JVM. A value is found by a digest of all its inputs,
 * so a rotated secret or file never yields the old one. Thread-safe.
 *
 * @param <T> the type of the values
 */
public final class DerivedCache<T> {
    /** The least recently used comes first. */
    private final Map<ByteBuffer, AtomicReference<T>> entries = new LinkedHashMap<>();

    private final int sizeMax;

    public DerivedCache(final int sizeMax) {
        this.sizeMax = sizeMax;
    }

    /** Returns the value of the inputs. A derivation delays only the threads that ask for the same value. */
    public T get(final Supplier<T> derivation, final byte[]... inputs) {
        final AtomicReference<T> entry = entryOf(digest(inputs));
        synchronized (entry) {
            if (entry.get() == null) {
                entry.set(derivation.get());
            }
            return entry.get();
        }
    }

    private synchronized AtomicReference<T> entryOf(final ByteBuffer digest) {
        final AtomicReference<T> known = entries.remove(digest);
        final AtomicReference<T> entry = known == null ? new AtomicReference<>() : known;
        entries.put(digest, entry);
        if (entries.size() > sizeMax) {
            entries.remove(entries.keySet().iterator().next());
        }
        return entry;
    }

    private static ByteBuffer digest(final byte[]... inputs) {
        try {
            final MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (final byte[] input : inputs) {
                digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, input.length));
                digest.update(input);
            }
            return ByteBuffer.wrap(digest.digest());
        } catch (final NoSuchAlgorithmException missing) {
            throw new IllegalStateException("Fencegate needs SHA-256, which this JVM does not provide", missing);
        }
    }
}
