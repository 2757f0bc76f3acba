package io.fencegate.storage.eventloop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.junit.jupiter.api.Test;

/** The histogram of writes, with the times and positions of duty cycles given by hand. */
class WriteTimesTest {
    private static final long MS = 1_000_000;

    private final Map<String, AtomicCounter> counters = new LinkedHashMap<>();
    private final WriteTimes times = new WriteTimes((typeId, label) -> {
        final AtomicCounter counter = new AtomicCounter(new UnsafeBuffer(ByteBuffer.allocateDirect(256)), 0);
        counters.put(label.replaceFirst(".*=(.*);", "$1"), counter);
        return counter;
    });

    @Test
    void everyWriteIsTimedFromItsOwnCycleUntilItIsDurable() {
        times.onCycle(0, 0, 0);
        times.onAccepted();
        times.onAccepted();
        times.onCycle(MS, 2, 0);
        times.onAccepted();
        times.onCycle(2 * MS, 3, 0);
        assertEquals(Map.of(), published());

        times.onCycle(5 * MS, 3, 2);
        assertEquals(Map.of("5000", 2L, "sum", 10_000L), published());

        times.onCycle(20_001 * MS, 3, 3);
        assertEquals(Map.of("5000", 2L, "more", 1L, "sum", 20_010_000L), published());
    }

    @Test
    void aWriteThatIsDurableAtOnceTakesItsCycle() {
        times.onCycle(MS, 0, 0);
        times.onAccepted();
        times.onCycle(MS + 7000, 1, 1);

        assertEquals(Map.of("50", 1L, "sum", 7L), published());
    }

    @Test
    void aStallLosesNoWrite() {
        final long writes = 3 * WriteTimes.CYCLES_MAX;
        for (long position = 1; position <= writes; position++) {
            times.onAccepted();
            times.onCycle(position, position, 0);
        }
        times.onCycle(900 * MS, writes, writes);

        assertEquals(writes, published().get("1000000"));
    }

    @Test
    void aDeposedLeadersWritesAreNotTimed() {
        times.onAccepted();
        times.onCycle(MS, 1, 0);
        times.onAccepted();
        times.clear();
        times.onCycle(9000 * MS, 5, 5);

        assertEquals(Map.of(), published());
    }

    private Map<String, Long> published() {
        times.publish();
        return counters.entrySet().stream()
                .filter(slot -> slot.getValue().get() != 0)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, slot -> slot.getValue().get()));
    }
}
