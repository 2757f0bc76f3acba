package io.fencegate.client.connection.engine;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * The result of an asynchronous acquire, or a stage that depends on it. If the application completes or cancels any of
 * them before the lock is delivered, the acquire is withdrawn: a stage that is already complete skips its function, which
 * then could never close the lock. Thread-safe.
 */
final class AcquireFuture<T> extends CompletableFuture<T> {
    private final AtomicBoolean isDecided;
    private final AcquireFuture<?> source;
    private final Runnable withdraw;

    AcquireFuture(final Runnable withdraw) {
        this.isDecided = new AtomicBoolean();
        this.source = this;
        this.withdraw = withdraw;
    }

    private AcquireFuture(final AcquireFuture<?> source) {
        this.isDecided = source.isDecided;
        this.source = source;
        this.withdraw = source.withdraw;
    }

    /** Returns false if the application no longer wants the value. */
    boolean deliver(final T value) {
        return !isDecided.getAndSet(true) && super.complete(value);
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new AcquireFuture<>(source);
    }

    @Override
    public boolean complete(final T value) {
        return preempt(() -> super.complete(value));
    }

    @Override
    public boolean completeExceptionally(final Throwable failure) {
        return preempt(() -> super.completeExceptionally(failure));
    }

    @Override
    public boolean cancel(final boolean mayInterruptIfRunning) {
        return preempt(() -> super.cancel(mayInterruptIfRunning));
    }

    /** Withdraws before completing, since a continuation may wait for the same lock. */
    private boolean preempt(final BooleanSupplier completion) {
        if (isDone() || isDecided.getAndSet(true)) {
            return completion.getAsBoolean();
        }
        withdraw.run();
        try {
            return completion.getAsBoolean();
        } finally {
            source.cancel(false);
        }
    }
}
