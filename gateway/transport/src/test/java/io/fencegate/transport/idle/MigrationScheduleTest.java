package io.fencegate.transport.idle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which waits begin with a sleep. */
class MigrationScheduleTest {
    private final MigrationSchedule schedule = new MigrationSchedule();

    @Test
    void sleepsBecomeRareWhileTheCoreStaysSharedAndEndWhenItIsFree() {
        assertEquals(List.of(16, 48, 112, 240, 496, 752), sleepsAmong(1000, true));
        assertEquals(List.of(), sleepsAmong(1000, false));
        assertEquals(List.of(16), sleepsAmong(20, true));
    }

    private List<Integer> sleepsAmong(final int waits, final boolean isCoreShared) {
        return IntStream.rangeClosed(1, waits)
                .filter(wait -> schedule.shouldSleep(isCoreShared))
                .boxed()
                .toList();
    }
}
