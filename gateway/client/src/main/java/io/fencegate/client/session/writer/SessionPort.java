package io.fencegate.client.session.writer;

import io.fencegate.core.grant.Verdict;
import org.agrona.DirectBuffer;

/** The transport through which a writer reaches the current gateway session, if there is one. Used on one thread. */
public interface SessionPort {
    /** The session number while no session is active. */
    long NONE = 0;

    /** Returns the client's number for the active session, or {@link #NONE}. */
    long number();

    /** Returns why the last session was lost, as {@code name=value}, even if another one has replaced it. */
    String lossReason();

    /** Returns the verdict with which the gateway refuses this client for good, or null. */
    Verdict refusal();

    /** Returns the journal and generation of the active session's gateway. */
    GatewayIdentity identity();

    /** Returns the gateway's payload limit in bytes, as of the last session. */
    int payloadLengthMax();

    /** Gives the next requests another label than the client's, unless it is null. Returns false if there is no room. */
    default boolean tryUseLabel(final String label) {
        return true;
    }

    /**
     * Sends an open with the grant of the writer, which receives the response.
     *
     * @return the request's correlation ID, or 0 or less if nothing was sent
     */
    long offerOpen(WriterSession writer);

    /** Returns whether {@link #offerOpenAndWrite} can carry a batch with this {@link Batch#packedLength()}. */
    default boolean canWriteWithOpen(final int packedLength) {
        return false;
    }

    /** Returns a batch for {@link #offerOpenAndWrite}, which the next call may reuse. */
    default Batch emptyBatch() {
        return new Batch();
    }

    /** Like {@link #offerOpen}, but with the first records of the writer's token. */
    default long offerOpenAndWrite(final WriterSession writer, final Batch batch) {
        return 0;
    }

    /** Sends a write, and returns false if nothing was sent. {@code payloadCrc} is the payload's CRC32C. */
    boolean offerWrite(
            int handle, long token, long sequence, int payloadCrc, DirectBuffer buffer, int offset, int length);

    /** Returns the limit on a record of a batch in bytes, which a short term buffer makes a little lower. */
    default int batchPayloadLengthMax() {
        return payloadLengthMax();
    }

    /**
     * Sends a whole batch before any later request, or nothing. It gets one response: an acceptance with the sequence of
     * its last record, or a refusal with that of its first. The port keeps no reference to the batch.
     *
     * <p>This and {@link #offerTrim} are called only after an open has reported offsets.
     *
     * @param sequence the sequence of the first record
     * @return false if nothing was sent
     */
    default boolean offerAppend(final int handle, final long token, final long sequence, final Batch batch) {
        return false;
    }

    /**
     * Sends a trim under the grant of the writer, which receives the response.
     *
     * @param sequence the writer's last accepted sequence, or 0
     * @return the request's correlation ID, or 0 or less if nothing was sent
     */
    default long offerTrim(final WriterSession writer, final int handle, final long sequence, final long before) {
        return 0;
    }

    /**
     * Ends the active session, because the gateway does not respond in it.
     *
     * @param reason the cause, as {@code name=value}
     */
    void lose(String reason);

    /**
     * Reports that a response is overdue.
     *
     * @param reason the cause, as {@code name=value}
     * @return whether that has ended the session; otherwise the response may still arrive
     */
    default boolean onOverdue(final String reason) {
        lose(reason);
        return true;
    }

    /** Returns how much of a wait that lasts until now is the gateway's silence, and not the time of a transfer. */
    default long silentNs(final long waitedNs) {
        return waitedNs;
    }
}
