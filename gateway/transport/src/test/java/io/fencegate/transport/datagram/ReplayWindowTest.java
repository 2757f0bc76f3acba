package io.fencegate.transport.datagram;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Seeded numbers that arrive late, twice, and after long gaps. */
class ReplayWindowTest {
    @Test
    void agreesWithASetOfAllNumbers() {
        final Random random = new Random(1);
        final ReplayWindow window = new ReplayWindow();
        final Set<Long> seen = new HashSet<>();
        long highest = -1;
        for (int i = 0; i < 200_000; i++) {
            final int ahead = random.nextInt(500) == 0 ? 3 * ReplayWindow.LENGTH : 100;
            final long number = highest + random.nextInt(-ReplayWindow.LENGTH - 100, ahead);
            final boolean isNew = number >= 0 && highest - number < ReplayWindow.LENGTH && seen.add(number);
            assertEquals(isNew, window.isNew(number));
            if (isNew) {
                window.add(number);
                highest = Math.max(highest, number);
            }
        }
    }
}
