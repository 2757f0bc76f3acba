package io.fencegate.verification.harness.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each case begins with a ledger that has a record and a snapshot of token 1, and a record of token 3. */
class LogComparisonTest {
    private static final String LEDGER = LedgerHolder.RESOURCE;
    private static final RemoteHistory.Write FIRST = new RemoteHistory.Write(LEDGER, 1, 1, 11);
    private static final RemoteHistory.Write SECOND = new RemoteHistory.Write(LEDGER, 3, 1, 33);
    private static final long AFTER_FIRST = LedgerHolder.digest(0, 0, 1, 11);

    private final LogComparison comparison = new LogComparison(Set.of(FIRST, SECOND), Set.of());
    private final Trims trims = new Trims();

    @BeforeEach
    void readTheJournal() {
        comparison.onWrite(FIRST, false);
        comparison.onWrite(new RemoteHistory.Write(LEDGER, 1, 2, 22), true);
        comparison.onTrim(LEDGER, 1, 1);
        comparison.onTrim(LEDGER, 3, 0);
        comparison.onWrite(SECOND, false);
    }

    @Test
    void correctHoldersPass() {
        comparison.checkTakeOver(1, 0);
        comparison.checkTakeOver(3, AFTER_FIRST);
        comparison.checkTakeOver(4, LedgerHolder.digest(AFTER_FIRST, 2, 3, 33));
        trims.onAcknowledged(1, 1);
        trims.onAcknowledged(3, 1);
        comparison.checkTrims(LEDGER, trims);

        assertEquals(List.of(), comparison.violations());
    }

    @Test
    void aTakeOverThatLacksARecord() {
        comparison.checkTakeOver(4, AFTER_FIRST);
        assertViolation("S8");
    }

    @Test
    void aLostTrimThatASuccessorHasMadeUpFor() {
        trims.onAcknowledged(3, 2);
        comparison.onTrim(LEDGER, 4, 3);
        comparison.checkTrims(LEDGER, trims);
        assertViolation("an acknowledged trim is lost");
    }

    @Test
    void aRecordWithOtherBytes() {
        comparison.onWrite(new RemoteHistory.Write(LEDGER, 3, 1, 34), false);
        assertViolation("nobody sent");
    }

    private void assertViolation(final String text) {
        assertEquals(1, comparison.violations().size());
        assertTrue(comparison.violations().get(0).contains(text), comparison.violations()::toString);
    }
}
