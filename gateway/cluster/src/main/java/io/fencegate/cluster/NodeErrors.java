package io.fencegate.cluster;

import io.aeron.exceptions.AeronException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Errors of a node's parts that it survives: each is counted, and the first of its kind is told, since one that comes back
 * every second would hide everything else. Aeron's warnings are part of its life, and neither.
 *
 * <p>Any thread.
 */
final class NodeErrors implements ErrorHandler {
    /** More kinds than a node that can be mended has. */
    private static final int KINDS_MAX = 100;

    private static final Pattern NUMBER = Pattern.compile("-?\\d+");

    private final Set<String> told = ConcurrentHashMap.newKeySet();
    private final AtomicLong count = new AtomicLong();
    private final Function<Throwable, String> describer;
    private final Consumer<String> listener;

    /** Tells the listener one line for people, on the thread that met the error. */
    NodeErrors(final Function<Throwable, String> describer, final Consumer<String> listener) {
        this.describer = describer;
        this.listener = listener;
    }

    @Override
    public void onError(final Throwable error) {
        final boolean isWarning =
                error instanceof AeronException && ((AeronException) error).category() == AeronException.Category.WARN;
        if (isWarning || error instanceof AgentTerminationException) {
            return;
        }
        count.incrementAndGet();
        final String fact = describer.apply(error);
        if (told.size() < KINDS_MAX && told.add(NUMBER.matcher(fact).replaceAll("#"))) {
            listener.accept("continues after an error: " + fact);
        }
    }

    /** Since the start. */
    long count() {
        return count.get();
    }
}
