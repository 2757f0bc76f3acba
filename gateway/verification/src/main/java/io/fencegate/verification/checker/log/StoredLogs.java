package io.fencegate.verification.checker.log;

import io.fencegate.verification.checker.fact.Checker;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Compares what the holders of logs saw with the whole journal. Each acknowledged trim is stored under its token or a
 * lower one (S5), and a new holder's state is the {@link #digest} of all records with lower tokens (S8). One thread.
 */
public final class StoredLogs implements Checker {
    private final Map<String, Log> logs = new HashMap<>();
    private final List<Event> trims = new ArrayList<>();
    private final List<Event> states = new ArrayList<>();
    private final Findings findings;

    /** One resource's records in the journal. Its maps have what applies after the records of each token. */
    private static final class Log {
        private final NavigableMap<Long, Long> trimmed = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
        private final NavigableMap<Long, Integer> digests = new TreeMap<>(Map.of(Long.MIN_VALUE, 0));
        private long offset;
    }

    /** Creates a checker that adds to the findings. */
    public StoredLogs(final Findings findings) {
        this.findings = findings;
    }

    /** Returns the digest of a state after one more record. That of the empty state is 0. */
    public static int digest(final int before, final long offset, final long token, final int crc) {
        return Long.hashCode(((before * 31L + offset) * 31 + token) * 0x9E3779B97F4A7C15L + crc);
    }

    @Override
    public void onObserved(final Event event, final long index) {
        switch (event.kind()) {
            case TRIM_ACKNOWLEDGED -> trims.add(event);
            case STATE_BUILT -> states.add(event);
            case JOURNALED_TRIM -> {
                final NavigableMap<Long, Long> trimmed = logOf(event).trimmed;
                trimmed.put(
                        event.token(),
                        Math.max(event.offset(), trimmed.lastEntry().getValue()));
            }
            case JOURNALED_WRITE -> onWrite(logOf(event), event);
            default -> {
                // Not about a log.
            }
        }
    }

    private static void onWrite(final Log log, final Event write) {
        if (!write.word().equals(Words.CHUNK)) {
            log.digests.put(
                    write.token(), digest(log.digests.lastEntry().getValue(), log.offset, write.token(), write.crc()));
        }
        log.offset++;
    }

    @Override
    public void onFinished() {
        for (final Event trim : trims) {
            findings.check(
                    Property.S5,
                    logOf(trim).trimmed.floorEntry(trim.token()).getValue() >= trim.offset(),
                    () -> "an acknowledged trim is lost: resource=" + trim.resource(),
                    trim);
        }
        for (final Event state : states) {
            findings.check(
                    Property.S8,
                    logOf(state).digests.lowerEntry(state.token()).getValue() == state.crc(),
                    () -> "a new holder's state is not that of the records with lower tokens: resource="
                            + state.resource(),
                    state);
        }
    }

    private Log logOf(final Event event) {
        return logs.computeIfAbsent(event.resource(), name -> new Log());
    }
}
