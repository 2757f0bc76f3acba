package io.fencegate.client.unload;

import io.fencegate.client.link.DaemonThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A timer whose thread ends when it is idle. The one behind {@code CompletableFuture.orTimeout} never does, and keeps
 * the class loader of its first caller. Thread-safe.
 */
public final class Delays {
    private static final ScheduledThreadPoolExecutor TIMER =
            new ScheduledThreadPoolExecutor(1, task -> DaemonThreads.create("fencegate-timer", task));

    static {
        TIMER.setRemoveOnCancelPolicy(true);
        TIMER.setKeepAliveTime(1, TimeUnit.SECONDS);
        TIMER.allowCoreThreadTimeOut(true);
    }

    private Delays() {}

    /** Runs a brief action after a delay. */
    public static Future<?> schedule(final long delayNs, final Runnable action) {
        return TIMER.schedule(action, delayNs, TimeUnit.NANOSECONDS);
    }

    /** Runs a brief action unless a future completes in time. */
    public static void onTimeout(final CompletableFuture<?> future, final long timeoutNs, final Runnable action) {
        final Future<?> timer = schedule(timeoutNs, action);
        future.whenComplete((result, failure) -> timer.cancel(false));
    }
}
