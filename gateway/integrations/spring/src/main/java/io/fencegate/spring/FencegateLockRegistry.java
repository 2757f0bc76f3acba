package io.fencegate.spring;

import io.fencegate.client.connection.FencedLock;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.core.grant.ResourceName;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;
import org.springframework.integration.util.CheckedCallable;
import org.springframework.integration.util.CheckedRunnable;

/**
 * Spring Integration's {@link LockRegistry}. Its locks are reentrant, have the connection's TTL and
 * are renewed in the background. Thread-safe.
 *
 * <pre>{@code
 * locks.executeLocked(key, () -> locks.obtain(key).held().write(bytes));
 * }</pre>
 *
 * <p>If a lock was lost while it was held, its last {@code unlock}, and so {@code executeLocked}, throws {@link
 * java.util.ConcurrentModificationException}. A wait that ends while a server is unreachable throws {@link
 * io.fencegate.client.error.NotReachableException}.
 */
public final class FencegateLockRegistry
        implements ExpirableLockRegistry<DistributedLock>, RenewableLockRegistry<DistributedLock> {
    private final RunningWork work = new RunningWork();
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
     * Returns the lock for a key, without acquiring it. All objects for one key are equal and refer to the same lock. A
     * key that does not form a valid name, such as a long path, is replaced by {@code sha256-} and 64 hex digits.
     *
     * @param key a string, UUID, {@code Long} or {@code Integer}; other types may not print alike in every process
     * @return the lock, whose {@link FencedLock#held()} gives the token and fenced writes
     * @throws IllegalArgumentException if the key has another type, or the prefix does not allow a valid name
     */
    @Override
    public RegistryLock obtain(final Object key) {
        return lockOf(key);
    }

    /** Does nothing, because the registry keeps nothing for a lock that is not held. */
    @Override
    public void expireUnusedOlderThan(final long age) {}

    /**
     * Checks that this thread still holds a lock, which is renewed in the background.
     *
     * @throws IllegalMonitorStateException if this thread has not acquired the lock
     * @throws IllegalStateException if the lock is lost
     */
    @Override
    public void renewLock(final Object key) {
        lockOf(key).checkHeld();
    }

    /**
     * The same as {@link #renewLock(Object)}.
     *
     * @param key the lock's key
     * @param ttl not used: the lock is renewed until it is unlocked, with the TTL of its acquire
     */
    @Override
    public void renewLock(final Object key, final Duration ttl) {
        renewLock(key);
    }

    @Override
    public <E extends Throwable> void executeLocked(final Object key, final CheckedRunnable<E> job)
            throws E, InterruptedException {
        executeLocked(key, callable(job));
    }

    @Override
    public <T, E extends Throwable> T executeLocked(final Object key, final CheckedCallable<T, E> job)
            throws E, InterruptedException {
        final FencedLock lock = obtain(key);
        lock.lockInterruptibly();
        return callAndUnlock(job, lock);
    }

    @Override
    public <E extends Throwable> void executeLocked(final Object key, final Duration wait, final CheckedRunnable<E> job)
            throws E, InterruptedException, TimeoutException {
        executeLocked(key, wait, callable(job));
    }

    @Override
    public <T, E extends Throwable> T executeLocked(
            final Object key, final Duration wait, final CheckedCallable<T, E> job)
            throws E, InterruptedException, TimeoutException {
        final FencedLock lock = obtain(key);
        if (!lock.tryLock(TimeUnit.NANOSECONDS.convert(wait), TimeUnit.NANOSECONDS)) {
            throw new TimeoutException("The lock " + lock.name() + " stayed taken: wait=" + wait);
        }
        return callAndUnlock(job, lock);
    }

    /** Returns the work that runs under this registry's locks. */
    RunningWork work() {
        return work;
    }

    /** The job's own exception is not replaced by the unlock's, as it would be in a {@code finally} block. */
    private static <T, E extends Throwable> T callAndUnlock(final CheckedCallable<T, E> job, final FencedLock lock)
            throws E {
        final T result;
        try {
            result = job.call();
        } catch (final Throwable failure) {
            try {
                lock.unlock();
            } catch (final RuntimeException also) {
                if (also != failure) {
                    failure.addSuppressed(also);
                }
            }
            throw failure;
        }
        lock.unlock();
        return result;
    }

    private static <E extends Throwable> CheckedCallable<Void, E> callable(final CheckedRunnable<E> job) {
        return () -> {
            job.run();
            return null;
        };
    }

    private RegistryLock lockOf(final Object key) {
        Objects.requireNonNull(key, "key");
        if (!(key instanceof CharSequence || key instanceof UUID || key instanceof Long || key instanceof Integer)) {
            throw new IllegalArgumentException("A lock key must be a string, UUID, Long or Integer, not a "
                    + key.getClass().getName() + ".");
        }
        final String name = prefix + key;
        return new RegistryLock(
                gate, gate.lock(ResourceName.isValid(name) ? name : prefix + digest(key.toString())), work);
    }

    /** Hashes the UTF-16 code units, because an encoder would give all unpaired surrogates the same bytes. */
    private static String digest(final String key) {
        final ByteBuffer units = ByteBuffer.allocate(key.length() * Character.BYTES);
        units.asCharBuffer().put(key);
        try {
            return "sha256-"
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(units.array()));
        } catch (final NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
