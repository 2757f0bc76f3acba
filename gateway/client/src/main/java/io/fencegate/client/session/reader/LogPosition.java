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
 * @param fingerprint of that record, which a gateway of that generation had; 0 if unknown
 */
public record LogPosition(
        long offset,
        long incarnation,
        long generationLast,
        long positionLast,
        GatewayIdentity gateway,
        long fingerprint) {
    /** Creates a position whose last record has no known fingerprint. */
    public LogPosition(
            final long offset,
            final long incarnation,
            final long generationLast,
            final long positionLast,
            final GatewayIdentity gateway) {
        this(offset, incarnation, generationLast, positionLast, gateway, 0);
    }

    /** Returns the position of a reader that has seen nothing yet. */
    public static LogPosition at(final long offset) {
        return new LogPosition(offset, 0, 0, 0, null);
    }
}
