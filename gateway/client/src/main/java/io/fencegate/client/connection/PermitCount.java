package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.lock.LockRequest;
import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.error.PermitsMismatchException;
import io.fencegate.client.semaphore.ClaimsQuery;
import io.fencegate.client.semaphore.Deadline;
import io.fencegate.client.semaphore.FreeSlotsQuery;
import io.fencegate.client.semaphore.SemaphoreNames;
import io.fencegate.client.semaphore.StoredPermits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks and changes a semaphore's number of permits. Thread-safe.
 *
 * <p>Only a change stores the number, so that an idle semaphore leaves nothing behind. Until then each holder has a second
 * lock, its claim, whose name contains its number. It lists the claims after it has its own, so of two callers that
 * disagree, at least one sees the other.
 *
 * <p>A reduction first stores the new number, and then takes each surplus slot once. A caller checks the number after it has
 * its slot. So it either sees the new number, or the reduction waits for it.
 */
final class PermitCount {
    private final SlotSemaphore.Locks locks;
    private final Queries queries;
    private final SemaphoreNames names;
    private final Duration ttl;

    /** With the number that the last check has found. */
    private volatile SemaphoreNames current;

    private volatile boolean isChecked;

    /** {@code ttl} is that of the locks that it takes. */
    PermitCount(
            final SlotSemaphore.Locks locks, final Queries queries, final SemaphoreNames names, final Duration ttl) {
        this.locks = locks;
        this.queries = queries;
        this.names = names;
        this.ttl = ttl;
        current = names;
    }

    /** Returns the slots that callers may try, which are more than they asked for after an increase. */
    SemaphoreNames current() {
        return current;
    }

    boolean isChecked() {
        return isChecked;
    }

    /** Throws {@link PermitsMismatchException} if a lower number is stored, or a holder has claimed another. */
    void check(final Deadline deadline) {
        if (follow(deadline).isEmpty()) {
            checkClaims(deadline);
        }
        isChecked = true;
    }

    /** Checks the number for a caller that has a slot. Returns null if a reduction has removed that slot. */
    Permit admit(final Permit slot, final Deadline deadline) throws InterruptedException {
        final Optional<StoredPermits> stored = follow(deadline);
        if (slot.slot() >= stored.map(StoredPermits::permits).orElse(names.permits())) {
            return null;
        }
        if (stored.isPresent()) {
            return slot;
        }
        HeldLock claim = null;
        // The slot's previous holder may still have its claim.
        for (int index = slot.slot(); claim == null; index += names.permits()) {
            claim = locks.tryAcquire(LockRequest.auxiliary(names.claim(index), ttl), Duration.ZERO);
        }
        slot.lock().tenure().onEnded(claim::release);
        checkClaims(deadline);
        return new Permit(slot.slot(), List.of(claim, slot.lock()));
    }

    private Optional<StoredPermits> follow(final Deadline deadline) {
        final Optional<StoredPermits> stored = read(deadline);
        final int permits = stored.map(StoredPermits::permits).orElse(names.permits());
        if (permits < names.permits()) {
            throw mismatch(permits);
        }
        current = new SemaphoreNames(names.name(), permits);
        return stored;
    }

    private void checkClaims(final Deadline deadline) {
        for (final int claimed : queries.call(new ClaimsQuery(names.name()), deadline)) {
            if (claimed != names.permits()) {
                throw mismatch(claimed);
            }
        }
    }

    private PermitsMismatchException mismatch(final int permits) {
        isChecked = false;
        return new PermitsMismatchException(names.name(), permits, names.permits());
    }

    private Optional<StoredPermits> read(final Deadline deadline) {
        return queries.read(names.settings(), deadline)
                .map(last -> StoredPermits.parse(names.settings(), last.payload()));
    }

    /** Makes the caller's number the stored one. Returns false if the time ran out; a repeat then continues. */
    boolean change(final Deadline deadline) throws InterruptedException {
        final HeldLock lock = locks.tryAcquire(LockRequest.auxiliary(names.settings(), ttl), deadline.remaining());
        if (lock == null) {
            return false;
        }
        try {
            final int permits = names.permits();
            final int known = read(Deadline.never()).map(StoredPermits::slots).orElse(0);
            final int before = Math.max(permits, Math.max(known, slotsInUse()));
            store(lock, new StoredPermits(permits, before));
            // A caller that found no record may have taken a higher slot since.
            final int slots = Math.max(before, slotsInUse());
            for (int slot = permits; slot < slots; slot++) {
                final HeldLock surplus =
                        locks.tryAcquire(LockRequest.auxiliary(names.slot(slot), ttl), deadline.remaining());
                if (surplus == null) {
                    return false;
                }
                surplus.release();
            }
            if (before > permits) {
                store(lock, new StoredPermits(permits, permits));
            }
            return true;
        } finally {
            lock.release();
        }
    }

    /** Returns the number after that of the highest slot that is held. */
    private int slotsInUse() {
        int slots = SemaphoreNames.PERMITS_MAX;
        final List<Integer> free = queries.call(new FreeSlotsQuery(new SemaphoreNames(names.name(), slots)))
                .slots();
        for (int i = free.size() - 1; i >= 0 && free.get(i) == slots - 1; i--) {
            slots--;
        }
        return slots;
    }

    /** The trim marks the resource as kept, so that retention does not remove the record. */
    private static void store(final HeldLock lock, final StoredPermits permits) {
        lock.trim(0);
        lock.write(permits.toBytes());
    }
}
