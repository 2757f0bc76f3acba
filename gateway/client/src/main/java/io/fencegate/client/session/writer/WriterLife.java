package io.fencegate.client.session.writer;

import io.fencegate.core.grant.Verdict;

/**
 * A writer's lifecycle state, and the details of its last open, stop and lost session.
 *
 * <p>Only its {@link WriterSession} changes it. Not thread-safe.
 */
public final class WriterLife {
    private WriterState state = WriterState.OPENING;
    private StopReason stopReason;
    private Opened opened;
    private GatewayIdentity identity;
    private Verdict verdict;
    private long fenceToken;
    private long fenceClientId;
    private long proof;
    private long doubtFirst;
    private long doubtLast;
    private long losses;
    private long stops;
    private String lossReason = "";

    WriterLife() {}

    void expect(final GatewayIdentity known) {
        identity = known;
    }

    void onOpened(final Opened found, final GatewayIdentity gateway, final boolean isConsistent) {
        opened = found;
        if (isConsistent) {
            identity = gateway;
            state = WriterState.OPEN;
            clearStop();
        }
    }

    void onSessionLost(final String reason) {
        if (state == WriterState.OPEN) {
            state = WriterState.RESUMING;
        }
        if (opened != null && isActive()) {
            losses++;
            lossReason = reason;
        }
    }

    void resume() {
        state = opened == null ? WriterState.OPENING : WriterState.RESUMING;
        clearStop();
    }

    private void clearStop() {
        stopReason = null;
        verdict = null;
        fenceToken = 0;
        fenceClientId = 0;
        proof = 0;
        doubtFirst = 0;
        doubtLast = 0;
    }

    void stop(final StopReason reason, final Verdict refusal, final long byToken, final long byClient) {
        if (state == WriterState.CLOSED) {
            return;
        }
        stops += state == WriterState.STOPPED ? 0 : 1;
        state = WriterState.STOPPED;
        stopReason = reason;
        verdict = refusal;
        fenceToken = byToken;
        fenceClientId = byClient;
        proof = 0;
    }

    /** Stores the gateway's proof of the grant that fences the writer. */
    void setProof(final long gatewayProof) {
        proof = gatewayProof;
    }

    /** Records which writes are in doubt at a stop, including those whose outcome was already reported. */
    void recordInDoubt(final WriteWindow window, final long sequenceAcknowledged) {
        final int count = window.doubtful();
        doubtFirst = count == 0 ? 0 : sequenceAcknowledged + 1;
        doubtLast = count == 0 ? 0 : window.doubtfulSequence(count - 1);
    }

    void close() {
        state = WriterState.CLOSED;
    }

    boolean mayReopen() {
        return isActive() || state == WriterState.STOPPED && stopReason.mayReopen();
    }

    /**
     * Whether offers are queued. A resuming writer queues them unless abandoned writes leave its next sequence unknown.
     */
    boolean acceptsOffers(final WriteWindow window) {
        return state == WriterState.OPEN || state == WriterState.RESUMING && opened != null && !window.hasAbandoned();
    }

    /** Returns false if the writer has stopped or is closed. */
    public boolean isActive() {
        return state != WriterState.STOPPED && state != WriterState.CLOSED;
    }

    public WriterState state() {
        return state;
    }

    /** Returns why the writer stopped, or null if it has not. */
    public StopReason stopReason() {
        return stopReason;
    }

    /** Returns the response to the last open, or null before the first. */
    public Opened opened() {
        return opened;
    }

    /** Returns the gateway of the last consistent open, or else the expected one, or null. */
    public GatewayIdentity identity() {
        return identity;
    }

    /** Returns the verdict that stopped the writer, or null. */
    public Verdict verdict() {
        return verdict;
    }

    /** Returns the token that fences the writer, or 0. */
    public long fenceToken() {
        return fenceToken;
    }

    /** Returns the client ID of the grant that fences the writer, or 0. */
    public long fenceClientId() {
        return fenceClientId;
    }

    /**
     * Returns the gateway's proof that it opened the fencing grant; 0 without a seal key, or if a write was refused.
     */
    public long proof() {
        return proof;
    }

    /** Returns the first sequence that was in flight when the writer stopped, or 0. */
    public long doubtFirst() {
        return doubtFirst;
    }

    /** Returns the last sequence that was in flight when the writer stopped, or 0. */
    public long doubtLast() {
        return doubtLast;
    }

    /** Returns the number of sessions lost since the first open. */
    public long losses() {
        return losses;
    }

    /** Returns how often the writer has stopped. */
    public long stops() {
        return stops;
    }

    /** Returns why the last session was lost, as {@code name=value}; empty if none was. */
    public String lossReason() {
        return lossReason;
    }
}
