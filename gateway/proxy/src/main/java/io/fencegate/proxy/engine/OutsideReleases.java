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
 * Counts the client IDs that one principal has lately used up, because its tickets were not released by a proxy. The
 * sequencer remembers each for a while. Without a limit, one busy name could fill its table of clients for everybody.
 */
final class OutsideReleases {
    /** The share of the sequencer's {@code clients} that may be used up. Other proxies and principals need theirs. */
    private static final int SHARE_DIVISOR = 4;

    private static final long ASK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final Deque<Release> recent = new ArrayDeque<>();
    private final Map<String, Integer> countByName = new HashMap<>();
    private final LongSupplier clockNs;
    private final Runnable askLimits;
    private long askedNs;

    // There is no limit until the sequencer has reported its own.
    private long countMax = Long.MAX_VALUE;
    private long windowNs = TimeUnit.MINUTES.toNanos(10);

    private record Release(String name, long timeNs) {}

    /** {@code askLimits} should lead to {@link #onLimits}. It runs only while IDs are being used up. */
    OutsideReleases(final LongSupplier clockNs, final Runnable askLimits) {
        this.clockNs = clockNs;
        this.askLimits = askLimits;
        this.askedNs = clockNs.getAsLong() - ASK_INTERVAL_NS;
    }

    void onLimits(final long clients, final long answersKeptMs) {
        countMax = Math.max(1, clients / SHARE_DIVISOR);
        windowNs = TimeUnit.MILLISECONDS.toNanos(answersKeptMs);
    }

    void add(final String name) {
        if (recent.size() >= countMax) {
            removeOldest();
        }
        recent.add(new Release(name, clockNs.getAsLong()));
        countByName.merge(name, 1, Integer::sum);
    }

    /** Returns why a name may not be acquired now, or null. Only the names that reached the limit are refused. */
    Failure refusalOf(final String name) {
        while (!recent.isEmpty() && clockNs.getAsLong() - recent.peek().timeNs() >= windowNs) {
            removeOldest();
        }
        if (!countByName.containsKey(name)) {
            return null;
        }
        if (clockNs.getAsLong() - askedNs >= ASK_INTERVAL_NS) {
            askedNs = clockNs.getAsLong();
            askLimits.run();
        }
        if (recent.size() < countMax) {
            return null;
        }
        return Failures.overloaded("Too many of this proxy's tickets were released by Java, the CLI or an older proxy:"
                + " resource=" + NameText.printable(name) + " limit=" + countMax
                + ". Release them with FG.RELEASE, or raise the sequencer's limit on clients");
    }

    private void removeOldest() {
        countByName.computeIfPresent(recent.remove().name(), (name, count) -> count == 1 ? null : count - 1);
    }
}
