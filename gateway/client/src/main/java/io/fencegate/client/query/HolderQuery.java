package io.fencegate.client.query;

import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.session.lease.InspectedLease;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.Optional;

/** Asks for one lease. Below feature level 7 its age is unknown. */
public final class HolderQuery implements LeaseQuery<Optional<InspectedLease>> {
    private final String name;
    private boolean hasAges = true;

    /** Takes a valid name. */
    public HolderQuery(final String name) {
        this.name = name;
    }

    @Override
    public String name() {
        return name;
    }

    /** A name sorts before all others of which it is the prefix. */
    @Override
    public LeaseCommand command(final long clientId, final long requestId) {
        return hasAges
                ? LeaseCommand.inspect(clientId, requestId, name, "", 1)
                : LeaseCommand.describe(clientId, requestId, name);
    }

    @Override
    public boolean continuesAfter(final LeaseResponse response) {
        final boolean fallsBack = hasAges && response.verdict() == LeaseVerdict.MALFORMED;
        hasAges &= !fallsBack;
        return fallsBack;
    }

    @Override
    public Optional<InspectedLease> result(final LeaseResponse last) {
        if (last.verdict() != null) {
            throw Refusals.of(name, 0, last);
        }
        return hasAges
                ? last.inspected().stream()
                        .filter(lease -> lease.state().resource().equals(name))
                        .findFirst()
                : Optional.of(last.state())
                        .filter(LeaseState::isHeld)
                        .map(state -> new InspectedLease(state, InspectedLease.AGE_UNKNOWN));
    }
}
