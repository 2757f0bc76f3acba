package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.lock.LockRequest;
import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.PermitsMismatchException;
import io.fencegate.client.semaphore.ClaimsQuery;
import io.fencegate.client.semaphore.Deadline;
import io.fencegate.client.semaphore.FreeSlotsQuery;
import io.fencegate.client.semaphore.SemaphoreNames;
import io.fencegate.client.semaphore.StoredPermits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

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
    /** How long a caller that agrees with some holders waits for a caller with another number to give up its claim. */
    private static final Duration DISPUTE = Duration.ofSeconds(1);

    private static final int OUTAGES_MAX = 4;

    private final SlotSemaphore.Locks locks;
    private final Queries queries;
    private final SemaphoreNames names;
    private final Duration ttl;

    /** With the number that the last check has found. */
    private volatile SemaphoreNames current;

    private volatile boolean isChecked;
    private volatile boolean isStored;

    /** The claim of one call, until a slot gets it. Closing it releases a claim that is left. Not thread-safe. */
    final class Claim implements AutoCloseable {
        private HeldLock lock;

        /** Takes it during a wait, because later that would keep a slot idle. */
        void takeEarly(final Deadline deadline) throws InterruptedException {
            if (!isStored) {
                agree(ThreadLocalRandom.current().nextInt(SemaphoreNames.PERMITS_MAX), deadline);
            }
        }

        /** Takes it, and keeps it unless another number is claimed too. */
        private boolean agree(final int index, final Deadline deadline) throws InterruptedException {
            boolean isAgreed = lock != null;
            try {
                if (!isAgreed) {
                    lock = claim(index, deadline);
                    isAgreed = otherOf(claims(deadline)).isEmpty();
                }
                return isAgreed;
            } finally {
                if (!isAgreed) {
                    close();
                }
            }
        }

        @Override
        public void close() {
            if (lock != null) {
                lock.closeInBackground();
                lock = null;
            }
        }
    }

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

    /** Throws {@link PermitsMismatchException} if the semaphore has another number, unless that was raised since a check. */
    void check(final Deadline deadline) throws InterruptedException {
        final Deadline dispute = Deadline.after(DISPUTE);
        while (follow(deadline).isEmpty()) {
            final List<Integer> claimed = claims(deadline);
            final Optional<Integer> other = otherOf(claimed);
            if (other.isEmpty()) {
                break;
            }
            if (!claimed.contains(names.permits()) || dispute.hasPassed()) {
                throw mismatch(other.get());
            }
            Thread.sleep(DISPUTE.dividedBy(10));
        }
        isChecked = true;
    }

    /** Returns null if a reduction has removed the caller's slot, or another number is claimed. It must then check again. */
    Permit admit(final Permit slot, final Claim claim, final Deadline deadline) throws InterruptedException {
        final Optional<StoredPermits> stored = follow(deadline);
        if (slot.slot() >= stored.map(StoredPermits::permits).orElse(names.permits())) {
            return null;
        }
        if (stored.isPresent()) {
            return slot;
        }
        if (!claim.agree(slot.slot(), deadline)) {
            return null;
        }
        final Permit permit = new Permit(slot.slot(), List.of(claim.lock, slot.lock()));
        slot.lock().tenure().onEnded(claim.lock::release);
        claim.lock = null;
        return permit;
    }

    /** The slot's previous holder may still have its claim, and a claim's partition may be down. */
    private HeldLock claim(final int slot, final Deadline deadline) throws InterruptedException {
        for (int attempt = 0, outages = 0; ; attempt++) {
            try {
                final HeldLock claim =
                        locks.tryAcquire(LockRequest.auxiliary(names.claim(slot, attempt), ttl), Duration.ZERO);
                if (claim != null) {
                    return claim;
                }
            } catch (final NotReachableException outage) {
                if (++outages == OUTAGES_MAX || deadline.waitNs() > 0 && deadline.hasPassed()) {
                    throw outage;
                }
            }
        }
    }

    private Optional<StoredPermits> follow(final Deadline deadline) {
        final Optional<StoredPermits> stored = read(deadline);
        final int permits = stored.map(StoredPermits::permits).orElse(names.permits());
        if (permits < names.permits() || permits > names.permits() && !isChecked) {
            throw mismatch(permits);
        }
        current = new SemaphoreNames(names.name(), permits);
        isStored = stored.isPresent();
        return stored;
    }

    private List<Integer> claims(final Deadline deadline) {
        return queries.call(new ClaimsQuery(names.name()), deadline);
    }

    private Optional<Integer> otherOf(final List<Integer> claimed) {
        return claimed.stream().filter(permits -> permits != names.permits()).findFirst();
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
            final int known = read(Deadline.never()).map(StoredPermits::slots).orElseGet(this::slotsUsed);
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

    /** Without a stored number, the claims and the slots' logs show which slots an expired holder may still write to. */
    private int slotsUsed() {
        final SemaphoreNames all = new SemaphoreNames(names.name(), SemaphoreNames.PERMITS_MAX);
        final Stream<Integer> written = queries.list(names.prefix()).stream().map(log -> all.slotOf(log.name()) + 1);
        return Stream.concat(claims(Deadline.never()).stream(), written).reduce(0, Math::max);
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
