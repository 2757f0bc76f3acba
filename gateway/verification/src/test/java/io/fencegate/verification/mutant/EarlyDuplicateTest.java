package io.fencegate.verification.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * DUPLICATE acknowledges as ACCEPTED does, so it waits for the same record. No whole system could show a fault in that: the
 * answers before it, or the OPENED of a new session, wait for that record too. So it is shown of the answer alone.
 */
class EarlyDuplicateTest {
    private static final Patch MUTANT = Patch.after(
            "io.fencegate.storage.session.PendingResponse",
            "writeAccepted",
            "{ if ($1 == io.fencegate.core.grant.Verdict.DUPLICATE) positionNeeded = 0L; }");

    @Test
    void aDuplicateWaitsForItsRecord() {
        assertEquals(List.of(), new EarlyDuplicate().apply(""));
    }

    @Test
    void oneThatDoesNotIsFoundOut() {
        assertEquals(
                List.of("DUPLICATE left before its record was durable"),
                PatchedScenario.play(EarlyDuplicate.class, "", List.of(MUTANT)));
    }
}
