package io.fencegate.storage.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** How long a low value counts. */
class RecentMinimumTest {
    @Test
    void anOldMinimumGivesWayToTheNextLowestAndNotToTheNewest() {
        final RecentMinimum minimum = new RecentMinimum(10);
        minimum.add(1, 0);
        minimum.add(2, 5);
        assertEquals(1, minimum.get());

        minimum.add(9, 10);
        assertEquals(2, minimum.get());

        minimum.add(9, 15);
        assertEquals(9, minimum.get());
    }
}
