package io.fencegate.client.sequencer;

import io.fencegate.client.error.DeniedException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.WaitCancelledException;
import io.fencegate.client.error.WaitTimedOutException;
import io.fencegate.client.session.lease.LeaseLoss;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.ResourceName;

/** Turns the sequencer's refusals into exceptions. */
public final class Refusals {
    private Refusals() {}

    /** Returns the exception for a refused command. */
    public static LeaseRefusedException of(final String resource, final long token, final LeaseResponse response) {
        return switch (response.verdict()) {
            case DENIED ->
                new DeniedException(
                        resource,
                        response.token(),
                        response.holder(),
                        response.remainingMs(),
                        response.holderIdentity());
            case WAIT_TIMED_OUT ->
                new WaitTimedOutException(resource, response.token(), response.holder(), response.holderIdentity());
            case WAIT_CANCELLED -> new WaitCancelledException(resource);
            case LEASE_LOST ->
                new LeaseLostException(
                        new LeaseLoss(resource, token, response.end(), response.token(), response.holder()),
                        response.holderIdentity());
            default -> new LeaseRefusedException(response.verdict(), resource, response.token());
        };
    }

    /** Throws unless the response to a holder's command has the expected verdict. */
    public static void check(final Grant grant, final LeaseResponse response, final LeaseVerdict expected) {
        if (response.verdict() != expected) {
            throw of(grant.resource(), grant.token(), response);
        }
    }

    public static void checkName(final String name) {
        if (!ResourceName.isValid(name)) {
            throw new LeaseRefusedException(LeaseVerdict.BAD_NAME, String.valueOf(name), 0);
        }
    }

    public static void checkPrefix(final String prefix) {
        if (!prefix.isEmpty()) {
            checkName(prefix);
        }
    }
}
