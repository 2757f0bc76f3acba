package io.fencegate.client.fetch;

import io.fencegate.client.log.Offsets;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.codecs.FetchModes;

/** Converts between the API's {@link Offsets} and the special offsets of the wire, which cursors use. Thread-safe. */
public final class StartOffsets {
    private StartOffsets() {}

    /** Returns where a caller's read starts. Throws {@link IllegalArgumentException} if the offset is invalid. */
    public static LogPosition positionOf(final long offset) {
        if (offset == Offsets.FIRST) {
            return LogPosition.at(FetchModes.OFFSET_FIRST);
        }
        if (offset == Offsets.NEXT) {
            return LogPosition.at(FetchModes.OFFSET_NEXT);
        }
        if (offset < 0) {
            throw new IllegalArgumentException(
                    "The offset must be 0 or more, Offsets.FIRST or Offsets.NEXT: offset=" + offset);
        }
        return LogPosition.at(offset);
    }

    /** Returns a cursor's offset in the form that {@link #positionOf} accepts. */
    public static long toApi(final long offset) {
        if (offset == FetchModes.OFFSET_FIRST) {
            return Offsets.FIRST;
        }
        return offset == FetchModes.OFFSET_NEXT ? Offsets.NEXT : offset;
    }
}
