package io.fencegate.cluster.aeron.files;

import io.aeron.Aeron;
import io.aeron.cluster.RecordingLog;
import io.aeron.logbuffer.FrameDescriptor;
import io.fencegate.core.grant.Token;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** An entry of Aeron's {@code recording.log}: a leadership term, or one part of a snapshot. Immutable. */
record IndexEntry(long recordingId, long term, long base, long position, long timestamp, int serviceId, int type) {
    static final int LENGTH = 64;

    /** Decodes the complete entries, in file order. */
    static List<IndexEntry> decode(final ByteBuffer file) {
        final List<IndexEntry> entries = new ArrayList<>();
        for (int offset = 0; offset + LENGTH <= file.capacity(); offset += LENGTH) {
            final ByteBuffer entry = file.slice(offset, LENGTH).order(ByteOrder.LITTLE_ENDIAN);
            entries.add(new IndexEntry(
                    entry.getLong(RecordingLog.RECORDING_ID_OFFSET),
                    entry.getLong(RecordingLog.LEADERSHIP_TERM_ID_OFFSET),
                    entry.getLong(RecordingLog.TERM_BASE_LOG_POSITION_OFFSET),
                    entry.getLong(RecordingLog.LOG_POSITION_OFFSET),
                    entry.getLong(RecordingLog.TIMESTAMP_OFFSET),
                    entry.getInt(RecordingLog.SERVICE_ID_OFFSET),
                    entry.getInt(RecordingLog.ENTRY_TYPE_OFFSET)));
        }
        return entries;
    }

    boolean isTerm() {
        return type == RecordingLog.ENTRY_TYPE_TERM;
    }

    boolean isSnapshot() {
        return type == RecordingLog.ENTRY_TYPE_SNAPSHOT;
    }

    boolean isInvalidatedSnapshot() {
        return type == (RecordingLog.ENTRY_TYPE_SNAPSHOT | RecordingLog.ENTRY_TYPE_INVALID_FLAG);
    }

    boolean isWellFormed() {
        return (isTerm() || isSnapshot() || isInvalidatedSnapshot())
                && term >= 0
                && term <= Token.TERM_MAX
                && isPosition(base)
                && (isPosition(position) || isTerm() && position == Aeron.NULL_VALUE)
                && (serviceId == Aeron.NULL_VALUE || serviceId == 0 && !isTerm());
    }

    IndexEntry endingAt(final long end) {
        return new IndexEntry(recordingId, term, base, end, timestamp, serviceId, type);
    }

    static boolean isPosition(final long value) {
        return value >= 0 && value % FrameDescriptor.FRAME_ALIGNMENT == 0;
    }
}
