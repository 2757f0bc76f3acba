package io.fencegate.core.grant;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * What the sequencer has a limit for. All of them are at least 1. The codes are those of the wire, of snapshots and of
 * counters, and never change their meaning.
 *
 * <p>Immutable; any thread.
 */
public enum LeaseLimit {
    /** Live leases. */
    LEASES(1, "leases", 10_000_000),
    /** Waits for one resource, at most as many as in all. */
    WAITERS_PER_RESOURCE(2, "waitersPerResource", 10_000_000),
    /** Waits in all queues. */
    WAITERS(3, "waiters", 10_000_000),
    /** Clients remembered. */
    CLIENTS(4, "clients", 10_000_000),
    /** Watches that stand; each event is shown to all of them. */
    WATCHES(5, "watches", 10_000),
    /** Watches that stand in one cluster session, at most as many as in all. */
    WATCHES_PER_SESSION(8, "watchesPerSession", 10_000),
    /** Latest answers remembered of one client. */
    ANSWERS_PER_CLIENT(6, "answersPerClient", 10_000_000),
    /** How long a silent client is remembered, in milliseconds of log time. */
    ANSWERS_KEPT_MS(7, "answersKeptMs", 86_400_000);

    private final int code;
    private final String label;
    private final long max;

    LeaseLimit(final int code, final String label, final long max) {
        this.code = code;
        this.label = label;
        this.max = max;
    }

    /** The number that stands for it. @return from 1, without gaps */
    public int code() {
        return code;
    }

    /** The name by which people know it. @return in lowerCamelCase */
    public String label() {
        return label;
    }

    /** The highest value that it may have. @return at least 1 */
    public long max() {
        return max;
    }

    /**
     * The limit of a code.
     *
     * @param code as read from a message or a key
     * @return null where none has this code
     */
    public static LeaseLimit ofCode(final int code) {
        for (final LeaseLimit limit : values()) {
            if (limit.code == code) {
                return limit;
            }
        }
        return null;
    }

    /**
     * One value for each limit.
     *
     * @param values of them
     * @return not to be changed; in the order of the limits
     */
    public static Map<LeaseLimit, Long> all(final ToLongFunction<LeaseLimit> values) {
        final Map<LeaseLimit, Long> all = new EnumMap<>(LeaseLimit.class);
        for (final LeaseLimit limit : values()) {
            all.put(limit, values.applyAsLong(limit));
        }
        return Collections.unmodifiableMap(all);
    }

    /**
     * What is wrong with a set of values.
     *
     * @param values one for each limit
     * @return the first that is out of range, or more than its whole, with name and value; null if they may be
     */
    public static String flaw(final ToLongFunction<LeaseLimit> values) {
        for (final LeaseLimit limit : values()) {
            final long value = values.applyAsLong(limit);
            if (value < 1 || value > limit.max) {
                return "limit out of range: " + limit.label + "=" + value + " min=1 max=" + limit.max;
            }
        }
        final String flaw = flaw(WAITERS_PER_RESOURCE, WAITERS, values);
        return flaw == null ? flaw(WATCHES_PER_SESSION, WATCHES, values) : flaw;
    }

    private static String flaw(final LeaseLimit part, final LeaseLimit whole, final ToLongFunction<LeaseLimit> values) {
        final long ofPart = values.applyAsLong(part);
        final long ofWhole = values.applyAsLong(whole);
        return ofPart <= ofWhole
                ? null
                : "a limit must not exceed the corresponding total: " + part.label + "=" + ofPart + " " + whole.label
                        + "=" + ofWhole;
    }
}
