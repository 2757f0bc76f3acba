package io.fencegate.client.connection.engine;

import io.fencegate.client.external.LockService;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;

/** The locks of one connection. A name has an entry only while it is held, awaited or being released. Thread-safe. */
public final class LockTable {
    /** How long a timed acquire waits past its deadline to learn whether the lock is free. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    /** Below the polling client's 256 pending acquires, so that long waits cannot block free locks. */
    private static final int QUEUED_MAX = 192;

    private final Map<String, LockSlot> slots = new HashMap<>();
    private final Semaphore queuePermits = new Semaphore(QUEUED_MAX);
    private final ClientLoop loop;
    private final LockService service;

    public LockTable(final ClientLoop loop) {
        this(loop, null);
    }

    /**
     * Creates a table whose locks may come from a lock service.
     *
     * @param loop of the connection
     * @param service that grants the locks, or null for the sequencer
     */
    public LockTable(final ClientLoop loop, final LockService service) {
        this.loop = loop;
        this.service = service;
    }

    public Tenure acquireUninterruptibly(final LockRequest request) {
        return outcomeOf(enqueue(request, true));
    }

    /** Returns null if the lock is taken. */
    public Tenure tryAcquire(final LockRequest request) {
        return outcomeOf(enqueue(request, false));
    }

    /** Returns null if the time runs out. */
    public Tenure acquire(final LockRequest request, final long waitNs) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        final Waiter waiter = enqueue(request, waitNs > 0);
        try {
            if (!await(waiter, waitNs)) {
                updateIfWaiting(waiter, LockSlot::stopWaiting);
                if (!await(waiter, GRACE_NS)) {
                    updateIfWaiting(waiter, LockSlot::giveUp);
                }
            }
        } catch (final InterruptedException interrupted) {
            updateIfWaiting(waiter, LockSlot::withdraw);
            final Tenure granted = waiter.result.exceptionally(failure -> null).join();
            if (granted != null) {
                granted.release();
            }
            throw interrupted;
        }
        return outcomeOf(waiter);
    }

    private Tenure outcomeOf(final Waiter waiter) {
        final Tenure tenure = ClientLoop.join(waiter.result);
        if (tenure == null && waiter.outage != null) {
            loop.log().warn(ClientLog.Topic.GIVE_UP, waiter.outage.getMessage());
            if (waiter.request.throwsOnOutage()) {
                throw waiter.outage;
            }
        }
        return tenure;
    }

    /** Returns the calling thread's tenure, even if it is lost, or null. */
    public Tenure ofCurrentThread(final String name) {
        return loop.locked(() -> {
            final LockSlot slot = slots.get(name);
            return slot == null ? null : slot.ownedBy(Thread.currentThread());
        });
    }

    /** Returns the number of names that use memory. */
    public int size() {
        return loop.locked(slots::size);
    }

    private Waiter enqueue(final LockRequest request, final boolean mayWait) {
        final Waiter waiter = new Waiter(request, mayWait);
        loop.update(() -> {
            loop.checkOpen();
            slots.computeIfAbsent(request.name(), this::newSlot).add(waiter);
        });
        return waiter;
    }

    private LockSlot newSlot(final String name) {
        final LockSlot slot = new LockSlot(loop, name, waiter -> newCycle(name, waiter), () -> slots.remove(name));
        loop.add(slot);
        return slot;
    }

    private LockCycle newCycle(final String name, final Waiter waiter) {
        return service == null
                ? new LeaseCycle(loop, name, waiter, queuePermits)
                : new ExternalCycle(loop, service, name, waiter);
    }

    private void updateIfWaiting(final Waiter waiter, final BiConsumer<LockSlot, Waiter> change) {
        loop.update(() -> {
            if (!waiter.result.isDone()) {
                change.accept(slots.get(waiter.request.name()), waiter);
            }
        });
    }

    private static boolean await(final Waiter waiter, final long waitNs) throws InterruptedException {
        try {
            waiter.result.get(waitNs, TimeUnit.NANOSECONDS);
            return true;
        } catch (final ExecutionException | TimeoutException noTenure) {
            return waiter.result.isDone();
        }
    }
}
