package io.fencegate.sequencer.ingress;

import io.fencegate.core.access.AccessChange;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.Label;
import io.fencegate.core.lease.command.LeasePage;
import io.fencegate.core.lease.command.LimitChange;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.sequencer.bootstrap.ChangeKeyCommand;
import org.agrona.DirectBuffer;

/**
 * Receives decoded client commands. Commands and buffers are valid only during the call. Only the framing has been
 * validated; the values are as the client sent them.
 *
 * <p>Called by the service thread.
 */
public interface LeaseCommandHandler {
    /** Requests a lease. The command has a TTL and a wait time. */
    void onAcquire(DecodedCommand command);

    /** Extends a lease. The command has a token and a TTL. */
    void onRenew(DecodedCommand command);

    /** Ends the client's own lease. The command has a token, and as its TTL a delay or 0. */
    void onRelease(DecodedCommand command);

    /** Cancels a wait. The command has the request ID of the acquire. */
    void onCancelWait(DecodedCommand command);

    /** Ends a lease on an operator's behalf. The command has a token. */
    void onRevoke(DecodedCommand command);

    /**
     * Raises the token floor above the command's token. A client also gives a name, a proven client ID and a gateway's
     * proof that the token was issued. An operator gives none of these.
     */
    void onRaiseFloor(DecodedCommand command);

    /** Requests a resource's holder. The command has only a name. */
    void onDescribe(DecodedCommand command);

    /** Subscribes to lease events. The command's name is a prefix. */
    void onWatch(DecodedCommand command);

    /** Ends the watch that {@code watchRequestId} identifies. */
    void onUnwatch(long clientId, long requestId, long watchRequestId);

    /**
     * Requests a page of live leases.
     *
     * @param buffer holds the prefix and the name, each 0 to 128 bytes long
     * @param prefixOffset the offset of the prefix that the listed names must have
     * @param afterOffset the offset of the name after which the page starts
     */
    void onListLeases(
            long clientId,
            long requestId,
            DirectBuffer buffer,
            int prefixOffset,
            int prefixLength,
            int afterOffset,
            int afterLength);

    /** Adds or retires a seal key on an operator's behalf. */
    void onChangeKey(ChangeKeyCommand change);

    /** Requests the fingerprints of the live keys. */
    void onDescribeKeys(long clientId, long requestId);

    /** Grants or removes rights on an operator's behalf. The change's rule may be invalid. */
    void onChangeAccess(AccessChange change);

    /** Requests a page of access rules. {@code from} is the index of the first rule, and may be out of range. */
    void onDescribeAccess(long clientId, long requestId, int from);

    /** Sets the lease table's limits on an operator's behalf. The values may be out of range. */
    void onChangeLimits(LimitChange change);

    /** Requests the lease table's limits. */
    void onDescribeLimits(long clientId, long requestId);

    /** Reports a message that is not a valid command. The IDs are 0 if they could not be read. */
    void onMalformed(long clientId, long requestId);

    /**
     * Sets the label, which may be empty, of a session's client. By default this is refused, as in the first release.
     */
    default void onIdentify(final long clientId, final long requestId, final Label label) {
        onMalformed(clientId, requestId);
    }

    /** Asks when a resource's last lease ended. The command has only a name. By default this is refused. */
    default void onDescribeLastEnd(final DecodedCommand command) {
        onMalformed(command.clientId(), command.requestId());
    }

    /** Requests a page of live leases with their ages. The page has a positive limit. By default this is refused. */
    default void onInspectLeases(final long clientId, final long requestId, final LeasePage page) {
        onMalformed(clientId, requestId);
    }

    /** Requests the waiters after a cursor. The command has only a name. By default this is refused. */
    default void onListWaiters(final DecodedCommand command, final long after) {
        onMalformed(command.clientId(), command.requestId());
    }

    /** Sets what remains of a running grant delay. The time may be out of range. By default this is refused. */
    default void onSetGrantDelay(final DecodedCommand command, final long remainingMs) {
        onMalformed(command.clientId(), command.requestId());
    }

    /** Registers or forgets a journal. By default this is refused, as in releases without the registry. */
    default void onChangeJournals(final long clientId, final long requestId, final JournalChange change) {
        onMalformed(clientId, requestId);
    }

    /** Requests a page of the registry, from an index that may be out of range. By default this is refused. */
    default void onDescribeJournals(final long clientId, final long requestId, final int from) {
        onMalformed(clientId, requestId);
    }

    /** Applies a server's check-in, whose MAC has not been verified. By default this is refused. */
    default void onCheckIn(final long clientId, final long requestId, final CheckIn request, final long mac) {
        onMalformed(clientId, requestId);
    }

    /** Removes a client from the sender's session. By default this is refused. */
    default void onDetach(final long clientId, final long requestId) {
        onMalformed(clientId, requestId);
    }

    /** Reports a check-in that is invalid, or that the feature level does not allow yet. */
    default void onMalformedCheckIn(final long clientId, final long requestId) {
        onMalformed(clientId, requestId);
    }
}
