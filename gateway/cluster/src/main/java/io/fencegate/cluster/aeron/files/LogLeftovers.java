package io.fencegate.cluster.aeron.files;

import io.aeron.protocol.DataHeaderFlyweight;
import io.fencegate.cluster.integrity.StoredBytes;
import io.fencegate.codecs.internal.SyncedFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Data in the log's segments that its catalog entry excludes. A crash leaves it during a truncation or a purge, and so
 * does a write that has failed half way. Once the log is open again, frames after its end would pass for a part of it.
 */
final class LogLeftovers {
    private final Path archive;
    private final Recording log;
    private final List<Path> purged;
    private final List<Path> truncated;
    private final boolean hasTail;

    /** Finds them, and changes no file. */
    LogLeftovers(final Path archive, final Recording log) throws IOException {
        this.archive = archive;
        this.log = log;
        final long first = log.segmentBase(log.start());
        final long last = log.isStopVerified() ? log.segmentBase(log.stop()) : Long.MAX_VALUE;
        final List<Path> segments = SegmentReader.newestFirst(archive).stream()
                .filter(file -> file.getFileName().toString().startsWith(log.id() + "-"))
                .toList();
        purged = segments.stream()
                .filter(file -> SegmentReader.basePositionOf(file) < first)
                .toList();
        truncated = segments.stream()
                .filter(file -> SegmentReader.basePositionOf(file) > last)
                .toList();
        hasTail = log.isStopVerified() && Files.exists(lastSegment()) && !isBlankAtStop();
    }

    /** Returns whether there is anything after a verified stop position. */
    boolean followStop() {
        return hasTail || !truncated.isEmpty();
    }

    void erase() throws IOException {
        for (final List<Path> segments : List.of(purged, truncated)) {
            for (final Path segment : segments) {
                Files.delete(segment);
            }
        }
        if (!truncated.isEmpty()) {
            SyncedFile.sync(archive);
        }
        if (hasTail) {
            try (RandomAccessFile segment = new RandomAccessFile(lastSegment().toFile(), "rw")) {
                segment.setLength(stopOffset());
                segment.setLength(log.segmentLength());
                segment.getChannel().force(true);
            }
        }
    }

    /** A segment that ends at the stop position is not blank there: it has yet to get its length back. */
    private boolean isBlankAtStop() throws IOException {
        try (FileChannel channel = FileChannel.open(lastSegment())) {
            final ByteBuffer header = ByteBuffer.allocate(DataHeaderFlyweight.HEADER_LENGTH);
            return channel.read(header, stopOffset()) > 0 && StoredBytes.isZero(header.flip(), 0, header.limit());
        }
    }

    private Path lastSegment() {
        return log.segment(archive, log.stop());
    }

    private long stopOffset() {
        return log.stop() - log.segmentBase(log.stop());
    }
}
