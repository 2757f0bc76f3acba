package io.fencegate.testsupport;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** Polls a condition on the calling thread, and throws {@link AssertionError} if it is not met within a minute. */
public final class Await {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long SLOW_POLL_MS = 50;

    private Await() {}

    /** A condition, which may do work each time it is polled. A checked exception fails the test. */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws Exception;
    }

    public static void until(final Condition condition) {
        until("a condition", condition);
    }

    public static void until(final String what, final Condition condition) {
        until(condition, () -> what);
    }

    /** Calls {@code details} only on timeout, for the failure message. */
    public static void until(final Condition condition, final Supplier<String> details) {
        poll(condition, details, new BackoffIdleStrategy());
    }

    /** Like {@link #until(Condition, Supplier)}, for a costly condition such as a command or an HTTP request. */
    public static void slowlyUntil(final Condition condition, final Supplier<String> details) {
        poll(condition, details, new SleepingMillisIdleStrategy(SLOW_POLL_MS));
    }

    /** Returns the first value of {@code source} that is not null. */
    public static <T> T value(final Supplier<T> source, final Supplier<String> details) {
        final AtomicReference<T> value = new AtomicReference<>();
        until(
                () -> {
                    value.set(source.get());
                    return value.get() != null;
                },
                details);
        return value.get();
    }

    private static void poll(final Condition condition, final Supplier<String> details, final IdleStrategy idle) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!holds(condition)) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("timed out: " + details.get());
            }
            idle.idle();
        }
    }

    private static boolean holds(final Condition condition) {
        try {
            return condition.holds();
        } catch (final RuntimeException unchecked) {
            throw unchecked;
        } catch (final Exception checked) {
            throw new AssertionError(checked);
        }
    }
}
