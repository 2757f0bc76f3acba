package io.fencegate.app.audit;

/**
 * The records that a query asks for.
 *
 * @param from the first position, from 1
 * @param to the last position, or {@link Long#MAX_VALUE}
 * @param times the range of times
 * @param resource the only name, or null
 * @param prefix the start of all names, or an empty string
 * @param isIncidents whether only refusals and gateway starts are wanted
 */
record Selection(long from, long to, TimeOptions times, String resource, String prefix, boolean isIncidents) {
    boolean includes(final String name) {
        return name.startsWith(prefix) && (resource == null || name.equals(resource));
    }

    boolean includes(final long position, final long timestampNs) {
        return position >= from && position <= to && times.contains(timestampNs);
    }
}
