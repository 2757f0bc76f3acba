package io.fencegate.client.query;

import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.session.lease.InspectedLease;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import java.util.Optional;

/** Asks for one lease. */
public final class HolderQuery implements LeaseQuery<Optional<InspectedLease>> {
    private final String name;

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
        return LeaseCommand.inspect(clientId, requestId, name, "", 1);
    }

    @Override
    public boolean continuesAfter(final LeaseResponse response) {
        return false;
    }

    @Override
    public Optional<InspectedLease> result(final LeaseResponse last) {
        if (last.verdict() != null) {
            throw Refusals.of(name, 0, last);
        }
        return last.inspected().stream()
                .filter(lease -> lease.state().resource().equals(name))
                .findFirst();
    }
}
