package io.fencegate.verification.simulator.fetch;

import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.verification.simulator.environment.Stream;

/**
 * A {@code Fetch} message. The wire schema describes its fields. Immutable.
 *
 * @param replies the way back to the reader
 * @param responseCountMax stands for the limit on a response's length, and is short enough to end inside batches
 */
public record FetchRequest(
        Stream replies,
        String resource,
        long offset,
        long incarnation,
        long generationLast,
        long positionLast,
        int countMax,
        int responseCountMax,
        int waitMs,
        int flags) {
    /** Returns the request that a cursor wants to send. */
    public static FetchRequest of(
            final Stream replies, final String resource, final FetchCursor cursor, final int responseCountMax) {
        return new FetchRequest(
                replies,
                resource,
                cursor.recordOffset(),
                cursor.incarnation(),
                cursor.generationLast(),
                cursor.positionLast(),
                cursor.countMax(),
                responseCountMax,
                cursor.waitMs(),
                cursor.flags());
    }
}
