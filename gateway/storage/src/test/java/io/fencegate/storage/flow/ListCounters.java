package io.fencegate.storage.flow;

import io.fencegate.core.grant.Verdict;
import java.util.ArrayList;
import java.util.List;

/** Counters that keep each verdict. */
final class ListCounters implements EventLoopCounters {
    final List<Verdict> verdicts = new ArrayList<>();
    long payloadBytes;

    @Override
    public void count(final Verdict verdict) {
        verdicts.add(verdict);
    }

    @Override
    public void accepted(final int payloadLength) {
        payloadBytes += payloadLength;
    }

    @Override
    public void sessions(final int count) {
        // Only the duty cycle counts these.
    }

    @Override
    public void countBackPressure() {
        // Only the duty cycle counts these.
    }

    @Override
    public void countBlocked() {
        // Only the duty cycle counts these.
    }
}
