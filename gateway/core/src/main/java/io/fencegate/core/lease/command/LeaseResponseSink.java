package io.fencegate.core.lease.command;

import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import org.agrona.DirectBuffer;

/**
 * Receives the lease table's responses, each addressed by a client ID and a request ID. Times are milliseconds of log
 * time. A resource name's buffer is valid only during the call.
 *
 * <p>Called by the thread that drives the lease table.
 */
public interface LeaseResponseSink {
    /**
     * A lease was granted: at once, from the queue, or again to its holder. A repeated request gets the original grant,
     * with the time that is left now.
     *
     * @param remainingMs the time left, up to {@code ttlMs}; 0 if the lease has ended since
     */
    void onGranted(
            long clientId,
            long requestId,
            long token,
            long ttlMs,
            long remainingMs,
            DirectBuffer name,
            int offset,
            int length);

    /**
     * The acquire is waiting.
     *
     * @param queuePosition its position in the queue, from 1
     */
    void onQueued(long clientId, long requestId, int queuePosition);

    /**
     * Another client holds the lease.
     *
     * @param holder the holder's client ID
     * @param token the holder's token
     * @param remainingMs the time left on the holder's lease; 0 if it has ended since
     */
    void onDenied(long clientId, long requestId, long holder, long token, long remainingMs);

    /**
     * The lease was renewed.
     *
     * @param remainingMs the time left, up to {@code ttlMs}; 0 if the lease has ended since
     */
    void onRenewed(
            long clientId,
            long requestId,
            long token,
            long ttlMs,
            long remainingMs,
            DirectBuffer name,
            int offset,
            int length);

    /** The holder has released its lease. */
    void onReleased(long clientId, long requestId, long token);

    /**
     * A wait was cancelled.
     *
     * @param requestId the request ID of the cancellation
     * @param waitRequestId the request ID of the acquire
     */
    void onCancelled(long clientId, long requestId, long waitRequestId);

    /**
     * A lease was revoked.
     *
     * @param token a fresh token for the requester, which has no lease
     * @param revokedHolder the client ID of the former holder
     */
    void onRevoked(
            long clientId,
            long requestId,
            long token,
            long revokedToken,
            long revokedHolder,
            DirectBuffer name,
            int offset,
            int length);

    /**
     * The next token will be above the one in the command.
     *
     * @param isRaised whether the term offset had to be raised
     * @param termOffset the term offset after the command
     */
    void onFloor(long clientId, long requestId, boolean isRaised, long termOffset);

    /**
     * Reports a resource's lease. All values are 0 if it has none.
     *
     * @param command the request, with the resource's name
     * @param holder the holder's client ID
     */
    void onDescribed(DecodedCommand command, long holder, long token, long ttlMs, long remainingMs, int waiters);

    /**
     * A watch has ended, or did not exist.
     *
     * @param watchRequestId the request ID that created the watch
     */
    void onUnwatched(long clientId, long requestId, long watchRequestId);

    /**
     * The command was refused, or a wait ended without a grant.
     *
     * @param currentToken the token of the resource's holder, or 0
     * @param currentHolder the client ID of the resource's holder, or 0
     * @param end for {@code LEASE_LOST}, how the client's lease ended if that is known; otherwise {@code UNKNOWN}
     */
    void onRefused(
            long clientId, long requestId, LeaseVerdict verdict, long currentToken, long currentHolder, LeaseEnd end);
}
