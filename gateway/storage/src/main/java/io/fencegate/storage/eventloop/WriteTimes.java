package io.fencegate.storage.eventloop;

import io.fencegate.core.metrics.TimeHistogram;
import io.fencegate.core.metrics.TimeMetric;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Times every accepted write, from the start of the duty cycle that accepted it to the end of the one that found it
 * durable. The writes of one cycle share an entry, so a write costs one increment and no clock reading.
 *
 * <p>Event loop only. Does not allocate.
 */
final class WriteTimes {
    /** Beyond this many cycles with pending writes, later writes join the newest entry, and so count as slower. */
    static final int CYCLES_MAX = 4096;

    private static final int MASK = CYCLES_MAX - 1;
    private static final long NANOS_PER_MICRO = 1000;

    private final TimeHistogram histogram = new TimeHistogram(TimeMetric.WRITE);
    private final AtomicCounter[] slots = new AtomicCounter[TimeMetric.WRITE.slots()];
    private final long[] startsNs = new long[CYCLES_MAX];
    private final long[] positions = new long[CYCLES_MAX];
    private final long[] writes = new long[CYCLES_MAX];
    private int head;
    private int size;
    private long cycleStartNs;
    private int cycleWrites;
    private boolean hasChanged;

    WriteTimes(final CounterSource source) {
        for (int slot = 0; slot < slots.length; slot++) {
            slots[slot] = source.addCounter(TimeMetric.TYPE_ID, "fencegate gateway " + TimeMetric.WRITE.label(slot));
        }
    }

    void onAccepted() {
        cycleWrites++;
    }

    /** Ends a duty cycle and starts the next. The positions are those of the last record, and of the last durable one. */
    void onCycle(final long nowNs, final long position, final long durablePosition) {
        if (cycleWrites > 0) {
            add(position);
        }
        cycleStartNs = nowNs;
        while (size > 0 && positions[head] <= durablePosition) {
            histogram.record((nowNs - startsNs[head]) / NANOS_PER_MICRO, writes[head]);
            hasChanged = true;
            // An empty ring starts again at its first entry, which is in the CPU's cache.
            head = --size == 0 ? 0 : (head + 1) & MASK;
        }
    }

    /** Forgets the pending writes, which a deposed leader never acknowledges. */
    void clear() {
        size = 0;
        cycleWrites = 0;
    }

    /** Copies the histogram to its counters. */
    void publish() {
        if (hasChanged) {
            hasChanged = false;
            for (int slot = 0; slot < slots.length; slot++) {
                slots[slot].setRelease(histogram.value(slot));
            }
        }
    }

    private void add(final long position) {
        if (size < CYCLES_MAX) {
            final int added = (head + size++) & MASK;
            startsNs[added] = cycleStartNs;
            writes[added] = 0;
        }
        final int newest = (head + size - 1) & MASK;
        positions[newest] = position;
        writes[newest] += cycleWrites;
        cycleWrites = 0;
    }
}
