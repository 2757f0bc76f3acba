package io.fencegate.client;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.session.writer.Opened;
import io.fencegate.client.session.writer.StopReason;
import io.fencegate.core.grant.Verdict;

/**
 * Receives a writer's state changes and the outcomes of {@link FencedWriter#offer}. Each write is reported once, in
 * order, to one of {@link #onAccepted}, {@link #onRefused}, {@link #onInDoubt} and {@link #onTimedOut}.
 *
 * <p>An atomic batch is one write: it is reported once, with the sequence, position and offset of its last record. A
 * trim is reported in its turn, to {@link #onTrimmed} or {@link #onTrimFailed}.
 *
 * <p>Callbacks run inside {@link FencedWriter#poll}. They may offer writes, but must not poll, open or close.
 */
public interface WriteListener {
    /**
     * Called when a write is acknowledged. See {@link Receipt} for its durability.
     *
     * @param sequence the write's sequence under its token, starting at 1
     * @param verdict {@code ACCEPTED}, or {@code DUPLICATE} if the response to an earlier attempt was lost
     * @param generation the record's generation; 0 for a duplicate that is not the resource's last record
     * @param position the record's journal position; 0 for a duplicate that is not the resource's last record
     */
    void onAccepted(long sequence, Verdict verdict, long generation, long position);

    /**
     * Called when a write is acknowledged. Override it to get the offset; by default it calls the form without one.
     *
     * @param sequence the write's sequence under its token, starting at 1
     * @param verdict {@code ACCEPTED}, or {@code DUPLICATE} if the response to an earlier attempt was lost
     * @param generation the record's generation; 0 for a duplicate that is not the resource's last record
     * @param position the record's journal position; 0 for a duplicate that is not the resource's last record
     * @param offset the record's offset; -1 for a deletion, and from a gateway without offsets
     */
    default void onAccepted(
            final long sequence, final Verdict verdict, final long generation, final long position, final long offset) {
        onAccepted(sequence, verdict, generation, position);
    }

    /**
     * Called when a write is refused and nothing was written. Writes queued after it are refused too, and the next
     * offer reuses the first refused sequence.
     *
     * @param sequence the write's sequence under its token, starting at 1
     * @param verdict the reason for the refusal
     * @param fenceToken the token that fences the caller, or 0 if none was reported
     * @param fenceClientId the client ID of the fencing grant, or 0 if there is none
     * @param sequenceExpected the sequence that the gateway expects, or 0 if not reported; with
     *     {@code OFFSET_MISMATCH}, the resource's next offset
     */
    void onRefused(long sequence, Verdict verdict, long fenceToken, long fenceClientId, long sequenceExpected);

    /**
     * Called when a write got no response and the writer could not resume. Only the journal shows whether the write was
     * accepted.
     *
     * @param sequence the write's sequence under its token, starting at 1
     * @param verdict why the reopen was refused; {@code OPENED} if the gateway's state contradicts earlier responses;
     *     null if its journal was replaced or restored
     * @param fenceToken the token that fences the caller, or 0 if none was reported
     * @param fenceClientId the client ID of the fencing grant, or 0 if there is none
     */
    void onInDoubt(long sequence, Verdict verdict, long fenceToken, long fenceClientId);

    /**
     * Called when a write has no outcome within {@link WriterConfig#writeTimeoutNs()}; the writer has stopped. Call
     * {@link FencedWriter#reopen()} afterwards: the write was accepted if its sequence is at most
     * {@link Opened#sequenceLast()}, and otherwise never will be.
     *
     * @param sequence the write's sequence under its token, starting at 1
     */
    void onTimedOut(long sequence);

    /**
     * Called when a trim is acknowledged.
     *
     * @param before the offset that was passed to {@link FencedWriter#offerTrim}
     */
    default void onTrimmed(final long before) {}

    /**
     * Called when a trim is refused, is in doubt or has timed out. Writes queued after it go on unless the writer has
     * stopped.
     *
     * @param before the offset that was passed to {@link FencedWriter#offerTrim}
     * @param cause what {@link FencedWriter#trim} would throw
     */
    default void onTrimFailed(final long before, final FencegateException cause) {}

    /**
     * Called when the first open completes and the writer starts accepting offers.
     *
     * @param opened the resource's state at the gateway
     */
    default void onOpened(final Opened opened) {}

    /**
     * Called when the session is lost. The writer reconnects, and queues offers while it has space.
     *
     * @param reason the cause, as {@code name=value} pairs
     */
    default void onConnectionLost(final String reason) {}

    /**
     * Called when the writer has reopened the resource and found it consistent.
     *
     * @param opened the resource's state at the gateway
     */
    default void onResumed(final Opened opened) {}

    /**
     * Called when the writer has stopped, after all outcomes were reported. {@link FencedWriter#stopCause()} has the
     * details.
     *
     * @param reason why it stopped
     */
    default void onStopped(final StopReason reason) {}
}
