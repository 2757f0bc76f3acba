package io.fencegate.assembly.secret;

import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.core.grant.SealKey;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Wraps a running gateway's key source, and logs each change and each failure once. The first read is not logged.
 *
 * <p>Used by one thread at a time: the launching thread, then the one that reloads keys.
 */
public final class LoggingKeySource implements SealKey.Source {
    private final SealKey.Source file;
    private final AssemblyListener listener;
    private List<String> keysLast;
    private String failureLast = "";

    /** Wraps {@code file}, and reports to {@code listener}. */
    public LoggingKeySource(final SealKey.Source file, final AssemblyListener listener) {
        this.file = file;
        this.listener = listener;
    }

    @Override
    public List<SealKey> read() {
        try {
            final List<SealKey> keys = file.read();
            onRead(keys.stream()
                    .map(key -> String.format("%016x", key.fingerprint()))
                    .toList());
            return keys;
        } catch (final RuntimeException failure) {
            if (keysLast != null && !failureLast.equals(failure.getMessage())) {
                failureLast = String.valueOf(failure.getMessage());
                listener.onBackgroundEvent(Event.notice(
                        "the gateway cannot reload its seal keys and keeps the current ones: " + failureLast));
            }
            throw failure;
        }
    }

    private void onRead(final List<String> keys) {
        if (keysLast != null && !keysLast.equals(keys)) {
            listener.onBackgroundEvent(Event.notice(
                    "the gateway reloaded its seal keys: added={} retired={} fingerprints={}",
                    without(keys, keysLast),
                    without(keysLast, keys),
                    String.join(",", keys)));
        }
        keysLast = keys;
        failureLast = "";
    }

    private static String without(final List<String> keys, final List<String> others) {
        return keys.stream().filter(key -> !others.contains(key)).collect(Collectors.joining(","));
    }
}
