package io.fencegate.journal.index.segment;

import io.fencegate.codecs.internal.Buffers;
import io.fencegate.journal.disk.Background;
import io.fencegate.journal.disk.FileBytes;
import io.fencegate.journal.disk.FileSpace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.agrona.BufferUtil;
import org.agrona.checksum.Crc32c;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes index files, and reads them through a cache of verified blocks. The files are never synced: a torn one fails
 * its checksums like a damaged one.
 *
 * <pre>
 *   0                         4088                                       4092           4096
 *  +-------------------------+------------------------------------------+--------------+
 *  | 511 longs of the index  | their CRC-32C, XOR the segment's salt    | block number |
 *  +-------------------------+------------------------------------------+--------------+
 * </pre>
 */
final class IndexFiles implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(IndexFiles.class);

    private static final int BLOCK_LENGTH = 4096;
    private static final int BLOCK_WORDS = BLOCK_LENGTH / Long.BYTES - 1;
    private static final int TRAILER = BLOCK_WORDS * Long.BYTES;
    private static final int BLOCKS_PER_WRITE = 16;
    private static final int CACHED_BLOCKS = 1024;
    private static final int CACHE_ID_STRIDE = 611;

    private final ByteBuffer bytes = ByteBuffer.allocateDirect(BLOCKS_PER_WRITE * BLOCK_LENGTH);
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final LongArray cache = new LongArray();

    /** The cache ID and number of the block in each slot of the cache. */
    private final long[] tags = new long[CACHED_BLOCKS];

    private final Path directory;
    private final OpenFiles openFiles;
    private final long freeFloorBytes;
    private int cacheIdLast;

    IndexFiles(final Path directory, final OpenFiles openFiles, final long freeFloorBytes) {
        this.directory = directory;
        this.openFiles = openFiles;
        this.freeFloorBytes = freeFloorBytes;
    }

    Path path(final long positionFirst) {
        return directory.resolve(String.format(Locale.ROOT, "%012d.idx", positionFirst));
    }

    /** Returns a number that distinguishes one index's blocks from those of all others. */
    int newCacheId() {
        return ++cacheIdLast;
    }

    /** Makes a word available to {@link #cached}. Returns false if its block is missing or damaged. */
    boolean tryLoad(final IndexedSegment segment, final int cacheId, final int word) {
        final int block = word / BLOCK_WORDS;
        final int slot = slotOf(cacheId, block);
        if (tags[slot] == SegmentIndex.pair(cacheId, block)) {
            return true;
        }
        if (!tryRead(segment, block)) {
            openFiles.close(segment.indexFile());
            return false;
        }
        cache.growTo((slot + 1) * BLOCK_WORDS);
        for (int i = 0; i < BLOCK_WORDS; i++) {
            cache.set(slot * BLOCK_WORDS + i, buffer.getLong(i * Long.BYTES, ByteOrder.LITTLE_ENDIAN));
        }
        tags[slot] = SegmentIndex.pair(cacheId, block);
        return true;
    }

    long cached(final int cacheId, final int word) {
        return cache.get(slotOf(cacheId, word / BLOCK_WORDS) * BLOCK_WORDS + word % BLOCK_WORDS);
    }

    private static int slotOf(final int cacheId, final int block) {
        return cacheId * CACHE_ID_STRIDE + block & CACHED_BLOCKS - 1;
    }

    private boolean tryRead(final IndexedSegment segment, final int block) {
        try {
            final FileChannel channel = openFiles.channel(segment.indexFile());
            return FileBytes.fill(bytes.clear().limit(BLOCK_LENGTH), channel, (long) block * BLOCK_LENGTH)
                            == BLOCK_LENGTH
                    && buffer.getLong(TRAILER, ByteOrder.LITTLE_ENDIAN) == trailerOf(segment, block, 0);
        } catch (final IOException unreadable) {
            // Whatever the cause, the segment has the same information.
            return false;
        }
    }

    private long trailerOf(final IndexedSegment segment, final int block, final int offset) {
        final int crc = Crc32c.INSTANCE.compute(buffer.addressOffset(), offset, TRAILER);
        return SegmentIndex.pair(block, crc ^ segment.salt());
    }

    /** Writes a segment's index file, unless that would use the disk reserve. */
    void write(final IndexedSegment segment, final LongArray words) throws IOException {
        final int blocks = (words.size() + BLOCK_WORDS - 1) / BLOCK_WORDS;
        FileSpace.check(directory.getParent(), (long) blocks * BLOCK_LENGTH, freeFloorBytes);
        if (Files.notExists(directory)) {
            Files.createDirectory(directory);
        }
        final Path path = segment.indexFile();
        openFiles.close(path);
        Files.deleteIfExists(path);
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (int first = 0; first < blocks; first += BLOCKS_PER_WRITE) {
                final int count = Math.min(BLOCKS_PER_WRITE, blocks - first);
                for (int i = 0; i < count; i++) {
                    encode(segment, words, first + i, i * BLOCK_LENGTH);
                }
                Background.rest();
                bytes.clear().limit(count * BLOCK_LENGTH);
                Buffers.write(bytes, channel);
            }
        } catch (final IOException e) {
            Files.deleteIfExists(path);
            throw e;
        }
    }

    private void encode(final IndexedSegment segment, final LongArray words, final int block, final int offset) {
        for (int i = 0; i < BLOCK_WORDS; i++) {
            final int word = block * BLOCK_WORDS + i;
            buffer.putLong(offset + i * Long.BYTES, word < words.size() ? words.get(word) : 0, ByteOrder.LITTLE_ENDIAN);
        }
        buffer.putLong(offset + TRAILER, trailerOf(segment, block, offset), ByteOrder.LITTLE_ENDIAN);
    }

    /** Deletes the index files of segments that the journal no longer has. */
    void deleteAllBut(final List<IndexedSegment> segments) {
        final Set<Path> needed =
                segments.stream().map(IndexedSegment::indexFile).collect(Collectors.toSet());
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(directory, "*.idx")) {
            for (final Path path : paths) {
                if (!needed.contains(path)) {
                    Files.deleteIfExists(path);
                }
            }
        } catch (final NoSuchFileException none) {
            return;
        } catch (final IOException | DirectoryIteratorException e) {
            LOGGER.warn("cannot delete outdated index files: directory={} cause={}", directory, e.toString());
        }
    }

    @Override
    public void close() {
        cache.close();
        buffer.wrap(0, 0);
        BufferUtil.free(bytes);
    }
}
