package io.fencegate.client.query;

import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.session.lease.InspectedLease;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import java.util.ArrayList;
import java.util.List;

/** Lists leases in name order. */
public final class ListQuery implements LeaseQuery<List<InspectedLease>> {
    private final List<InspectedLease> leases = new ArrayList<>();
    private final String prefix;
    private final int limit;
    private String after;

    /** The prefix and the name to start after are valid names or empty, and the limit is positive. */
    public ListQuery(final String prefix, final String after, final int limit) {
        this.prefix = prefix;
        this.after = after;
        this.limit = limit;
    }

    @Override
    public String name() {
        return prefix;
    }

    @Override
    public LeaseCommand command(final long clientId, final long requestId) {
        return LeaseCommand.inspect(clientId, requestId, prefix, after, limit - leases.size());
    }

    @Override
    public boolean continuesAfter(final LeaseResponse response) {
        leases.addAll(response.inspected());
        after = response.pageLast();
        return after != null && leases.size() < limit;
    }

    @Override
    public List<InspectedLease> result(final LeaseResponse last) {
        if (last.verdict() != null) {
            throw Refusals.of(prefix, 0, last);
        }
        return List.copyOf(leases);
    }
}
