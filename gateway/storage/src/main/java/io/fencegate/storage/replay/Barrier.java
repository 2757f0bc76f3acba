package io.fencegate.storage.replay;

import io.fencegate.storage.eventloop.ResourceInquiry;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Makes reads linearizable, by a round trip through the event loop. A member of a replicated gateway responds only once
 * a majority has confirmed that it still leads. All reads that arrive during one round trip share the next.
 *
 * <p>The replay agent's thread; does not allocate.
 */
final class Barrier {
    /** The inquiry needs a name, but only its position is used. */
    private static final DirectBuffer ANY_NAME = new UnsafeBuffer(new byte[] {'-'});

    private final ResourceInquiry inquiry;
    private long requested;
    private long started;
    private long passed;
    private long positionAppended;

    Barrier(final ResourceInquiry inquiry) {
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
        if (started == passed && requested > started && inquiry.ask(ANY_NAME, ANY_NAME.capacity())) {
            started++;
            work++;
        }
        return work;
    }
}
