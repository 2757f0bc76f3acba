package io.fencegate.client.session.reader;

import io.fencegate.client.session.writer.GatewayIdentity;

/**
 * Where a reader continues, and what shows that the history before that is still the one it has seen. Immutable.
 *
 * @param offset of the next record; or one of the special offsets of {@link io.fencegate.codecs.FetchModes}
 * @param incarnation of the resource; 0 if unknown
 * @param generationLast of the record before {@code offset}; 0 if unknown
 * @param positionLast of that record; 0 if unknown
 * @param gateway the journal that was read; null if unknown
 */
public record LogPosition(
        long offset, long incarnation, long generationLast, long positionLast, GatewayIdentity gateway) {
    /** Returns the position of a reader that has seen nothing yet. */
    public static LogPosition at(final long offset) {
        return new LogPosition(offset, 0, 0, 0, null);
    }
}
