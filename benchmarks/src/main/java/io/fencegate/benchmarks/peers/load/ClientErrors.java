package io.fencegate.benchmarks.peers.load;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Counts the errors of a fleet's clients. Those that differ only in numbers are of one kind. Thread-safe. */
public final class ClientErrors {
    private static final int KINDS_MAX = 6;

    private final Map<String, String> examples = new LinkedHashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();

    /** Counts an error, and logs the first of each kind. */
    public synchronized void add(final Throwable error) {
        final String text =
                (error + (error.getCause() == null ? "" : " cause=" + error.getCause())).replaceAll("\\s+", " ");
        final String kind = text.replaceAll("\\p{XDigit}*\\d\\p{XDigit}*", "");
        if (examples.size() < KINDS_MAX && examples.putIfAbsent(kind, text) == null) {
            System.getLogger("fleet").log(System.Logger.Level.ERROR, "a client failed", error);
        }
        counts.merge(kind, 1, Integer::sum);
    }

    /** Returns the first kinds since the last call, each after a tab. */
    synchronized String drain() {
        final StringBuilder text = new StringBuilder();
        examples.forEach((kind, example) ->
                text.append('\t').append(counts.get(kind)).append(" x ").append(example));
        examples.clear();
        counts.clear();
        return text.toString();
    }
}
