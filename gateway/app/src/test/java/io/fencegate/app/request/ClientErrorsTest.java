package io.fencegate.app.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.cli.CommandException;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.OffsetMismatchException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Verdict;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The explanations and the advice that the command line gives for the client's exceptions. */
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
    void aStaleTokenIsNotAssumedToBeOfAWrite() {
        final String message = messageWhenFencedBy(42);

        assertTrue(message.contains("so the request was refused"), message);
    }

    @Test
    void aRefusalWithoutAResourceNamesNone() {
        final RefusedException refused = new RefusedException(Verdict.UNSUPPORTED, "", 0, "during=list");
        final String message = ClientErrors.of(refused, Path.of(".")).getMessage();

        assertTrue(message.endsWith(": verdict=UNSUPPORTED during=list"), message);
    }

    @Test
    void aFirstOffsetIsNoProofThatRecordsWereRemoved() {
        final HistoryTrimmedException trimmed = new HistoryTrimmedException("orders", 1, false);
        final String message = ClientErrors.of(trimmed, Path.of(".")).getMessage();

        assertTrue(trimmed.getMessage().contains("or an upgrade could not rule that out"), trimmed.getMessage());
        assertTrue(message.endsWith("could not rule that out; read the rest with --from-offset first"), message);
    }

    @Test
    void anOffsetMismatchHasTheRemedyOfItsCommand() {
        final OffsetMismatchException ofHolder = new OffsetMismatchException("orders", 1, 9, 3);
        final CommandException write = ClientErrors.of(ofHolder, Path.of("."));
        final CommandException trim = ClientErrors.ofTrim(ofHolder);
        final String read = ClientErrors.of(new OffsetMismatchException("orders", 0, 9, 3), Path.of("."))
                .getMessage();

        assertTrue(write.getMessage().endsWith("repeat it with --if-next 3"), write.getMessage());
        assertTrue(trim.getMessage().matches(".* is above .*; pass at most --before 3"), trim.getMessage());
        assertTrue(read.startsWith("OFFSET_MISMATCH: the offset is above the resource's next offset: "), read);
        assertEquals(write.details().toString(), trim.details().toString());
    }

    @Test
    void anUnansweredBatchIsNotReportedAsPartlyWritten() {
        final WriteUnansweredException timeout = new WriteUnansweredException("orders", 1, 2, 4, "", null);
        final CommandException ofWrites = ClientErrors.of(timeout, Path.of("."));
        final CommandException ofBatch = ClientErrors.ofBatch(timeout);
        assertTrue(ofWrites.getMessage().contains("some or all"), ofWrites.getMessage());
        assertTrue(ofBatch.getMessage().contains("all of its records or none"), ofBatch.getMessage());
        assertEquals(ofWrites.details().toString(), ofBatch.details().toString());
    }
}
