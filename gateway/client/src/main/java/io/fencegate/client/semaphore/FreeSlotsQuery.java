package io.fencegate.client.semaphore;

import io.fencegate.client.query.LeaseQuery;
import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.session.lease.HeldLease;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import java.util.BitSet;
import java.util.stream.IntStream;

/** Finds a semaphore's free slots in the list of its leases. */
public final class FreeSlotsQuery implements LeaseQuery<FreeSlots> {
    private final BitSet held = new BitSet();
    private final SemaphoreNames names;
    private String after = "";
    private int queued;

    public FreeSlotsQuery(final SemaphoreNames names) {
        this.names = names;
    }

    @Override
    public String name() {
        return names.prefix();
    }

    @Override
    public LeaseCommand command(final long clientId, final long requestId) {
        return LeaseCommand.list(clientId, requestId, names.prefix(), after);
    }

    @Override
    public boolean continuesAfter(final LeaseResponse response) {
        for (final HeldLease lease : response.page()) {
            final int slot = names.slotOf(lease.resource());
            if (slot != SemaphoreNames.NO_SLOT) {
                held.set(slot);
            } else if (lease.resource().equals(names.queue())) {
                queued = 1 + lease.waiters();
            }
        }
        after = response.pageLast();
        // The claims come last.
        return after != null && !after.startsWith(SemaphoreNames.claimsOf(names.name()));
    }

    @Override
    public FreeSlots result(final LeaseResponse last) {
        if (last.verdict() != null) {
            throw Refusals.of(names.prefix(), 0, last);
        }
        return new FreeSlots(
                IntStream.range(0, names.permits())
                        .filter(slot -> !held.get(slot))
                        .boxed()
                        .toList(),
                queued);
    }
}
