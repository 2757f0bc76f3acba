package io.fencegate.storage.replay;

/**
 * How far the index must have got before a request is decided.
 *
 * <p>The replay agent's thread; reusable.
 */
final class ReadPoint {
    /** What a read must reflect. */
    enum Freshness {
        /** What this gateway had made durable when the request arrived. */
        LOCAL,
        /** Every write that was acknowledged before the request. */
        ACKNOWLEDGED,
        /** Every write that was accepted before the request, once it is durable. */
        ACCEPTED
    }

    private final ReplaySource source;
    private final Barrier barrier;
    private Freshness freshness;
    private long barrierNumber;
    private long position;

    ReadPoint(final ReplaySource source, final Barrier barrier) {
        this.source = source;
        this.barrier = barrier;
    }

    /** Sets the point, as of now. */
    void require(final Freshness required) {
        freshness = required;
        barrierNumber = required == Freshness.LOCAL ? 0 : barrier.request();
        position = source.durablePosition();
    }

    /** Returns whether the index can be read, and has reached the point. */
    boolean isReached() {
        if (!hasPassedBarrier() || source.index().position() < position) {
            return false;
        }
        if (freshness != Freshness.LOCAL) {
            // The request may also follow a change by retention, in another process.
            source.index().refresh();
        }
        if (source.index().position() < position || !source.isReadable()) {
            return false;
        }
        freshness = Freshness.LOCAL;
        return true;
    }

    /** Returns why the point cannot be reached, or null if it only takes time. */
    RuntimeException failure() {
        return hasPassedBarrier() ? source.index().failure() : null;
    }

    private boolean hasPassedBarrier() {
        if (barrierNumber > 0 && barrier.hasPassed(barrierNumber)) {
            barrierNumber = 0;
            position = freshness == Freshness.ACCEPTED ? barrier.positionAppended() : source.durablePosition();
        }
        return barrierNumber == 0;
    }
}
