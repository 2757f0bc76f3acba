package io.fencegate.client.query;

import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.client.session.lease.WaiterInfo;
import io.fencegate.client.session.lease.WaiterPage;
import java.util.ArrayList;
import java.util.List;

/** Lists a lock's waiters in queue order. */
public final class WaitersQuery implements LeaseQuery<WaiterPage> {
    private final List<WaiterInfo> waiters = new ArrayList<>();
    private final String name;
    private final int enough;
    private long cursor;

    /** Asks for the whole queue of a valid name. */
    public WaitersQuery(final String name) {
        this(name, 0, Integer.MAX_VALUE);
    }

    /** Starts at the cursor of an earlier page, or 0, and asks for no further page once it has enough waiters. */
    public WaitersQuery(final String name, final long cursor, final int enough) {
        this.name = name;
        this.cursor = cursor;
        this.enough = enough;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public LeaseCommand command(final long clientId, final long requestId) {
        return LeaseCommand.listWaiters(clientId, requestId, name, cursor);
    }

    @Override
    public boolean continuesAfter(final LeaseResponse response) {
        if (response.verdict() != null) {
            return false;
        }
        waiters.addAll(response.waiters().waiters());
        cursor = response.waiters().cursor();
        return cursor != 0 && waiters.size() < enough;
    }

    @Override
    public WaiterPage result(final LeaseResponse last) {
        if (last.verdict() != null) {
            throw Refusals.of(name, 0, last);
        }
        return new WaiterPage(List.copyOf(waiters), cursor);
    }
}
