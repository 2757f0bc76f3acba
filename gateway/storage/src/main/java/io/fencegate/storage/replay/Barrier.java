package io.fencegate.storage.replay;

import io.fencegate.storage.eventloop.PositionInquiry;

/**
 * Makes reads linearizable, by a round trip through the event loop. A member of a replicated gateway responds only once
 * a majority has confirmed that it still leads. All reads that arrive during one round trip share the next.
 *
 * <p>The replay agent's thread; does not allocate.
 */
final class Barrier {
    private final PositionInquiry inquiry;
    private long requested;
    private long started;
    private long passed;
    private long positionAppended;

    Barrier(final PositionInquiry inquiry) {
        this.inquiry = inquiry;
    }

    /** Returns the number of a round trip that starts after this call. */
    long request() {
        requested = started + 1;
        return requested;
    }

    boolean hasPassed(final long number) {
        return passed >= number;
    }

    /** Returns the journal's last position at the last round trip, durable or not. */
    long positionAppended() {
        return positionAppended;
    }

    int poll() {
        int work = 0;
        if (started > passed && inquiry.isCompleted()) {
            positionAppended = inquiry.position();
            inquiry.done();
            passed = started;
            work++;
        }
        if (started == passed && requested > started && inquiry.ask()) {
            started++;
            work++;
        }
        return work;
    }
}
