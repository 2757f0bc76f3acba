package io.fencegate.storage;

import io.fencegate.transport.driver.AgentLoan;
import io.fencegate.transport.wakeup.LocalDriver;
import io.fencegate.transport.wakeup.SequencerDirectory;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Runs the sequencer of the same process on the event loop's thread while clients take one lock after another. On two
 * cores, client, sequencer and event loop would otherwise take turns, with a context switch in each round trip.
 *
 * <p>Only a quick succession of opens starts this, so the sequencer's work never delays the writes of long-lived
 * holders otherwise.
 *
 * <p>Used by the event loop's thread, which meanwhile also does the sequencer's file I/O.
 */
final class BorrowedSequencer {
    /** Opens that are closer together than this are in quick succession. */
    static final long GAP_MAX_NS = TimeUnit.MILLISECONDS.toNanos(1);

    static final int SHORT_GAPS_MIN = 2;

    /** With more cores, the three threads need not take turns, and are faster apart. */
    private static final int CORES_MAX = 2;

    private final AgentLoan loan;
    private long opens;
    private long openNs;
    private int shortGaps;
    private boolean isBorrowing;

    BorrowedSequencer(final AgentLoan loan) {
        this.loan = loan;
    }

    /** Returns the sequencer that belongs to a gateway's media driver, if borrowing it is possible and worthwhile. */
    static Optional<BorrowedSequencer> find(final String aeronDirectory) {
        if (Runtime.getRuntime().availableProcessors() > CORES_MAX) {
            return Optional.empty();
        }
        return SequencerDirectory.findInProcess(aeronDirectory)
                .flatMap(LocalDriver::pollerLoan)
                .map(BorrowedSequencer::new);
    }

    /** Runs a duty cycle of the sequencer if that is due, given the number of opens so far. Returns the work count. */
    int poll(final long opensNow, final long nowNs) {
        final boolean isRecent = nowNs - openNs < GAP_MAX_NS;
        if (opensNow != opens) {
            shortGaps = isRecent ? Math.min(shortGaps + 1, SHORT_GAPS_MIN) : 0;
            opens = opensNow;
            openNs = nowNs;
        }
        if (!isRecent || shortGaps < SHORT_GAPS_MIN) {
            giveBack();
            return 0;
        }
        isBorrowing = true;
        return loan.poll();
    }

    /** Call it before the event loop sleeps or ends. */
    void giveBack() {
        if (isBorrowing) {
            isBorrowing = false;
            loan.giveBack();
        }
    }
}
