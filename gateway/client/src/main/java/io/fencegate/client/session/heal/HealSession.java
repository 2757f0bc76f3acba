package io.fencegate.client.session.heal;

import io.fencegate.client.session.RequestIds;
import io.fencegate.client.session.lease.Fence;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseLoss;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;

/**
 * Heals a lease whose token a gateway refused as too low. That happens after a sequencer is rebuilt from nothing,
 * because it then issues tokens that gateways have already seen.
 * <pre>
 *   describe: is this client still the holder?  --no-->  LOST
 *     | yes
 *   send the proof, which raises the token floor above the fence
 *   release, then acquire without waiting  --another client holds it-->  LOST
 *     | granted
 *   HEALED, with a token above the fence
 * </pre>
 *
 * <p>Only the holder that the sequencer confirms continues, so a client that was paused past the end of its lease
 * cannot regain it this way. Each command is issued once, and a refusal ends the heal.
 *
 * <p>A holder that acquires again gets its own grant. So only the process that acquired the refused grant may keep its
 * client ID: that process can acquire again at any time, and would share the grant of any other healer.
 *
 * <p>Not thread-safe.
 */
public final class HealSession {
    private final Grant grant;
    private final long holderId;
    private final Fence fence;
    private final RequestIds requestIds;
    private LeaseCommand command;
    private HealState state = HealState.DESCRIBING;
    private LeaseLoss loss;

    /**
     * Creates a heal that has not sent anything yet.
     *
     * @param grant the grant that the gateway refused
     * @param holderId the client ID of the new grant
     * @param fence the fence that refused it, with its proof
     * @param requestIds the source of the commands' request IDs
     */
    public HealSession(final Grant grant, final long holderId, final Fence fence, final RequestIds requestIds) {
        this.grant = grant;
        this.holderId = holderId;
        this.fence = fence;
        this.requestIds = requestIds;
    }

    /**
     * Advances the heal if the current command is done.
     *
     * @return the next command to start, or null
     */
    public LeaseCommand next() {
        if (isDone() || command != null && !command.isDone()) {
            return null;
        }
        if (command == null) {
            command = LeaseCommand.describe(grant.clientId(), requestIds.next(), grant.resource());
            return command;
        }
        if (command.isTimedOut()) {
            state = HealState.TIMED_OUT;
            return null;
        }
        final LeaseCommand completed = command;
        switch (state) {
            case DESCRIBING -> onDescribed(completed.answer());
            case RAISING -> onRaised(completed.answer().verdict());
            case RELEASING -> onReleased(completed.answer());
            default -> onAcquired(completed.answer());
        }
        return command == completed ? null : command;
    }

    private void onDescribed(final LeaseResponse response) {
        final LeaseState found = response.state();
        if (found == null) {
            state = HealState.REFUSED;
        } else if (found.holder() == grant.clientId() && found.token() == grant.token()) {
            state = HealState.RAISING;
            command = LeaseCommand.raiseFloor(grant.clientId(), requestIds.next(), grant.resource(), fence);
        } else {
            markLost(LeaseEnd.UNKNOWN, found.token(), found.holder());
        }
    }

    private void onRaised(final LeaseVerdict verdict) {
        // A token at or above the fence needs no proof, because the next token is higher still.
        final boolean isAbove = verdict == LeaseVerdict.FLOOR_RAISED
                || verdict == LeaseVerdict.FLOOR_KEPT
                || verdict == LeaseVerdict.BAD_SEAL && fence.token() <= grant.token();
        if (isAbove) {
            state = HealState.RELEASING;
            command = LeaseCommand.release(requestIds.next(), grant);
        } else {
            state = HealState.REFUSED;
        }
    }

    private void onReleased(final LeaseResponse response) {
        if (response.verdict() == LeaseVerdict.RELEASED) {
            state = HealState.ACQUIRING;
            command = LeaseCommand.acquire(holderId, requestIds.next(), grant.resource(), grant.ttlMs(), 0);
        } else if (response.verdict() == LeaseVerdict.LEASE_LOST) {
            markLost(response.end(), response.token(), response.holder());
        } else {
            state = HealState.REFUSED;
        }
    }

    private void onAcquired(final LeaseResponse response) {
        if (response.verdict() == LeaseVerdict.GRANTED) {
            state = HealState.HEALED;
        } else if (response.verdict() == LeaseVerdict.DENIED) {
            markLost(LeaseEnd.RELEASED, response.token(), response.holder());
        } else {
            state = HealState.REFUSED;
        }
    }

    private void markLost(final LeaseEnd end, final long currentToken, final long currentHolder) {
        state = HealState.LOST;
        loss = new LeaseLoss(grant.resource(), grant.token(), end, currentToken, currentHolder);
    }

    public HealState state() {
        return state;
    }

    /** Returns whether the heal has reached a final state. */
    public boolean isDone() {
        return state.compareTo(HealState.HEALED) >= 0;
    }

    /** Returns the grant that the gateway refused. */
    public Grant refused() {
        return grant;
    }

    /** Returns the latest command, or null before the first. Once the heal is done, this is the one that ended it. */
    public LeaseCommand command() {
        return command;
    }

    /** Returns how the lease was lost, or null unless the state is {@code LOST}. */
    public LeaseLoss loss() {
        return loss;
    }

    /** Returns the new grant, or null unless the state is {@code HEALED}. */
    public Grant grant() {
        if (state != HealState.HEALED) {
            return null;
        }
        final LeaseResponse response = command.answer();
        return new Grant(grant.resource(), response.token(), holderId, response.ttlMs(), response.seal());
    }
}
