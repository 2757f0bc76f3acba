package io.fencegate.journal.fencelog;

import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.internal.Buffers;
import io.fencegate.journal.disk.FileBytes;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.collections.Long2LongHashMap;

/**
 * Internal: what readers still need to know about the records that retention has removed. It says how far each
 * generation got, which shows that a reader's last record was not lost, and which offsets held only chunks of snapshots.
 * It may lack facts, which makes a gateway refuse more, but has no wrong ones.
 *
 * <p>It is the end of the {@code trimmed} file, which earlier releases copy without reading it:
 *
 * <pre>
 *   16 zeros | generation, position ... | incarnation, first offset, end ... | generations 4, runs 4, crc 4, magic 8
 * </pre>
 *
 * <p>Not thread-safe. A lookup does not allocate.
 */
public final class HistorySummary {
    /** "FENCESM1". */
    private static final long MAGIC = 0x314D5345434E4546L;

    private static final int GAP_LENGTH = 16;
    private static final int GENERATION_LENGTH = 2 * Long.BYTES;
    private static final int CHECKSUM_AND_MAGIC_LENGTH = Integer.BYTES + Long.BYTES;
    private static final int FOOTER_LENGTH = 2 * Integer.BYTES + CHECKSUM_AND_MAGIC_LENGTH;
    private static final int LENGTH_MAX = 256 << 20;

    private final Long2LongHashMap reached = new Long2LongHashMap(0);
    private final ChunkRuns chunks = new ChunkRuns();
    private final FenceState resource = new FenceState();

    private HistorySummary() {}

    /**
     * Reads the summary for the current start of history. If that has none, or a damaged one, the resources' last
     * records show how far their generations got.
     */
    public static HistorySummary read(final JournalDirectory directory) {
        final HistorySummary summary = new HistorySummary();
        try (TrimmedHistory history = TrimmedHistory.open(directory)) {
            if (history.checkpoint().position() > 0 && !summary.tryDecode(Path.of(history.file()))) {
                while (history.nextResource(summary.resource)) {
                    summary.reach(summary.resource.lastGeneration(), summary.resource.lastPosition());
                }
            }
            summary.reach(
                    history.checkpoint().generation(), history.checkpoint().position());
        } catch (final IOException e) {
            throw new UncheckedIOException("history cannot be read: directory=" + directory.root(), e);
        }
        return summary;
    }

    private boolean tryDecode(final Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            final long start = startIn(channel);
            if (start < 0) {
                return false;
            }
            final ByteBuffer bytes = readLast(channel, (int) (channel.size() - start));
            final int generations =
                    bytes.position(bytes.capacity() - FOOTER_LENGTH).getInt();
            final int runs = bytes.getInt();
            if (checksumOf(bytes) != bytes.getInt()) {
                return false;
            }
            bytes.position(GAP_LENGTH);
            for (int i = 0; i < generations; i++) {
                reach(bytes.getLong(), bytes.getLong());
            }
            for (int i = 0; i < runs; i++) {
                chunks.add(bytes.getLong(), bytes.getLong(), bytes.getLong());
            }
            return true;
        }
    }

    /** Returns the file offset of the summary in a {@code trimmed} file, or -1 if it has no valid footer. */
    public static long startIn(final FileChannel channel) throws IOException {
        if (channel.size() < FOOTER_LENGTH) {
            return -1;
        }
        final ByteBuffer footer = readLast(channel, FOOTER_LENGTH);
        final int generations = footer.getInt();
        final int runs = footer.getInt();
        final long length = lengthOf(generations, runs);
        final boolean isValid = footer.getLong(FOOTER_LENGTH - Long.BYTES) == MAGIC
                && (generations | runs) >= 0
                && length <= Math.min(channel.size(), LENGTH_MAX);
        return isValid ? channel.size() - length : -1;
    }

    private static ByteBuffer readLast(final FileChannel channel, final int length) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        FileBytes.fill(bytes, channel, channel.size() - length);
        return bytes.clear();
    }

    private static long lengthOf(final long generations, final long runs) {
        return GAP_LENGTH + generations * GENERATION_LENGTH + runs * ChunkRuns.RUN_LENGTH + FOOTER_LENGTH;
    }

    private static int checksumOf(final ByteBuffer bytes) {
        return Buffers.crc(ByteBuffer.wrap(bytes.array(), 0, bytes.capacity() - CHECKSUM_AND_MAGIC_LENGTH));
    }

    /** Returns whether a generation is known to have had a record at this position or a later one. */
    public boolean hasReached(final long generation, final long position) {
        return position <= reached.get(generation);
    }

    public ChunkRuns chunks() {
        return chunks;
    }

    /**
     * Adds a record that is about to be removed.
     *
     * @param table every resource's state just before it
     */
    public void add(final RecordView record, final FenceLedger table) {
        reach(record.generation(), record.position());
        final int handle = record.handle();
        if (record.kind() == RecordView.Kind.WRITE_ACCEPTED
                && (record.flags() & RecordFlags.CHUNK) != 0
                && handle >= 0
                && handle < table.size()) {
            final long offset = table.read(handle, resource).offsetNext();
            chunks.add(offset == 0 ? record.position() : resource.incarnation(), offset, offset + 1);
        }
    }

    private void reach(final long generation, final long position) {
        if (position > reached.get(generation)) {
            reached.put(generation, position);
        }
    }

    /**
     * Appends this summary to a new {@code trimmed} file, and syncs it. After a failure the file is deleted.
     *
     * @param table the file's resources; runs that no longer reach to the first offset of one are left out
     */
    public void appendTo(final Path trimmed, final FenceLedger table) throws IOException {
        dropUselessRuns(table);
        final ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(lengthOf(reached.size(), chunks.count())))
                .order(ByteOrder.LITTLE_ENDIAN)
                .position(GAP_LENGTH);
        reached.forEachLong((generation, position) -> bytes.putLong(generation).putLong(position));
        chunks.encode(bytes);
        bytes.putInt(reached.size()).putInt(chunks.count());
        bytes.putInt(checksumOf(bytes)).putLong(MAGIC).flip();
        try (FileChannel channel = FileChannel.open(trimmed, StandardOpenOption.APPEND)) {
            Buffers.write(bytes, channel);
            channel.force(true);
        } catch (final IOException e) {
            Files.deleteIfExists(trimmed);
            throw e;
        }
    }

    /** Of a resource that is not kept, at most the last record outlives its segment. */
    private void dropUselessRuns(final FenceLedger table) {
        final Long2LongHashMap offsetsFirst = new Long2LongHashMap(Long.MAX_VALUE);
        for (int handle = 0; chunks.count() > 0 && handle < table.size(); handle++) {
            if (table.read(handle, resource).hasRecord() && chunks.has(resource.incarnation())) {
                offsetsFirst.put(
                        resource.incarnation(),
                        resource.isKept() ? resource.offsetTrimmed() : resource.offsetNext() - 1);
            }
        }
        chunks.dropBelow(offsetsFirst::get);
    }
}
