package io.fencegate.client.query;

import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.LeaseLimits;
import java.util.Optional;

/** Revokes the lease with a token. The result is a grant with which to fence its holder, or empty if it had ended. */
public final class RevokeQuery implements LeaseQuery<Optional<Grant>> {
    private final String name;
    private final long token;
    private long revokerId;

    /** Takes a valid name. */
    public RevokeQuery(final String name, final long token) {
        this.name = name;
        this.token = token;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public LeaseCommand command(final long clientId, final long requestId) {
        revokerId = clientId;
        return LeaseCommand.revoke(clientId, requestId, name, token);
    }

    @Override
    public boolean continuesAfter(final LeaseResponse response) {
        return false;
    }

    @Override
    public Optional<Grant> result(final LeaseResponse last) {
        if (last.verdict() == LeaseVerdict.LEASE_LOST) {
            return Optional.empty();
        }
        if (last.verdict() != LeaseVerdict.REVOKED) {
            throw Refusals.of(name, token, last);
        }
        return Optional.of(new Grant(name, last.token(), revokerId, LeaseLimits.TTL_MIN_MS, last.seal()));
    }
}
