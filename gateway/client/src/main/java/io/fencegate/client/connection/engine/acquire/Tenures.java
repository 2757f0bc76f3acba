package io.fencegate.client.connection.engine.acquire;

import io.fencegate.client.connection.engine.lock.LockTable;
import io.fencegate.client.connection.engine.lock.Tenure;
import io.fencegate.client.external.LockService;

/** The sources of a connection's locks. Each chooses the kind of {@link Tenure} for an acquire. */
public final class Tenures {
    private Tenures() {}

    public static LockTable.Source ofSequencer() {
        return (loop, slot, waiter) -> waiter.request.isRenewed()
                ? new LeaseTenure(loop, slot, waiter)
                : new UnrenewedTenure(loop, slot, waiter);
    }

    public static LockTable.Source ofService(final LockService service) {
        return (loop, slot, waiter) -> new ExternalTenure(loop, slot, waiter, service);
    }

    public static LockTable.Source ofCommand(final CommandListener listener) {
        return (loop, slot, waiter) -> new CommandTenure(loop, slot, waiter, listener);
    }
}
