package io.fencegate.journal.queue;

import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * What is cut of a segment. Immutable.
 *
 * @param file of the segment
 * @param begin offset of its first byte
 * @param end offset behind the last byte in use
 * @param name of its copy
 */
public record SegmentTail(Path file, long begin, long end, String name) {
    /** Space that a copy takes. @return in bytes */
    public long length() {
        return end - begin;
    }

    /**
     * Copies it, so that it outlives the segment.
     *
     * @param directory of the journal
     * @throws IOException if the copy cannot be written: then there is none
     */
    public void keepAside(final JournalDirectory directory) throws IOException {
        Files.createDirectories(directory.aside());
        final Path copy = directory.aside().resolve(name);
        try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ);
                FileChannel out = FileChannel.open(
                        copy,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE)) {
            long at = begin;
            long copied = 1;
            while (at < end && copied > 0) {
                copied = in.transferTo(at, end - at, out);
                at += copied;
            }
            if (at < end) {
                throw new IOException("unexpected end of file: file=" + file + " offset=" + at);
            }
            out.force(true);
        } catch (final IOException e) {
            Files.deleteIfExists(copy);
            throw e;
        }
        JournalDirectory.sync(directory.aside());
        JournalDirectory.sync(directory.root());
    }
}
