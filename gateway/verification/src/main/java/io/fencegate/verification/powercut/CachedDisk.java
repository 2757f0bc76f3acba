package io.fencegate.verification.powercut;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.agrona.CloseHelper;

/**
 * A disk with a volatile write cache. A flush makes the cached writes durable, and a power cut keeps random sectors of
 * them. Not thread-safe.
 */
final class CachedDisk implements AutoCloseable {
    /** The unit of an atomic write. */
    static final int SECTOR_LENGTH = 512;

    private final long length;
    private final FileChannel now;
    private final FileChannel platter;
    private final List<Write> cache = new ArrayList<>();

    /** A write that is not flushed. */
    private record Write(long offset, byte[] bytes) {}

    /** Creates an empty disk of a length in bytes, whose contents are kept in a directory. */
    CachedDisk(final Path directory, final long length) throws IOException {
        this.length = length;
        now = make(directory.resolve("now"), length);
        platter = make(directory.resolve("platter"), length);
    }

    private static FileChannel make(final Path file, final long length) throws IOException {
        final FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);
        channel.write(ByteBuffer.allocate(1), length - 1);
        return channel;
    }

    long length() {
        return length;
    }

    /** Reads what was written, flushed or not. */
    void read(final ByteBuffer to, final long offset) throws IOException {
        read(now, to, offset);
    }

    /** Takes a write into the cache. */
    void write(final ByteBuffer from, final long offset) throws IOException {
        final byte[] bytes = new byte[from.remaining()];
        from.get(bytes);
        put(now, ByteBuffer.wrap(bytes), offset);
        cache.add(new Write(offset, bytes));
    }

    /** Makes all cached writes durable. */
    void flush() throws IOException {
        for (final Write write : cache) {
            put(platter, ByteBuffer.wrap(write.bytes()), write.offset());
        }
        cache.clear();
    }

    /** Cuts the power. Each cached sector is stored or lost at random. */
    void cut(final Random random) throws IOException {
        // The share varies, so that some cuts keep nothing and others almost everything.
        final double share = random.nextInt(3) / 2.0 * random.nextDouble();
        for (final Write write : cache) {
            for (int at = 0; at < write.bytes().length; at += SECTOR_LENGTH) {
                if (random.nextDouble() < share) {
                    final int count = Math.min(SECTOR_LENGTH, write.bytes().length - at);
                    put(platter, ByteBuffer.wrap(write.bytes(), at, count), write.offset() + at);
                }
            }
        }
        for (final Write write : cache) {
            final ByteBuffer left = ByteBuffer.allocate(write.bytes().length);
            read(platter, left, write.offset());
            put(now, left.flip(), write.offset());
        }
        cache.clear();
    }

    private static void read(final FileChannel channel, final ByteBuffer to, final long offset) throws IOException {
        for (long at = offset; to.hasRemaining(); ) {
            final int count = channel.read(to, at);
            if (count <= 0) {
                return;
            }
            at += count;
        }
    }

    private static void put(final FileChannel channel, final ByteBuffer bytes, final long offset) throws IOException {
        for (long at = offset; bytes.hasRemaining(); ) {
            at += channel.write(bytes, at);
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(now, platter);
    }
}
