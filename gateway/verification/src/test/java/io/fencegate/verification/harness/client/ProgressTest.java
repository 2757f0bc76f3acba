package io.fencegate.verification.harness.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** Only calls made after a fault began may count as service during it. */
class ProgressTest {
    @Test
    void aLateResponseToAnEarlierCallDoesNotCount() {
        final Progress progress = new Progress();
        final long beforeNs = System.nanoTime();
        progress.onAcknowledged(Operation.READ, beforeNs + 1);
        progress.mark();

        progress.onAcknowledged(Operation.WRITE, beforeNs);
        progress.onAcknowledged(Operation.LEASE, System.nanoTime() + 1);

        assertEquals(Set.of(Operation.LEASE), progress.delaysNs().keySet());
    }
}
