package io.fencegate.verification.simulator.environment;

import java.util.EnumMap;
import java.util.Map;

/** Counts the faults of a run by kind. One thread. */
public final class FaultCounters {
    private final Map<FaultKind, Long> counts = new EnumMap<>(FaultKind.class);

    /** Counts one fault. */
    public void count(final FaultKind fault) {
        counts.merge(fault, 1L, Long::sum);
    }

    /** Adds the counts of another run. */
    public void add(final FaultCounters other) {
        other.counts.forEach((fault, count) -> counts.merge(fault, count, Long::sum));
    }

    /** {@return the count of one kind} */
    public long of(final FaultKind fault) {
        return counts.getOrDefault(fault, 0L);
    }

    /** {@return the sum of all counts} */
    public long total() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }
}
