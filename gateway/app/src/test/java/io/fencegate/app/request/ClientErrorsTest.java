package io.fencegate.app.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.cli.CommandException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.core.grant.LeaseVerdict;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The advice for a stale token whose lease cannot be healed because there is no seal key. */
class ClientErrorsTest {
    @Test
    void aTokenFloorIsNotBlamedOnTheSequencer() {
        final String message = messageWhenFencedBy(0);

        assertFalse(message.contains("sequencer"), message);
        assertTrue(message.contains("below the gateway's token floor 7 (0/7)"), message);
        assertTrue(message.contains("; release the lease and acquire it again"), message);
    }

    @Test
    void aHigherGrantDespiteAHeldLeasePointsToARebuiltSequencer() {
        final String message = messageWhenFencedBy(42);

        assertTrue(message.contains("the sequencer may have been rebuilt"), message);
        assertTrue(message.contains("fencegate raise-floor 7, then release the lease"), message);
    }

    private static String messageWhenFencedBy(final long clientId) {
        final StaleTokenException stale = new StaleTokenException("orders", 1, 7, clientId, 0);
        stale.addSuppressed(new LeaseRefusedException(LeaseVerdict.BAD_SEAL, "orders", 0));
        return ClientErrors.of(stale, Path.of("state")).getMessage();
    }

    @Test
    void anUnansweredBatchIsNotReportedAsPartlyWritten() {
        final WriteUnansweredException timeout = new WriteUnansweredException("orders", 1, 2, 4, null);
        final CommandException ofWrites = ClientErrors.of(timeout, Path.of("."));
        final CommandException ofBatch = ClientErrors.ofBatch(timeout);
        assertTrue(ofWrites.getMessage().contains("some or all"), ofWrites.getMessage());
        assertTrue(ofBatch.getMessage().contains("all of its records or none"), ofBatch.getMessage());
        assertEquals(ofWrites.details().toString(), ofBatch.details().toString());
    }
}
