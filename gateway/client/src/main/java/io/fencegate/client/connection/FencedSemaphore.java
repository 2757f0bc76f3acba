package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.lock.LockTable;
import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.semaphore.Deadline;
import io.fencegate.client.semaphore.SemaphoreNames;
import io.fencegate.codecs.text.NameText;
import java.time.Duration;
import java.util.Optional;

/**
 * A semaphore whose permits are numbered slots. Slot 3 of {@code workers} is the ordinary lock {@code workers/3}, so its
 * holder is fenced by its successor, who continues the slot's log.
 *
 * <pre>{@code
 * try (Permit permit = gate.semaphore("workers", 8).acquire()) {
 *     permit.lock().write(progress);
 * }
 * }</pre>
 *
 * <p>Waiters are served in order, and get whichever slot is free first. As for a lock, the threads of one connection share
 * one place in the queue. A caller passes others only while there is a free slot for each of them too. The semaphore uses
 * further names under {@code workers/}, and needs a gateway and the rights {@code acquire} and {@code watch}. Once it is
 * idle, only what its holders have written and a {@linkplain #changePermits changed number} remain. An acquire throws what
 * that of a {@link FencedMutex} throws.
 *
 * <p>Thread-safe. It is not reentrant: each acquire takes another slot.
 */
public final class FencedSemaphore {
    private final LockTable table;
    private final SemaphoreNames names;
    private final SlotSemaphore slots;

    FencedSemaphore(final LockTable table, final Queries queries, final SemaphoreNames names, final Duration ttl) {
        this.table = table;
        this.names = names;
        final SlotSemaphore.Locks locks = (request, wait) ->
                new FencedMutex(table, queries, request).tryAcquire(wait).orElse(null);
        slots = new SlotSemaphore(table, queries, locks, names, ttl);
    }

    /**
     * Waits for a permit, also through an outage.
     *
     * @return the permit, which the caller closes
     * @throws io.fencegate.client.error.PermitsMismatchException if the semaphore has another number of permits
     * @throws InterruptedException if the thread is interrupted; no lease is left behind
     */
    public Permit acquire() throws InterruptedException {
        return acquire(Deadline.never()).orElseThrow();
    }

    /**
     * Waits for a permit for a limited time. A silent server can add a second to that.
     *
     * @param wait the longest wait; zero takes only a slot that no waiter needs
     * @return the permit, or empty if all stayed taken
     * @throws io.fencegate.client.error.PermitsMismatchException if the semaphore has another number of permits
     * @throws io.fencegate.client.error.NotReachableException if the time ran out in an outage or a grant delay
     * @throws InterruptedException if the thread is interrupted; no lease is left behind
     */
    public Optional<Permit> tryAcquire(final Duration wait) throws InterruptedException {
        return acquire(Deadline.after(wait));
    }

    /**
     * Stores this object's number of permits as the semaphore's. After an increase, waiters and objects that have been used
     * go on with the new number. Any other acquire with another number fails. A reduction then waits until each slot that
     * it removes has been released, and fences its holder.
     *
     * @param wait the longest wait for those slots, and for another change
     * @return whether the change is complete; if not, it may have begun, and another call completes it
     * @throws InterruptedException if the thread is interrupted
     */
    public boolean changePermits(final Duration wait) throws InterruptedException {
        try {
            return slots.count().change(Deadline.after(wait));
        } catch (final Error error) {
            table.loseAllIfOutOfMemory(error);
            throw error;
        }
    }

    /** {@return the semaphore's name} */
    public String name() {
        return names.name();
    }

    /** {@return the number of permits that this object was created with} */
    public int permits() {
        return names.permits();
    }

    @Override
    public String toString() {
        return "FencedSemaphore[" + NameText.printable(name()) + " permits=" + permits() + "]";
    }

    private Optional<Permit> acquire(final Deadline deadline) throws InterruptedException {
        try {
            return Optional.ofNullable(acquireAndReport(deadline));
        } catch (final Error error) {
            table.loseAllIfOutOfMemory(error);
            throw error;
        }
    }

    private Permit acquireAndReport(final Deadline deadline) throws InterruptedException {
        Permit permit = null;
        boolean hasFailed = false;
        try {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            permit = slots.acquire(deadline);
            return permit;
        } catch (final RuntimeException | Error failure) {
            hasFailed = true;
            throw failure;
        } finally {
            table.report(name(), permit != null, hasFailed, deadline.startNs());
        }
    }
}
