package io.fencegate.shedlock;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.NotReachableException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * A ShedLock provider whose locks are leases. A lease is not renewed: it ends after {@code lockAtMostFor} unless it is
 * extended. The job can write under its lock, and the gateway refuses those writes once a later run has the lock.
 *
 * <pre>{@code
 * var executor = new DefaultLockingTaskExecutor(new FencegateLockProvider(gate));
 * executor.executeWithLock((Runnable) () -> FencegateLockProvider.held().write(bytes), configuration);
 * }</pre>
 *
 * <p>Both durations count from the grant, so the hosts' wall clocks do not matter. {@code lockAtMostFor} is rounded up
 * to 50 ms, and may be at most 24 h. An extension never shortens either duration. A job that still runs when the
 * connection is closed keeps its lock, and may write, extend and unlock.
 *
 * <p>Thread-safe. Any thread may extend or unlock a lock.
 */
public final class FencegateLockProvider implements ExtensibleLockProvider {
    private final FencegateConnection connection;
    private final String prefix;

    /**
     * Creates a provider that uses each lock's name as its resource name.
     *
     * @param connection a connection to the sequencer, which the caller closes
     */
    public FencegateLockProvider(final FencegateConnection connection) {
        this(connection, "");
    }

    /**
     * Creates a provider whose resource names have a prefix.
     *
     * @param connection a connection to the sequencer, which the caller closes
     * @param prefix put before each lock's name, such as {@code jobs/}
     */
    public FencegateLockProvider(final FencegateConnection connection, final String prefix) {
        this.connection = Objects.requireNonNull(connection, "connection");
        this.prefix = Objects.requireNonNull(prefix, "prefix");
    }

    /**
     * Returns the lock of the running job, for fenced writes. With nested locks, it is the innermost one. The job may
     * pass it to other threads, but leaves closing it to ShedLock.
     *
     * @return the lock that this thread acquired last and that has not been unlocked
     * @throws IllegalStateException if there is none
     */
    public static HeldLock held() {
        return JobLock.ofCurrentThread(null);
    }

    /**
     * Returns one of the running job's nested locks.
     *
     * @param lockName the name in ShedLock, without the provider's prefix
     * @return the lock
     * @throws IllegalStateException if this thread has not acquired it, or it has been unlocked
     */
    public static HeldLock held(final String lockName) {
        return JobLock.ofCurrentThread(Objects.requireNonNull(lockName, "lockName"));
    }

    /**
     * Returns the fencing token of {@link #held()}. An extension does not change it.
     *
     * @return the token, which is higher than that of every earlier run
     * @throws IllegalStateException if this thread has no lock
     */
    public static long token() {
        return held().token();
    }

    /**
     * Acquires the lock if it is free. It waits for the servers for up to the connection's timeout.
     *
     * @return the lock; empty only if it was held during the call, by this process or another
     * @throws NotReachableException if a server does not respond in time, or the thread is interrupted
     * @throws IllegalArgumentException if the name is invalid, or {@code lockAtMostFor} is above 24 h
     */
    @Override
    public Optional<SimpleLock> lock(final LockConfiguration configuration) {
        final String name = configuration.getName();
        try {
            return connection
                    .mutex(prefix + name, JobLock.ttl(name, configuration.getLockAtMostFor()))
                    .forJob()
                    .withMinimumHold(configuration.getLockAtLeastFor())
                    .tryAcquire(Duration.ZERO)
                    .map(held -> JobLock.register(name, held));
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new NotReachableException("Interrupted while acquiring the lock " + name, interrupted);
        }
    }
}
