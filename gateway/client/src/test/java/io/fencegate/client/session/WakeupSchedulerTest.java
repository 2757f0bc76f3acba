package io.fencegate.client.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The scheduler against a map of deadlines. */
class WakeupSchedulerTest {
    private final WakeupScheduler<Item> scheduler = new WakeupScheduler<>();

    private static final class Item extends WakeupScheduler.Entry {}

    @Test
    void wakesEachEntryAtItsEarliestTimeAlsoWhenTheClockWraps() {
        final Random random = new Random(37);
        final List<Item> items = Stream.generate(Item::new).limit(200).toList();
        final Map<Item, Long> dueTicks = new HashMap<>();
        final long startNs = Long.MAX_VALUE - 5_000;
        for (long tick = 0; tick < 10_000; tick++) {
            final Item item = items.get(random.nextInt(items.size()));
            if (random.nextInt(4) == 0) {
                scheduler.cancelTimer(item);
                dueTicks.remove(item);
            } else {
                final long dueTick = tick + random.nextInt(500);
                scheduler.wakeBy(item, startNs + dueTick);
                dueTicks.merge(item, dueTick, Math::min);
            }
            for (int count = scheduler.wakeDue(startNs + tick); count > 0; count--) {
                assertEquals(tick, dueTicks.remove(scheduler.takeReady()));
            }
            assertFalse(dueTicks.containsValue(tick));
        }
    }

    @Test
    void readyEntriesRunOnceEachInTheOrderOfTheirWakeUps() {
        final Item first = new Item();
        final Item second = new Item();
        scheduler.wake(first);
        scheduler.wake(second);
        scheduler.wake(first);

        assertEquals(2, scheduler.wakeDue(0));
        assertEquals(List.of(first, second), List.of(scheduler.takeReady(), scheduler.takeReady()));
    }
}
