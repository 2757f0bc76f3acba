package io.fencegate.journal.queue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Where a segment's records start. Immutable.
 *
 * @param id the segment
 * @param salt of its records' checksums
 * @param fileOffset of its first record's document
 * @param position of its first record
 */
public record SegmentStart(SegmentId id, int salt, long fileOffset, long position) {
    /** Reads a segment's start. Returns null if the segment is missing or empty, or its start is damaged. */
    public static SegmentStart read(final JournalDirectory directory, final SegmentId id) {
        final Path path = directory.segmentFile(id.generation(), id.number());
        final RecordView record = new RecordView();
        try (SegmentFile file = SegmentFile.forReads(path, id)) {
            return file.next(record) && record.isIntact()
                    ? new SegmentStart(id, file.salt(), file.recordOffset(), record.position())
                    : null;
        } catch (final NoSuchFileException removed) {
            return null;
        } catch (final IOException e) {
            throw new UncheckedIOException("segment cannot be read: file=" + path, e);
        }
    }
}
