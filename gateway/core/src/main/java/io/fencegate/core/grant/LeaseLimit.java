package io.fencegate.core.grant;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/** A configurable limit of the sequencer. Every limit is at least 1. The numeric codes are stable across releases. */
public enum LeaseLimit {
    /** Live leases. */
    LEASES(1, "leases", 10_000_000),
    /** Waiters for one resource; at most {@link #WAITERS}. */
    WAITERS_PER_RESOURCE(2, "waitersPerResource", 10_000_000),
    /** Waiters for all resources. */
    WAITERS(3, "waiters", 10_000_000),
    /** Clients that the sequencer tracks. */
    CLIENTS(4, "clients", 10_000_000),
    /** Active watches. */
    WATCHES(5, "watches", 10_000),
    /** Active watches in one cluster session; at most {@link #WATCHES}. */
    WATCHES_PER_SESSION(8, "watchesPerSession", 10_000),
    /** Responses cached per client to deduplicate retries. */
    ANSWERS_PER_CLIENT(6, "answersPerClient", 10_000_000),
    /** How long an idle client is tracked, in milliseconds of log time. */
    ANSWERS_KEPT_MS(7, "answersKeptMs", 86_400_000);

    private final int code;
    private final String label;
    private final long max;

    LeaseLimit(final int code, final String label, final long max) {
        this.code = code;
        this.label = label;
        this.max = max;
    }

    /** {@return the numeric code used on the wire} */
    public int code() {
        return code;
    }

    /** {@return the display name, in lower camel case} */
    public String label() {
        return label;
    }

    /**
     * Looks up a constant by its code.
     *
     * @param code the encoded value
     * @return the constant, or null if the code is unknown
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
     * Names the limit that causes a refusal, for a message.
     *
     * @param verdict the refusal
     * @return the limit's label, or two if either may be the cause; empty if no limit causes this verdict
     */
    public static String namesBehind(final LeaseVerdict verdict) {
        return switch (verdict) {
            case TOO_MANY_LEASES -> LEASES.label;
            case TOO_MANY_WAITERS -> WAITERS.label;
            case TOO_MANY_WAITERS_FOR_RESOURCE -> WAITERS_PER_RESOURCE.label;
            case TOO_MANY_CLIENTS -> CLIENTS.label;
            case TOO_MANY_WATCHES -> WATCHES.label + " or " + WATCHES_PER_SESSION.label;
            default -> "";
        };
    }

    /**
     * Collects a value for each limit.
     *
     * @param values supplies the value of each limit
     * @return an unmodifiable map in declaration order
     */
    public static Map<LeaseLimit, Long> all(final ToLongFunction<LeaseLimit> values) {
        final Map<LeaseLimit, Long> all = new EnumMap<>(LeaseLimit.class);
        for (final LeaseLimit limit : values()) {
            all.put(limit, values.applyAsLong(limit));
        }
        return Collections.unmodifiableMap(all);
    }

    /**
     * Validates a set of limits.
     *
     * @param values supplies the value of each limit
     * @return a message describing the first invalid value, or null if all are valid
     */
    public static String flaw(final ToLongFunction<LeaseLimit> values) {
        for (final LeaseLimit limit : values()) {
            final long value = values.applyAsLong(limit);
            if (value < 1 || value > limit.max) {
                return "limit out of range: " + limit.label + "=" + value + " min=1 max=" + limit.max;
            }
        }
        final String error = flaw(WAITERS_PER_RESOURCE, WAITERS, values);
        return error == null ? flaw(WATCHES_PER_SESSION, WATCHES, values) : error;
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
