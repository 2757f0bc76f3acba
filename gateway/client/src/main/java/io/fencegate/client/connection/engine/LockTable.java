package io.fencegate.client.connection.engine;

import io.fencegate.client.external.LockService;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** The locks of one connection. A name has an entry only while it is held, awaited or being released. Thread-safe. */
public final class LockTable {
    /** How long a timed acquire waits past its deadline to learn whether the lock is free. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    /** Below the polling client's 256 pending acquires, so that long waits cannot block free locks. */
    private static final int QUEUED_MAX = 192;

    /** As many as a connection can hold, and so lose, at once. */
    private static final int DISPLACED_MAX = 1_024;

    /** Lost tenures that no longer exclude anybody, but that their threads may still unlock. Newest first. */
    private final Deque<Tenure> displaced = new ArrayDeque<>();

    private final Timers timers;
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
        this.timers = new Timers(loop);
        loop.add(timers);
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
        } catch (final InterruptedException | OutOfMemoryError failure) {
            abandon(waiter);
            throw failure;
        }
        return outcomeOf(waiter);
    }

    /** Withdraws without allocating, or releases what was granted meanwhile. */
    private void abandon(final Waiter waiter) {
        if (waiter.result.complete(null)) {
            loop.wake();
        } else if (!waiter.result.isCompletedExceptionally() && waiter.result.join() != null) {
            waiter.result.join().release();
        }
    }

    /**
     * Like {@link #acquire}, but returns at once. {@code value} makes the future's value from the tenure or null, and
     * {@code discard} releases a value that the application will never see.
     */
    public <T> CompletableFuture<T> acquireAsync(
            final LockRequest request,
            final long waitNs,
            final Function<Tenure, T> value,
            final Consumer<Object> discard) {
        final Waiter waiter = new Waiter(request, waitNs > 0, null);
        final AcquireFuture<T> future = new AcquireFuture<>(() -> updateIfWaiting(waiter, LockSlot::withdraw), discard);
        final Runnable delivery = () -> deliver(waiter, future, value);
        try {
            loop.update(() -> {
                enqueue(waiter);
                final Runnable cancelTimers = limitWait(waiter, waitNs);
                waiter.result.whenComplete((tenure, failure) -> {
                    cancelTimers.run();
                    // Work under a lock gets its own thread. Thousands of failures at once must not.
                    if (tenure == null || !loop.callbacks().tryExecute(delivery)) {
                        loop.callbacks().executeInOrder(delivery);
                    }
                });
            });
        } catch (final IllegalStateException closed) {
            // The waiter is in no slot, so the future must find nothing to withdraw.
            waiter.result.completeExceptionally(closed);
            future.completeExceptionally(closed);
        }
        return future;
    }

    /** Ends a wait as {@link #acquire} does, and returns what cancels that. */
    private Runnable limitWait(final Waiter waiter, final long waitNs) {
        final Timers.Timer stop = timers.schedule(waitNs, () -> updateIfWaiting(waiter, LockSlot::stopWaiting));
        final Timers.Timer giveUp =
                timers.scheduleAfter(stop, GRACE_NS, () -> updateIfWaiting(waiter, LockSlot::giveUp));
        return () -> {
            timers.cancel(stop);
            timers.cancel(giveUp);
        };
    }

    private <T> void deliver(final Waiter waiter, final AcquireFuture<T> future, final Function<Tenure, T> value) {
        try {
            final Tenure tenure = outcomeOf(waiter);
            if (!future.deliver(value.apply(tenure)) && tenure != null) {
                loop.update(() -> tenure.drop(tenure.latestHold()));
            }
        } catch (final OutOfMemoryError full) {
            future.completeExceptionally(full);
            abandon(waiter);
        } catch (final RuntimeException failure) {
            future.completeExceptionally(failure);
        }
    }

    private Tenure outcomeOf(final Waiter waiter) {
        final Tenure tenure;
        try {
            tenure = Futures.join(waiter.result);
        } catch (final OutOfMemoryError full) {
            abandon(waiter);
            throw full;
        }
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

    /** Returns the calling thread's lost tenure that no longer excludes anybody and is not unlocked yet, or null. */
    public Tenure displacedOfCurrentThread(final String name) {
        return loop.locked(() -> displaced.stream()
                .filter(tenure -> tenure.owner() == Thread.currentThread()
                        && tenure.holdCount() > 0
                        && tenure.grant().resource().equals(name))
                .findFirst()
                .orElse(null));
    }

    /** Returns the number of names that use memory. */
    public int size() {
        return loop.locked(slots::size);
    }

    private Waiter enqueue(final LockRequest request, final boolean mayWait) {
        final Waiter waiter = new Waiter(request, mayWait, Thread.currentThread());
        try {
            loop.update(() -> enqueue(waiter));
        } catch (final OutOfMemoryError full) {
            abandon(waiter);
            throw full;
        }
        return waiter;
    }

    private void enqueue(final Waiter waiter) {
        loop.checkOpen();
        slots.computeIfAbsent(waiter.request.name(), this::newSlot).add(waiter);
    }

    private LockSlot newSlot(final String name) {
        final LockSlot slot = new LockSlot(loop, name, this);
        loop.add(slot);
        return slot;
    }

    void remove(final String name, final LockSlot slot) {
        slots.remove(name, slot);
    }

    void onDisplaced(final Tenure tenure) {
        if (tenure.owner() != null) {
            displaced.removeIf(old -> old.holdCount() == 0 || !old.owner().isAlive());
            if (displaced.size() == DISPLACED_MAX) {
                displaced.removeLast();
            }
            displaced.addFirst(tenure);
        }
    }

    LockCycle newCycle(final Waiter waiter) {
        final String name = waiter.request.name();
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
