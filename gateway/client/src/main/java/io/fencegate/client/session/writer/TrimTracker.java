package io.fencegate.client.session.writer;

/**
 * A writer's trim in flight, and its last accepted one.
 *
 * <p>A gateway may acknowledge a trim before it is synced, and lose it with the power. A later write proves that the
 * trim is still there. Without one, the writer repeats the trim at each new generation, before it sends anything else:
 * the resource would otherwise silently stop being kept. Not thread-safe.
 */
final class TrimTracker {
    private Trim sent;
    private Trim accepted;
    private long correlationId;
    private long acceptedSequence;
    private long acceptedGeneration;
    private boolean isUnanswered;
    private boolean isRepeatDue;

    void onSent(final Trim trim, final long id) {
        sent = trim;
        correlationId = id;
    }

    boolean isInFlight() {
        return correlationId != 0;
    }

    /** Returns false if the writer no longer waits for this response. */
    boolean onResponse(final long id) {
        final boolean isAwaited = isInFlight() && id == correlationId;
        correlationId = isAwaited ? 0 : correlationId;
        return isAwaited;
    }

    /** Stops waiting for the response to the trim in flight, if there is one. */
    void abandon() {
        isUnanswered |= isInFlight() && !isRepeatDue;
        correlationId = 0;
    }

    /** Whether the oldest trim in the window may have been accepted. */
    boolean isInDoubt() {
        return isUnanswered || isInFlight() && !isRepeatDue;
    }

    /** The oldest trim in the window has its outcome. */
    void onSettled() {
        isUnanswered = false;
    }

    void onAccepted(final long sequence, final long generation) {
        accepted = sent;
        acceptedSequence = sequence;
        acceptedGeneration = generation;
        isRepeatDue = false;
    }

    /** Decides whether the last accepted trim has to be repeated. */
    void onOpened(final Opened found, final long generation, final boolean hasOffsets) {
        isRepeatDue = hasOffsets
                && accepted != null
                && generation != acceptedGeneration
                && found.sequenceLast() == acceptedSequence;
    }

    /** Returns the accepted trim if it has to be repeated, or null. */
    Trim dueRepeat() {
        return isRepeatDue ? accepted : null;
    }
}
