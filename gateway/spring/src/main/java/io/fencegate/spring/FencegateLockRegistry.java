package io.fencegate.spring;

import io.fencegate.client.connection.FencedLock;
import io.fencegate.client.connection.FencegateConnection;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.integration.util.CheckedCallable;
import org.springframework.integration.util.CheckedRunnable;

/**
 * Spring Integration's {@link LockRegistry}, for versions 6 and 7. Its locks are reentrant, have the connection's TTL and
 * are renewed in the background. It keeps nothing per key, so there is nothing to expire. Thread-safe.
 *
 * <pre>{@code
 * locks.executeLocked(key, () -> locks.obtain(key).held().write(bytes));
 * }</pre>
 */
public final class FencegateLockRegistry implements LockRegistry {
    private final FencegateConnection gate;
    private final String prefix;

    /**
     * Creates a registry.
     *
     * @param gate the connection, which the registry does not close
     * @param prefix put before each key to form the lock's name; may be empty
     */
    public FencegateLockRegistry(final FencegateConnection gate, final String prefix) {
        this.gate = Objects.requireNonNull(gate, "gate");
        this.prefix = Objects.requireNonNull(prefix, "prefix");
    }

    /**
     * Returns the lock for a key, without acquiring it. All objects for one key refer to the same lock.
     *
     * @param key a string, UUID, {@code Long} or {@code Integer}; other types may not print alike in every process
     * @return the lock, whose {@link FencedLock#held()} gives the token and fenced writes
     * @throws IllegalArgumentException if the key has another type, or does not form a valid name
     */
    @Override
    public FencedLock obtain(final Object key) {
        Objects.requireNonNull(key, "key");
        if (!(key instanceof CharSequence || key instanceof UUID || key instanceof Long || key instanceof Integer)) {
            throw new IllegalArgumentException("A lock key must be a string, UUID, Long or Integer, not a "
                    + key.getClass().getName() + ".");
        }
        return gate.lock(prefix + key);
    }

    // In version 7 the supertype is raw, so callers would see the inherited methods without their type parameters.

    @Override
    public <E extends Throwable> void executeLocked(final Object key, final CheckedRunnable<E> job)
            throws E, InterruptedException {
        LockRegistry.super.executeLocked(key, job);
    }

    @Override
    public <T, E extends Throwable> T executeLocked(final Object key, final CheckedCallable<T, E> job)
            throws E, InterruptedException {
        return LockRegistry.super.executeLocked(key, job);
    }

    @Override
    public <E extends Throwable> void executeLocked(final Object key, final Duration wait, final CheckedRunnable<E> job)
            throws E, InterruptedException, TimeoutException {
        LockRegistry.super.executeLocked(key, wait, job);
    }

    @Override
    public <T, E extends Throwable> T executeLocked(
            final Object key, final Duration wait, final CheckedCallable<T, E> job)
            throws E, InterruptedException, TimeoutException {
        return LockRegistry.super.executeLocked(key, wait, job);
    }
}
