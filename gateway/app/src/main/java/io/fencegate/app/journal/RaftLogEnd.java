package io.fencegate.app.journal;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Finds the journal position at which a stopped member's Raft log ends. The log makes a write durable, so after power
 * loss it may have acknowledged records that no member's journal has. The entry format is in
 * {@code docs/replication-internals.md}.
 */
final class RaftLogEnd {
    private static final int ENTRY_FORMAT = 0x4647_0201;
    private static final int ENTRY = AeronCluster.SESSION_HEADER_LENGTH;
    private static final int JOURNAL_ID = ENTRY + 8;
    private static final int PREVIOUS_POSITION = ENTRY + 16;
    private static final int RECORDS = ENTRY + 32;
    private static final int RECORD_LENGTH = 4;

    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
    private final long journalId;
    private int length = -1;
    private long position;

    private RaftLogEnd(final long journalId) {
        this.journalId = journalId;
    }

    /** Returns the position of the last record that the log's last entry has or follows; 0 if there is no entry. */
    static long of(final Path member, final long journalId) throws IOException {
        final RaftLogEnd end = new RaftLogEnd(journalId);
        final List<Path> segments;
        try (Stream<Path> files = Files.list(member.resolve("archive"))) {
            segments = files.filter(file -> file.getFileName().toString().matches("\\d+-\\d{1,18}\\.rec"))
                    .sorted(Comparator.comparingLong(RaftLogEnd::basePositionOf).reversed())
                    .toList();
        }
        for (int i = 0; i < segments.size() && end.position == 0; i++) {
            end.scan(segments.get(i));
        }
        return end.position;
    }

    private static long basePositionOf(final Path segment) {
        return Long.parseLong(segment.getFileName().toString().replaceAll("^\\d+-|\\.rec$", ""));
    }

    private void scan(final Path segment) throws IOException {
        try (FileChannel channel = FileChannel.open(segment)) {
            final MappedByteBuffer mapped = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
            try {
                scan(new UnsafeBuffer(mapped));
            } finally {
                BufferUtil.free(mapped);
            }
        }
    }

    /** A recording may begin inside a segment, so zeros do not end the scan. */
    private void scan(final UnsafeBuffer frames) {
        final int headerLength = DataHeaderFlyweight.HEADER_LENGTH;
        length = -1;
        for (int at = 0; at <= frames.capacity() - headerLength; ) {
            final int frameLength = frames.getInt(at, LITTLE_ENDIAN);
            final boolean isFrame = frameLength >= headerLength && frameLength <= frames.capacity() - at;
            if (isFrame && FrameDescriptor.frameType(frames, at) == HeaderFlyweight.HDR_TYPE_DATA) {
                final byte flags = FrameDescriptor.frameFlags(frames, at);
                length = (flags & FrameDescriptor.BEGIN_FRAG_FLAG) == 0 ? length : 0;
                if (length >= 0) {
                    message.putBytes(length, frames, at + headerLength, frameLength - headerLength);
                    length += frameLength - headerLength;
                }
                if ((flags & FrameDescriptor.END_FRAG_FLAG) != 0) {
                    onMessage();
                    length = -1;
                }
            }
            at += BitUtil.align(isFrame ? frameLength : headerLength, FrameDescriptor.FRAME_ALIGNMENT);
        }
    }

    private void onMessage() {
        if (length < RECORDS
                || message.getInt(ENTRY, LITTLE_ENDIAN) != ENTRY_FORMAT
                || message.getLong(JOURNAL_ID, LITTLE_ENDIAN) != journalId) {
            return;
        }
        position = message.getLong(PREVIOUS_POSITION, LITTLE_ENDIAN);
        for (long at = RECORDS; at + Long.BYTES <= length; position++) {
            final long recordLength = message.getInt((int) at + RECORD_LENGTH, LITTLE_ENDIAN);
            at += BitUtil.align(Math.max(1, recordLength), Long.BYTES);
        }
    }
}
