package io.fencegate.verification.simulator.client;

import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.verification.simulator.environment.SeededRandom;

/** What the user of one tenure of a lock does: how much it writes, and when it unlocks. One thread. */
final class ShortLock {
    private static final int IMPATIENT_PERCENT = 15;
    private static final int LONG_PERCENT = 10;
    private static final long HOLD_MAX_NS = 1_500_000_000L;

    final int writes;

    /** Whether another process has the ticket. */
    boolean isShared;

    private final boolean awaitsWrites;
    private final long holdNs;
    private long writesDueNs = Long.MAX_VALUE;

    ShortLock(final SeededRandom random) {
        writes = random.below(4);
        awaitsWrites = !random.once(IMPATIENT_PERCENT);
        holdNs = random.once(LONG_PERCENT) ? random.between(0, HOLD_MAX_NS) : 0;
    }

    void onGranted(final long nowNs) {
        writesDueNs = nowNs + holdNs;
    }

    /** Returns true once, when the user starts to write. */
    boolean takeWrites(final long nowNs) {
        final boolean isDue = nowNs >= writesDueNs;
        writesDueNs = isDue ? Long.MAX_VALUE : writesDueNs;
        return isDue;
    }

    /** An impatient user also gives up an open or a write that has no response yet. */
    boolean isOver(final WriterSession writer, final int unwritten) {
        final boolean isPending = unwritten > 0 || writer.window().unsettled() > 0;
        return writesDueNs == Long.MAX_VALUE && (!awaitsWrites || !isPending);
    }
}
