package io.fencegate.client.lease;

import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.session.lease.Fence;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Token;
import java.security.SecureRandom;

/**
 * Replaces a held lease whose token is too low for a gateway. This happens when a restored gateway was given a token
 * floor, or when the sequencer was rebuilt without its log. Healing uses the proof in the gateway's refusal to raise
 * the sequencer's token floor, then releases and reacquires the lease.
 *
 * <p>A lease is healed only if the sequencer confirms that it is still held; otherwise it is reported as lost. Close
 * the old lease's {@link LeaseKeeper} first, and start a new one for the healed lease.
 *
 * <p>A client keeps its client ID when it heals a lease of its own. A ticket from elsewhere is healed under a new,
 * random client ID, so that the process that acquired it never shares the new grant.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class Healer {
    private final LeaseHandles handles;
    private final long clientId;

    Healer(final LeaseHandles handles, final long clientId) {
        this.handles = handles;
        this.clientId = clientId;
    }

    /**
     * Heals a lease, blocking for four commands that each have the call timeout. Once the release has started, an
     * interrupt does not end the call; the interrupt flag is preserved.
     *
     * @param grant the lease's grant
     * @param refusal the exception thrown when the grant was opened
     * @return the new lease, with a token above the fence
     * @throws io.fencegate.client.error.LeaseLostException if the lease is no longer held
     * @throws LeaseRefusedException if the sequencer refuses; {@code BAD_SEAL} means that it has no key to verify the
     *     proof, and the old lease remains
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond within the call timeout
     * @throws IllegalArgumentException if the refusal is for another grant or has no fence token
     */
    public Lease heal(final Grant grant, final FencedException refusal) {
        handles.thread().enterAlone();
        try {
            final PendingHeal pending = start(grant, refusal);
            handles.waits().heal(pending);
            return pending.lease();
        } finally {
            handles.thread().exit(true);
        }
    }

    /**
     * Starts healing a lease without blocking. Poll the client until the heal is done.
     *
     * @param grant the lease's grant
     * @param refusal the exception thrown when the grant was opened
     * @return the pending heal
     * @throws IllegalArgumentException if the refusal is for another grant or has no fence token
     * @throws IllegalStateException if too many heals are in progress
     */
    public PendingHeal offerHeal(final Grant grant, final FencedException refusal) {
        final boolean isOutermost = handles.thread().enter();
        try {
            handles.checkRoom(PendingHeal.class, LeaseHandles.HEALS_MAX);
            return start(grant, refusal);
        } finally {
            handles.thread().exit(isOutermost);
        }
    }

    /**
     * Internal: whether a grant is this client's, and not that of a ticket from elsewhere.
     *
     * @param grant any grant
     * @return whether this client has acquired under the grant's client ID
     * @hidden
     */
    public boolean isOwn(final Grant grant) {
        return grant.clientId() == clientId && handles.hasAcquired();
    }

    private PendingHeal start(final Grant grant, final FencedException refusal) {
        final boolean isOfGrant = refusal.resource().equals(grant.resource()) && refusal.token() == grant.token();
        if (!isOfGrant || refusal.fenceToken() == 0) {
            throw new IllegalArgumentException(
                    "healing needs the exception thrown when this grant was opened, with a fence token: " + "resource="
                            + grant.resource() + " token=" + Token.describe(grant.token()) + " refusal="
                            + refusal.getMessage());
        }
        final Fence fence = new Fence(refusal.fenceToken(), refusal.fenceClientId(), refusal.proof());
        // The ticket's owner can acquire again under its ID at any time, and would get the healed grant too.
        final long holderId = isOwn(grant) ? clientId : new SecureRandom().nextLong() | 1;
        return handles.add(new PendingHeal(handles, grant, holderId, fence));
    }

    /**
     * Ensures that all future tokens are above a given one. Operators use this blocking call when there is no seal key
     * and therefore no proof.
     *
     * @param token the token to exceed
     * @return the resulting token floor
     * @throws LeaseRefusedException with {@code TOKENS_EXHAUSTED} if no higher term is left, or {@code MALFORMED} if
     *     the token is invalid
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond within the call timeout
     */
    public Floor raiseFloor(final long token) {
        if (!Token.isValid(token)) {
            throw new LeaseRefusedException(LeaseVerdict.MALFORMED, "", 0);
        }
        final LeaseCommand raise =
                LeaseCommand.raiseFloor(clientId, handles.nextRequestId(), "", new Fence(token, 0, 0));
        final LeaseResponse response = handles.call(raise);
        if (response.verdict() != LeaseVerdict.FLOOR_RAISED && response.verdict() != LeaseVerdict.FLOOR_KEPT) {
            throw Refusals.of("", token, response);
        }
        return new Floor(response.verdict() == LeaseVerdict.FLOOR_RAISED, response.termOffset());
    }
}
