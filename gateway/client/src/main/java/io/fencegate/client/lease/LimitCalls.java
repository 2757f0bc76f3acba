package io.fencegate.client.lease;

import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.session.lease.LeaseAnswer;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.SequencerLimits;
import java.util.function.LongFunction;

/**
 * Blocking calls that read and change the limits of the sequencer's lease table.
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
        return call(requestId -> LeaseCommand.describeLimits(clientId, requestId));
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
        return call(requestId -> LeaseCommand.changeLimits(clientId, requestId, wanted));
    }

    private SequencerLimits call(final LongFunction<LeaseCommand> command) {
        final LeaseAnswer response = calls.call(command);
        if (response.verdict() != null) {
            throw Refusals.of("", 0, response);
        }
        return response.limits();
    }
}
