package io.fencegate.core.lease.command;

import io.fencegate.core.grant.LeaseLimit;
import java.util.function.ToLongFunction;

/**
 * The limits of a lease table. They affect responses, so all nodes of a sequencer start with the same limits and change
 * them only through the log; see {@link LiveLimits}.
 *
 * <p>Immutable and thread-safe.
 *
 * @param leases the most live leases, 1 to 10,000,000
 * @param waitersPerResource the most waiters for one resource, 1 to {@code waiters}
 * @param waiters the most waiters in total, 1 to 10,000,000
 * @param clients the most clients in the response cache, 1 to 10,000,000
 * @param watches the most watches, 1 to 10,000; each event is matched against all of them
 * @param watchesPerSession the most watches of one client, or below feature level 7 of one session, 1 to
 *     {@code watches}
 * @param answersPerClient the responses cached for each client, not counting waits, 1 to 10,000,000; a client should
 *     have no more requests in flight
 * @param answersKeptMs how long a client without a lease or wait is kept after its last command, in milliseconds of log
 *     time, 1 to {@link #TTL_MAX_MS}
 */
public record LeaseLimits(
        int leases,
        int waitersPerResource,
        int waiters,
        int clients,
        int watches,
        int watchesPerSession,
        int answersPerClient,
        long answersKeptMs) {
    /** Shortest time to live, in milliseconds of log time. */
    public static final long TTL_MIN_MS = 50;

    /** Longest time to live, in milliseconds of log time: 24 h. */
    public static final long TTL_MAX_MS = 24L * 60 * 60 * 1000;

    /** Longest wait, in milliseconds of log time: 24 h. */
    public static final long WAIT_MAX_MS = TTL_MAX_MS;

    /** The longest that a lease granted to a waiter lasts until the waiter renews it, in milliseconds. */
    public static final long PUSHED_RUN_MAX_MS = 10_000;

    /** For how many of each client's latest leases the table remembers how they ended. */
    public static final int ENDS_PER_CLIENT = 16;

    /** How many runs of request IDs the table remembers of the idle clients that have made room for new ones. */
    public static final int RETIRED_MARKS_MAX = 1 << 18;

    /** The limits with which a cluster is bootstrapped by default. They are part of its digest, and so never change. */
    public static final LeaseLimits DEFAULT =
            new LeaseLimits(100_000, 1_000, 100_000, 20_000, 1_000, 128, 256, 10 * 60 * 1000L);

    /** What replaces {@link #DEFAULT} at feature level 7, unless an operator has changed a limit. */
    static final LeaseLimits DEFAULT_RAISED =
            new LeaseLimits(100_000, 10_000, 100_000, 20_000, 10_000, 128, 256, 10 * 60 * 1000L);

    /**
     * Checks every limit.
     *
     * @throws IllegalArgumentException if one is out of range, with its name and value
     */
    public LeaseLimits {
        final long[] byCode = {
            leases, waitersPerResource, waiters, clients, watches, answersPerClient, answersKeptMs, watchesPerSession
        };
        check(limit -> byCode[limit.code() - 1]);
    }

    /**
     * Creates limits from a function that gives the value of each.
     *
     * @throws IllegalArgumentException if one is out of range, with its name and value
     */
    public static LeaseLimits of(final ToLongFunction<LeaseLimit> values) {
        check(values); // Before the casts can truncate a value.
        return new LeaseLimits(
                (int) values.applyAsLong(LeaseLimit.LEASES),
                (int) values.applyAsLong(LeaseLimit.WAITERS_PER_RESOURCE),
                (int) values.applyAsLong(LeaseLimit.WAITERS),
                (int) values.applyAsLong(LeaseLimit.CLIENTS),
                (int) values.applyAsLong(LeaseLimit.WATCHES),
                (int) values.applyAsLong(LeaseLimit.WATCHES_PER_SESSION),
                (int) values.applyAsLong(LeaseLimit.ANSWERS_PER_CLIENT),
                values.applyAsLong(LeaseLimit.ANSWERS_KEPT_MS));
    }

    /** Returns the value of one limit. */
    public long valueOf(final LeaseLimit limit) {
        return switch (limit) {
            case LEASES -> leases;
            case WAITERS_PER_RESOURCE -> waitersPerResource;
            case WAITERS -> waiters;
            case CLIENTS -> clients;
            case WATCHES -> watches;
            case WATCHES_PER_SESSION -> watchesPerSession;
            case ANSWERS_PER_CLIENT -> answersPerClient;
            case ANSWERS_KEPT_MS -> answersKeptMs;
        };
    }

    private static void check(final ToLongFunction<LeaseLimit> values) {
        final String error = LeaseLimit.flaw(values);
        if (error != null) {
            throw new IllegalArgumentException(error);
        }
    }
}
