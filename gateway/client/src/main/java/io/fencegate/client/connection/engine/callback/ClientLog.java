package io.fencegate.client.connection.engine.callback;

import io.fencegate.client.connection.engine.jvm.RelayLoops;
import io.fencegate.client.link.ClientLogger;
import io.fencegate.codecs.text.NameText;
import java.lang.System.Logger.Level;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * One connection's messages to the logger {@code io.fencegate.client}. Thread-safe.
 *
 * <p>Each topic has its own rate limit, so that a thousand lost locks neither flood the log nor hide their cause.
 */
public final class ClientLog {
    private static final int MESSAGES_MAX = 10;
    private static final int REPORTED_NAMES_MAX = 100;
    private static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(1);

    /** In an outage, thousands of connections would each start a thread that waits for the same log handler. */
    private static final Executor SHARED_THREAD = Callbacks.newSerialExecutor();

    /** The kinds of message that share a rate limit. */
    public enum Topic {
        CONNECTION,
        LOST_LOCK,
        GIVE_UP,
        MISUSE,
        OBSERVER,
        NAME
    }

    private final Map<Topic, Window> windows = new EnumMap<>(Topic.class);
    private final Set<String> reportedNames = new HashSet<>();
    private final Callbacks callbacks;
    private boolean isMuted;

    public ClientLog(final Callbacks callbacks) {
        this.callbacks = callbacks;
    }

    /** Drops all further messages. */
    public synchronized void mute() {
        isMuted = true;
    }

    public synchronized boolean isMuted() {
        return isMuted;
    }

    /** Logs on this thread, which must not hold the loop's mutex: a log handler is user code. */
    public void warn(final Topic topic, final String message) {
        final String admitted = admit(topic, message);
        if (admitted != null) {
            ClientLogger.warn(admitted);
        }
    }

    /** Warns once about a name that is not in NFC, as {@link #warn} does. */
    public void checkNormalized(final String name) {
        final Optional<String> warning = NameText.normalizationWarning(name);
        if (warning.isPresent() && isFirstReport(name)) {
            warn(Topic.NAME, warning.get());
        }
    }

    private synchronized boolean isFirstReport(final String name) {
        return reportedNames.size() < REPORTED_NAMES_MAX && reportedNames.add(name);
    }

    /** Logs in the background, in call order. */
    public void post(final Level level, final Topic topic, final String message) {
        final String admitted = admit(topic, message);
        if (admitted == null) {
            return;
        }
        final Runnable logging = () -> ClientLogger.log(level, admitted, null);
        if (RelayLoops.isCrowded()) {
            Callbacks.runGuarded(() -> SHARED_THREAD.execute(logging));
        } else {
            callbacks.executeInOrder(logging);
        }
    }

    private synchronized String admit(final Topic topic, final String message) {
        if (isMuted) {
            return null;
        }
        return windows.computeIfAbsent(topic, unused -> new Window()).admit(NameText.printable(message));
    }

    /** Counts one topic's messages. */
    private static final class Window {
        private long startNs = System.nanoTime();
        private long count;

        /** Returns the text to log, or null if it is over the limit. */
        String admit(final String message) {
            if (System.nanoTime() - startNs > WINDOW_NS) {
                final long omitted = count - MESSAGES_MAX;
                startNs = System.nanoTime();
                count = 1;
                return omitted > 0 ? message + " (" + omitted + " similar messages were omitted.)" : message;
            }
            count++;
            if (count == MESSAGES_MAX) {
                return message + " (Similar messages are omitted for up to a minute.)";
            }
            return count < MESSAGES_MAX ? message : null;
        }
    }
}
