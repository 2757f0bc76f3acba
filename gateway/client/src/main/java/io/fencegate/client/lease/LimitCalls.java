package io.fencegate.client.lease;

import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.SequencerLimits;

/**
 * Blocking calls that read and change the limits of the sequencer's lease table, and its grant delay.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class LimitCalls {
    private final LeaseCalls calls;
    private final long clientId;

    LimitCalls(final LeaseCalls calls, final long clientId) {
        this.calls = calls;
        this.clientId = clientId;
    }

    /**
     * Reads the limits.
     *
     * @return the current limits and their revision
     * @throws io.fencegate.client.error.LeaseRefusedException if the sequencer refuses the command
     * @throws io.fencegate.client.error.LoginRefusedException if the sequencer refuses the login
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond within the call timeout
     */
    public SequencerLimits now() {
        return calls.query("", requestId -> LeaseCommand.describeLimits(clientId, requestId))
                .limits();
    }

    /**
     * Changes the limits. This is an operator call. A limit below current usage only refuses new requests.
     *
     * @param wanted the result of {@link #now()} with new values; nothing changes if its revision is out of date
     * @return the limits after the change
     * @throws io.fencegate.client.error.LeaseRefusedException with {@code NOT_ALLOWED}, {@code LIMITS_CHANGED} or
     *     {@code LIMIT_OUT_OF_RANGE}
     * @throws io.fencegate.client.error.LoginRefusedException if the sequencer refuses the login
     * @throws io.fencegate.client.error.NotReachableException if the call times out; the change may have been applied
     */
    public SequencerLimits change(final SequencerLimits wanted) {
        return calls.query("", requestId -> LeaseCommand.changeLimits(clientId, requestId, wanted))
                .limits();
    }

    /**
     * Sets for how much longer a restored or rebuilt sequencer withholds grants. This is an operator call. A delay that
     * has ended does not start again.
     *
     * @param remainingMs 0 to 48 hours, within which every holder of the lost sequencer must have stopped
     * @return what remains of the delay, in milliseconds; 0 if the sequencer grants
     * @throws io.fencegate.client.error.LeaseRefusedException with {@code NOT_ALLOWED}; or with {@code MALFORMED} if the
     *     time is out of range, or the sequencer is below feature level 8
     * @throws io.fencegate.client.error.LoginRefusedException if the sequencer refuses the login
     * @throws io.fencegate.client.error.NotReachableException if the call times out; the change may have been applied
     */
    public long setGrantDelayMs(final long remainingMs) {
        return calls.query("", requestId -> LeaseCommand.setGrantDelay(clientId, requestId, remainingMs))
                .state()
                .remainingMs();
    }
}
