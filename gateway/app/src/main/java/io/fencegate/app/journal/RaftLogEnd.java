package io.fencegate.app.journal;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.cluster.client.AeronCluster;
import io.fencegate.cluster.aeron.files.SegmentReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

/**
 * Finds the journal position at which a stopped member's Raft log ends. The log makes a write durable, so after power
 * loss it may have acknowledged records that no member's journal has. The entry format is in
 * {@code docs/internals/replication.md}.
 */
final class RaftLogEnd {
    private static final int ENTRY_FORMAT = 0x4647_0201;
    private static final int ENTRY = AeronCluster.SESSION_HEADER_LENGTH;
    private static final int JOURNAL_ID = ENTRY + 8;
    private static final int PREVIOUS_POSITION = ENTRY + 16;
    private static final int RECORDS = ENTRY + 32;
    private static final int RECORD_LENGTH = 4;

    private final long journalId;
    private long position;

    private RaftLogEnd(final long journalId) {
        this.journalId = journalId;
    }

    /** Returns the position of the last record that the log's last entry has or follows; 0 if there is no entry. */
    static long of(final Path member, final long journalId) throws IOException {
        final RaftLogEnd end = new RaftLogEnd(journalId);
        final SegmentReader reader = new SegmentReader(end::onMessage);
        final List<Path> segments = SegmentReader.newestFirst(member.resolve("archive"));
        for (int i = 0; i < segments.size() && end.position == 0; i++) {
            reader.scan(segments.get(i));
        }
        return end.position;
    }

    private void onMessage(final DirectBuffer message, final int length) {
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
