package io.fencegate.cluster.aeron.files;

import io.aeron.archive.checksum.Checksum;
import io.aeron.cluster.ConsensusModule;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.BitUtil;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.UnsafeBuffer;

/** The files of an archive that was killed while it recorded a log. Aeron's own {@code Catalog} writes and reads the catalog. */
final class KilledArchive {
    static final int TERM_LENGTH = 64 * 1024;
    static final int SEGMENT_LENGTH = 2 * TERM_LENGTH;

    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int MTU = 1408;
    private static final int INITIAL_TERM_ID = 7;
    private static final long CATALOG_LENGTH = 4096;

    /** Much shorter than a segment, as in a server. */
    private static final int READ_BUFFER_LENGTH = 16 * 1024;

    private final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(READ_BUFFER_LENGTH));
    private final Checksum checksum = FrameChecksum.recording();
    private final Path directory;
    private final byte[] openCatalog;
    private final Recording log;
    private long end;

    /** The log comes after an empty recording, which is open too. */
    KilledArchive(final Path directory, final long start) throws Exception {
        this.directory = directory;
        end = start;
        try (AutoCloseable catalog = openCatalog()) {
            add(catalog, 0, ConsensusModule.Configuration.snapshotStreamId());
            add(catalog, start, ConsensusModule.Configuration.logStreamId());
        }
        openCatalog = Files.readAllBytes(directory.resolve(CatalogFile.NAME));
        log = new CatalogFile(directory.resolve(CatalogFile.NAME)).recordings().get(1L);
    }

    static boolean isPadding(final byte[] frame) {
        return FrameDescriptor.isPaddingFrame(new UnsafeBuffer(frame), 0);
    }

    long end() {
        return end;
    }

    boolean isAtSegmentEnd() {
        return log.segmentBase(end) == end;
    }

    /** Returns the fragments of the next message, or the padding that ends the term if they do not fit into it. */
    List<byte[]> framesOf(final int messageLength) {
        final int left = (int) (TERM_LENGTH - end % TERM_LENGTH);
        final int payloadMax = MTU - HEADER;
        final int count = Math.max(1, (messageLength + payloadMax - 1) / payloadMax);
        if (aligned(messageLength + count * HEADER) > left) {
            return List.of(frame(end, left, DataHeaderFlyweight.HDR_TYPE_PAD, DataHeaderFlyweight.BEGIN_AND_END_FLAGS));
        }
        final List<byte[]> frames = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            final int length = HEADER + Math.min(payloadMax, messageLength - i * payloadMax);
            final int flags =
                    (i == 0 ? DataHeaderFlyweight.BEGIN_FLAG : 0) | (i == count - 1 ? DataHeaderFlyweight.END_FLAG : 0);
            frames.add(frame(end + (long) i * MTU, length, DataHeaderFlyweight.HDR_TYPE_DATA, flags));
        }
        return frames;
    }

    void append(final byte[] frame) throws IOException {
        writePart(frame, frame.length);
        end += aligned(new UnsafeBuffer(frame).getInt(0));
    }

    void writePart(final byte[] frame, final int length) throws IOException {
        try (RandomAccessFile segment = segment()) {
            segment.setLength(SEGMENT_LENGTH);
            segment.seek(end - log.segmentBase(end));
            segment.write(frame, 0, length);
        }
    }

    void createSegment(final int length) throws IOException {
        try (RandomAccessFile segment = segment()) {
            segment.setLength(length);
        }
    }

    /** Takes the ends out of the catalog again. */
    void reopen() throws IOException {
        Files.write(directory.resolve(CatalogFile.NAME), openCatalog, StandardOpenOption.WRITE);
    }

    /** Adds a recording, and returns its ID. */
    long addSnapshot() throws Exception {
        try (AutoCloseable catalog = openCatalog()) {
            return add(catalog, 0, ConsensusModule.Configuration.snapshotStreamId());
        }
    }

    /** Opens the catalog as a starting archive does, and returns the log's stop position. */
    long stopInAeron() throws Exception {
        try (AutoCloseable catalog = openCatalog()) {
            return (long) call(catalog, "stopPosition", log.id());
        }
    }

    /** Calls a method of Aeron's catalog that changes the log's entry, and takes the recording's ID first. */
    void change(final String method, final Object... arguments) throws Exception {
        try (AutoCloseable catalog = openCatalog()) {
            call(
                    catalog,
                    method,
                    Stream.concat(Stream.of(log.id()), Stream.of(arguments)).toArray());
        }
    }

    private RandomAccessFile segment() throws IOException {
        return new RandomAccessFile(log.segment(directory, end).toFile(), "rw");
    }

    /** Only the header of padding is recorded. */
    private byte[] frame(final long position, final int length, final int type, final int flags) {
        final boolean isData = type == DataHeaderFlyweight.HDR_TYPE_DATA;
        final byte[] frame = new byte[isData ? aligned(length) : HEADER];
        final DataHeaderFlyweight header = new DataHeaderFlyweight(buffer);
        buffer.setMemory(0, frame.length, (byte) 0);
        header.termOffset((int) (position % TERM_LENGTH))
                .termId(INITIAL_TERM_ID + (int) (position / TERM_LENGTH))
                .frameLength(length)
                .flags((short) flags)
                .headerType(type);
        if (isData) {
            buffer.setMemory(HEADER, length - HEADER, (byte) 'x');
            header.sessionId(checksum.compute(buffer.addressOffset(), HEADER, frame.length - HEADER));
        }
        buffer.getBytes(0, frame);
        return frame;
    }

    private AutoCloseable openCatalog() throws ReflectiveOperationException {
        final Constructor<?> constructor = Class.forName("io.aeron.archive.Catalog")
                .getDeclaredConstructor(
                        File.class,
                        FileChannel.class,
                        int.class,
                        long.class,
                        EpochClock.class,
                        Checksum.class,
                        UnsafeBuffer.class);
        constructor.setAccessible(true);
        return (AutoCloseable) constructor.newInstance(
                directory.toFile(), null, 0, CATALOG_LENGTH, SystemEpochClock.INSTANCE, checksum, buffer);
    }

    private static long add(final Object catalog, final long start, final int streamId)
            throws ReflectiveOperationException {
        final String channel = "aeron:ipc";
        return (long) call(
                catalog,
                "addNewRecording",
                start,
                0L,
                INITIAL_TERM_ID,
                SEGMENT_LENGTH,
                TERM_LENGTH,
                MTU,
                1,
                streamId,
                channel,
                channel,
                channel);
    }

    private static Object call(final Object catalog, final String name, final Object... arguments)
            throws ReflectiveOperationException {
        final Method method = Arrays.stream(catalog.getClass().getDeclaredMethods())
                .filter(any -> any.getName().equals(name) && any.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow();
        method.setAccessible(true);
        return method.invoke(catalog, arguments);
    }

    private static int aligned(final int length) {
        return BitUtil.align(length, FrameDescriptor.FRAME_ALIGNMENT);
    }
}
