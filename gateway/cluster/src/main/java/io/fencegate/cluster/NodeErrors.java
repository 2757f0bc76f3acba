package io.fencegate.cluster;

import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.ConductorServiceTimeoutException;
import io.fencegate.cluster.aeron.ClusterErrors;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Counts the non-fatal errors of a node's components. Only the first of each kind is reported, because one that recurs
 * every second would hide the others. Aeron's warnings are routine, and are neither counted nor reported.
 *
 * <p>Thread-safe.
 */
final class NodeErrors implements ErrorHandler {
    /** Bounds the memory for distinct errors. Further kinds are only counted. */
    private static final int KINDS_MAX = 100;

    private static final String CONTINUES = "continues after an error: ";
    private static final String PAUSED = "was paused or starved for too long, and needs a restart: ";

    private static final Pattern NUMBER = Pattern.compile("-?\\d+");

    private final Set<String> reported = ConcurrentHashMap.newKeySet();
    private final AtomicLong count = new AtomicLong();
    private final Consumer<String> listener;
    private final Consumer<IOException> onFailedSync;

    /** For components that sync no files. */
    NodeErrors(final Consumer<String> listener) {
        this(listener, failure -> listener.accept(failure.toString()));
    }

    /**
     * The listener receives one-line messages, on the thread where the error occurred. Aeron would carry on after a failed
     * sync, although the kernel may have dropped the data, so that goes to {@code onFailedSync}.
     */
    NodeErrors(final Consumer<String> listener, final Consumer<IOException> onFailedSync) {
        this.onFailedSync = onFailedSync;
        this.listener = listener;
    }

    @Override
    public void onError(final Throwable error) {
        final IOException failedSync = ClusterErrors.failedSyncOf(error);
        if (failedSync != null) {
            onFailedSync.accept(failedSync);
            return;
        }
        final boolean isWarning =
                error instanceof AeronException aeron && aeron.category() == AeronException.Category.WARN;
        if (isWarning || error instanceof AgentTerminationException) {
            return;
        }
        count.incrementAndGet();
        final String message = error.toString();
        if (reported.size() < KINDS_MAX && reported.add(NUMBER.matcher(message).replaceAll("#"))) {
            listener.accept((error instanceof ConductorServiceTimeoutException ? PAUSED : CONTINUES) + message);
        }
    }

    /** Returns the number of errors since the node started. */
    long count() {
        return count.get();
    }
}
