package io.fencegate.replica.transfer;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentLocator;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.BitUtil;

/**
 * Sends a consistent copy of a journal that is being written: first the checkpoint and fence log, and then the segments
 * up to a record that is at least as new as anything those files refer to. If a checkpoint or retention removes a file
 * meanwhile, the copy fails, and the next attempt reuses what has arrived.
 */
final class JournalSender {
    private static final int DOCUMENT_LENGTH_MASK = 0x3FFF_FFFF;

    private final byte[] chunk = new byte[Transfer.CHUNK_LENGTH];
    private final JournalDirectory journal;
    private final DataInputStream in;
    private final DataOutputStream out;

    JournalSender(final Path directory, final DataInputStream in, final DataOutputStream out) {
        journal = new JournalDirectory(directory);
        this.in = in;
        this.out = out;
    }

    void send(final Donor donor) throws IOException {
        sendFilesIn(journal.root());
        final long locator = donor.lastLocator();
        final int lastSegment = SegmentLocator.segment(locator);
        for (final long generation : journal.generations()) {
            for (final int segment : journal.segments(generation)) {
                if (generation < donor.generation() || segment < lastSegment) {
                    sendFilesIn(journal.segment(generation, segment));
                }
            }
        }
        final Path last = journal.segmentFile(donor.generation(), lastSegment);
        sendFile(last.resolveSibling("metadata.cq4t"), Long.MAX_VALUE);
        sendFile(last, endOfDocument(last, SegmentLocator.offset(locator)));
        out.writeUTF("");
        out.flush();
    }

    private void sendFilesIn(final Path directory) throws IOException {
        final List<Path> files;
        try (Stream<Path> listed = Files.list(directory)) {
            files = listed.sorted().toList();
        }
        for (final Path file : files) {
            sendFile(file, Long.MAX_VALUE);
        }
    }

    private void sendFile(final Path file, final long lengthMax) throws IOException {
        final String name = journal.root().relativize(file).toString();
        if (!Transfer.FILE_NAME.matcher(name).matches()) {
            return;
        }
        final long length = Math.min(Files.size(file), lengthMax);
        out.writeUTF(name);
        out.writeLong(length);
        out.flush();
        final long checksum = in.readLong();
        final boolean isNeeded = checksum == Transfer.NO_FILE || checksum != Transfer.checksum(file, length);
        out.writeBoolean(isNeeded);
        if (isNeeded) {
            sendChunks(file, length);
        }
    }

    /** A segment may get shorter meanwhile, when its unused space is released. */
    private void sendChunks(final Path file, final long length) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            long left = length;
            int count;
            do {
                count = bytes.readNBytes(chunk, 0, (int) Math.min(left, chunk.length));
                out.writeInt(count);
                out.write(chunk, 0, count);
                left -= count;
            } while (count > 0);
        }
    }

    private static long endOfDocument(final Path segment, final long offset) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "r")) {
            file.seek(offset);
            final int length = Integer.reverseBytes(file.readInt()) & DOCUMENT_LENGTH_MASK;
            return offset + Integer.BYTES + BitUtil.align(length, Integer.BYTES);
        }
    }
}
