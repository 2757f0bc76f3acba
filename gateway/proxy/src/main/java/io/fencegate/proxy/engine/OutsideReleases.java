package io.fencegate.proxy.engine;

import io.fencegate.codecs.text.NameText;
import io.fencegate.proxy.backend.Failure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Counts the recent tickets of one principal that were not released by a proxy. Each uses up a client ID, which the
 * sequencer remembers for a while. Without a limit, one busy name could fill its table of clients for everybody.
 */
final class OutsideReleases {
    static final int COUNT_MAX = 4096;

    /** The sequencer's default {@code answersKeptMs}. */
    static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(10);

    private final Deque<Release> recent = new ArrayDeque<>();
    private final Map<String, Integer> countByName = new HashMap<>();
    private final LongSupplier clockNs;

    private record Release(String name, long timeNs) {}

    OutsideReleases(final LongSupplier clockNs) {
        this.clockNs = clockNs;
    }

    void add(final String name) {
        if (recent.size() == COUNT_MAX) {
            removeOldest();
        }
        recent.add(new Release(name, clockNs.getAsLong()));
        countByName.merge(name, 1, Integer::sum);
    }

    /** Returns why a name may not be acquired now, or null. Only the names that reached the limit are refused. */
    Failure refusalOf(final String name) {
        while (!recent.isEmpty() && clockNs.getAsLong() - recent.peek().timeNs() >= WINDOW_NS) {
            removeOldest();
        }
        if (recent.size() < COUNT_MAX || !countByName.containsKey(name)) {
            return null;
        }
        return Failures.overloaded("Too many of this proxy's tickets were released by Java, the CLI or an older proxy:"
                + " resource=" + NameText.printable(name) + " limit=" + COUNT_MAX
                + " in 10 min. Release them with FG.RELEASE");
    }

    private void removeOldest() {
        countByName.computeIfPresent(recent.remove().name(), (name, count) -> count == 1 ? null : count - 1);
    }
}
