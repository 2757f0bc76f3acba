package io.fencegate.app.proxy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.LangUtil;

/**
 * The group of a proxy's threads. An uncaught exception in one of them goes to the proxy's own handler, and not to the
 * process's, which halts.
 *
 * <p>Thread-safe.
 */
final class ProxyThreads extends ThreadGroup {
    private final Consumer<Throwable> onFailure;

    ProxyThreads(final Consumer<Throwable> onFailure) {
        super("proxy");
        this.onFailure = onFailure;
    }

    /** Runs a launch on a thread of this group, so that the threads that it starts belong to the group too. */
    <T> T launch(final Supplier<T> launch) {
        try {
            return CompletableFuture.supplyAsync(launch, task -> new Thread(this, task, "proxy-launch").start())
                    .join();
        } catch (final CompletionException failed) {
            LangUtil.rethrowUnchecked(failed.getCause());
            throw failed;
        }
    }

    @Override
    public void uncaughtException(final Thread thread, final Throwable failure) {
        onFailure.accept(failure);
    }
}
