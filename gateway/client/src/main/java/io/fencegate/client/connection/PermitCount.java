package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.PermitsMismatchException;
import io.fencegate.client.semaphore.Deadline;
import io.fencegate.client.semaphore.SemaphoreNames;
import io.fencegate.client.semaphore.StoredPermits;
import java.time.Duration;
import java.util.Optional;

/**
 * Stores, checks and changes a semaphore's number of permits. Thread-safe.
 *
 * <p>A reduction first stores the new number, and then takes each surplus slot once. A caller checks the number after it has
 * its slot. So it either sees the new number, or the reduction waits for it.
 */
final class PermitCount {
    /** First callers read again this often, so that they need not take turns at the lock. */
    private static final Duration FIRST_WAIT = Duration.ofMillis(100);

    private final SlotSemaphore.Locks locks;
    private final Queries queries;
    private final SemaphoreNames names;
    private final Duration ttl;

    /** {@code ttl} is that of the locks that it takes. */
    PermitCount(
            final SlotSemaphore.Locks locks, final Queries queries, final SemaphoreNames names, final Duration ttl) {
        this.locks = locks;
        this.queries = queries;

        this.names = names;
        this.ttl = ttl;
    }

    /** Returns what is stored, which is nothing before the semaphore's first use. */
    private Optional<StoredPermits> read() {
        return read(Deadline.never());
    }

    private Optional<StoredPermits> read(final Deadline deadline) {
        return queries.read(names.settings(), deadline)
                .map(last -> StoredPermits.parse(names.settings(), last.payload()));
    }

    /** Stores the caller's number if there is none, and throws {@link PermitsMismatchException} if there is another. */
    void check(final Deadline deadline) throws InterruptedException {
        final Deadline creation = Deadline.after(queries.timeout());
        Optional<StoredPermits> stored = read(deadline);
        while (stored.isEmpty()) {
            if (creation.hasPassed()) {
                throw new NotReachableException(
                        "The first caller of the semaphore has not stored its number of permits in time: resource="
                                + names.settings() + ". Check who holds that lock.",
                        null);
            }
            tryCreate();
            stored = read(deadline);
        }
        if (stored.get().permits() != names.permits()) {
            throw new PermitsMismatchException(names.name(), stored.get().permits(), names.permits());
        }
    }

    private void tryCreate() throws InterruptedException {
        final HeldLock lock = locks.tryAcquire(names.settings(), SlotSemaphore.auxiliaryTtl(ttl), FIRST_WAIT);
        if (lock == null) {
            return;
        }
        try {
            if (read().isEmpty()) {
                store(lock, new StoredPermits(names.permits(), names.permits()));
            }
        } catch (final LockLostException | InDoubtException overtaken) {
            // The next read shows what is stored.
        } finally {
            lock.release();
        }
    }

    /** Makes the caller's number the stored one. Returns false if the time ran out; a repeat then continues. */
    boolean change(final Deadline deadline) throws InterruptedException {
        final HeldLock lock = locks.tryAcquire(names.settings(), ttl, deadline.remaining());
        if (lock == null) {
            return false;
        }
        try {
            final int permits = names.permits();
            final int slots = Math.max(permits, read().map(StoredPermits::slots).orElse(0));
            store(lock, new StoredPermits(permits, slots));
            for (int slot = permits; slot < slots; slot++) {
                final HeldLock surplus = locks.tryAcquire(names.slot(slot), ttl, deadline.remaining());
                if (surplus == null) {
                    return false;
                }
                surplus.release();
            }
            if (slots > permits) {
                store(lock, new StoredPermits(permits, permits));
            }
            return true;
        } finally {
            lock.release();
        }
    }

    /** The trim marks the resource as kept, so that retention does not remove the record. */
    private static void store(final HeldLock lock, final StoredPermits permits) {
        lock.trim(0);
        lock.write(permits.toBytes());
    }
}
