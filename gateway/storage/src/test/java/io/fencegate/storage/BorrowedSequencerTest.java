package io.fencegate.storage;

import static io.fencegate.storage.BorrowedSequencer.GAP_MAX_NS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.transport.driver.AgentLoan;
import io.fencegate.transport.driver.SharedAgent;
import org.junit.jupiter.api.Test;

/** When the event loop asks for the sequencer. */
class BorrowedSequencerTest {
    private final AgentLoan loan = new AgentLoan(new SharedAgent(), workCount -> workCount);
    private final BorrowedSequencer sequencer = new BorrowedSequencer(loan);
    private long opens;
    private long nowNs = 10 * GAP_MAX_NS;

    @Test
    void onlyWhileOpensComeInQuickSuccession() {
        open(0);
        open(GAP_MAX_NS - 1);
        assertFalse(loan.isWanted());
        open(GAP_MAX_NS - 1);
        assertTrue(loan.isWanted());

        sequencer.poll(opens, nowNs + GAP_MAX_NS - 1);
        assertTrue(loan.isWanted());
        sequencer.poll(opens, nowNs + GAP_MAX_NS);
        assertFalse(loan.isWanted());
    }

    @Test
    void notForOpensAtAModestRate() {
        for (int i = 0; i < 10; i++) {
            open(GAP_MAX_NS);
            open(1);
            assertFalse(loan.isWanted());
        }
    }

    private void open(final long gapNs) {
        nowNs += gapNs;
        sequencer.poll(++opens, nowNs);
    }
}
