package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.query.HolderQuery;
import io.fencegate.client.query.ListQuery;
import io.fencegate.client.query.RevokeQuery;
import io.fencegate.client.query.WaitersQuery;
import io.fencegate.client.session.lease.InspectedLease;
import io.fencegate.client.session.lease.LeaseInfo;
import io.fencegate.client.session.lease.WaiterInfo;
import io.fencegate.core.grant.Grant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Shows who holds and awaits locks, and revokes them. A result may be outdated as soon as it is returned.
 *
 * <p>The calls need the right {@code watch} for the name or prefix, and throw a
 * {@link io.fencegate.client.error.LeaseRefusedException} without it. They throw a
 * {@link io.fencegate.client.error.NotReachableException} if a server does not respond in time, and an
 * {@link IllegalArgumentException} for an invalid name. Thread-safe.
 */
public final class Leases {
    private final Queries queries;
    private final Consumer<String> nameCheck;

    Leases(final Queries queries, final Consumer<String> nameCheck) {
        this.queries = queries;
        this.nameCheck = nameCheck;
    }

    /**
     * Returns who holds a lock, and since when.
     *
     * @param name the lock's name
     * @return its lease, or empty if it is free
     */
    public Optional<LeaseInfo> holder(final String name) {
        nameCheck.accept(name);
        return queries.call(new HolderQuery(name)).map(InspectedLease::info);
    }

    /**
     * Returns who waits for a lock. It fetches a long queue in pages, and has every client that waits throughout.
     *
     * @param name the lock's name
     * @return the waiters, the first in the queue first
     */
    public List<WaiterInfo> waiters(final String name) {
        nameCheck.accept(name);
        return queries.call(new WaitersQuery(name)).waiters();
    }

    /**
     * Lists the live leases.
     *
     * @param prefix the start of their names; empty matches all
     * @return the leases, in byte order of their names
     */
    public List<LeaseInfo> list(final String prefix) {
        return list(prefix, "", Integer.MAX_VALUE);
    }

    /**
     * Returns one page of {@link #list(String)}.
     *
     * @param prefix the start of the names; empty matches all
     * @param after the last name of the previous page; empty for the first page
     * @param limit the most entries, at least 1; only the last page has fewer
     * @return the leases, in byte order of their names
     */
    public List<LeaseInfo> list(final String prefix, final String after, final int limit) {
        Stream.of(prefix, after).filter(name -> !name.isEmpty()).forEach(nameCheck);
        if (limit < 1) {
            throw new IllegalArgumentException("The limit must be positive: limit=" + limit);
        }
        return queries.call(new ListQuery(prefix, after, limit)).stream()
                .map(InspectedLease::info)
                .toList();
    }

    /**
     * Ends a lease, and fences its holder at the gateway, if the connection has one. The first waiter gets the lock. A later
     * lease of the same name is not affected. It needs the right {@code revoke}.
     *
     * @param lease from {@link #holder} or {@link #list}
     * @return false if that lease had already ended
     * @throws io.fencegate.client.error.NotReachableException on a timeout; the lease may have ended, and its holder is then
     *     fenced only by its successor
     */
    public boolean revoke(final LeaseInfo lease) {
        nameCheck.accept(lease.name());
        final Optional<Grant> fence = queries.call(new RevokeQuery(lease.name(), lease.token()));
        fence.ifPresent(queries::fence);
        return fence.isPresent();
    }
}
