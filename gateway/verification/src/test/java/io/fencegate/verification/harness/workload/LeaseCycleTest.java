package io.fencegate.verification.harness.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Token;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The turns of a workload client whose releases can get lost. */
class LeaseCycleTest {
    @Test
    void aGrantWhoseReleaseWasLostIsReleasedAgainAndNotUsedTwice() {
        final Grant first = new Grant("orders", Token.of(1, 1), 7, 1000, 99);
        final Grant renewed = new Grant("orders", first.token(), 7, 2000, 98);
        final Grant second = new Grant("orders", Token.of(1, 2), 7, 3000, 97);
        final Iterator<Grant> acquired =
                Arrays.asList(first, null, renewed, second).iterator();
        final List<Grant> used = new ArrayList<>();
        final List<Grant> released = new ArrayList<>();
        final LeaseCycle turns = new LeaseCycle(acquired::next, released::add);

        while (acquired.hasNext()) {
            turns.take(used::add);
        }

        assertEquals(List.of(first, second), used);
        assertEquals(List.of(first, renewed, second), released);
    }
}
