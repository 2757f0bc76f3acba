package io.fencegate.verification.simulator.gateway;

import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.flow.EventLoopCounters;

/** Verdicts are counted by the histories' readers. Any thread. */
final class UncountedVerdicts implements EventLoopCounters {
    @Override
    public void count(final Verdict verdict) {
        // The answer itself is in the history.
    }

    @Override
    public void accepted(final int payloadLength) {
        // The payload itself is in the journal.
    }

    @Override
    public void sessions(final int count) {
        // Sessions are no part of a history.
    }

    @Override
    public void countBackPressure() {
        // The network's delays are counted as faults.
    }

    @Override
    public void countBlocked() {
        // That a session ended, its client finds out.
    }
}
