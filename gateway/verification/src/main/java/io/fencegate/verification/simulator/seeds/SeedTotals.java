package io.fencegate.verification.simulator.seeds;

import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.simulator.environment.FaultCounters;
import java.util.EnumMap;
import java.util.Map;

/** The sums over the runs of many seeds. Thread-safe. */
public final class SeedTotals {
    private final FaultCounters faults = new FaultCounters();
    private final Map<Property, Long> checked = new EnumMap<>(Property.class);
    private long seeds;
    private long virtualNs;
    private long events;

    synchronized void add(final CheckedRun run) {
        seeds++;
        virtualNs += run.outcome().virtualNs();
        events += run.outcome().history().events().size();
        faults.add(run.outcome().faults());
        for (final Property property : Property.values()) {
            checked.merge(property, run.checked(property), Long::sum);
        }
    }

    /** {@return the number of finished runs} */
    public synchronized long seeds() {
        return seeds;
    }

    /** {@return their total virtual time, in nanoseconds} */
    public synchronized long virtualNs() {
        return virtualNs;
    }

    /** {@return the number of events in their histories} */
    public synchronized long events() {
        return events;
    }

    /** {@return their fault counts, which may be read once all runs have finished} */
    public synchronized FaultCounters faults() {
        return faults;
    }

    /** {@return the number of checks that were made of a property} */
    public synchronized long checked(final Property property) {
        return checked.getOrDefault(property, 0L);
    }
}
