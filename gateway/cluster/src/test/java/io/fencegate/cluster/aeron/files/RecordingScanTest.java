package io.fencegate.cluster.aeron.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.aeron.archive.Archive;
import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.fencegate.cluster.integrity.CorruptFileException;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tells the tail that a kill leaves from damage. */
class RecordingScanTest {
    private static final int SEGMENT = 4096;
    private static final int FRAME = 192;
    private static final int LAST = 2 * FRAME;
    private static final int SECTOR = 512;
    private static final Recording OPEN = new Recording(0, 0, 0, -1, false, 7, SEGMENT, SEGMENT, 1408, 100);

    @TempDir
    private Path archive;

    @Test
    void framesWithAndWithoutTheHeaderCopyAreAccepted() throws IOException {
        assertEquals(3 * FRAME, scan(segment(Checksums.crc32c(), 150)).verify());
        assertEquals(3 * FRAME, scan(segment(FrameChecksum.recording(), 150)).verify());
    }

    @Test
    void noFlippedBitInTheLastFramePassesForATornWrite() throws IOException {
        final byte[] whole = segment(FrameChecksum.recording(), 20);
        for (int bit = 0; bit < FRAME * Byte.SIZE; bit++) {
            // Replay overwrites the stream id.
            if (bit / Integer.SIZE != DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET / Integer.BYTES) {
                final byte[] bytes = whole.clone();
                bytes[LAST + bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
                assertThrows(CorruptFileException.class, scan(bytes)::verify, "bit " + bit);
            }
        }
    }

    @Test
    void aTornLastFrameIsErased() throws IOException {
        final byte[] bytes = segment(FrameChecksum.recording(), 150);
        Arrays.fill(bytes, SECTOR, SEGMENT, (byte) 0);
        final RecordingScan scan = scan(bytes);

        assertEquals(LAST, scan.verify());
        scan.eraseTornFrame();

        Arrays.fill(bytes, LAST, SEGMENT, (byte) 0);
        assertArrayEquals(bytes, Files.readAllBytes(OPEN.segment(archive, 0)));
    }

    @Test
    void aHoleIsNotTheEnd() throws IOException {
        final byte[] bytes = segment(FrameChecksum.recording(), 150);
        Arrays.fill(bytes, FRAME, LAST, (byte) 0);

        assertThrows(CorruptFileException.class, scan(bytes)::verify);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 40})
    void replayReportsAChangedLengthFlagOrPayload(final int offset) {
        final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(SEGMENT));
        buffer.putBytes(0, segment(FrameChecksum.recording(), 150));
        final int[] reports = {0};
        final Checksum replay = FrameChecksum.replay(() -> reports[0]++);
        assertEquals(FrameDescriptor.frameSessionId(buffer, 0), replay.compute(buffer.addressOffset(), 32, FRAME - 32));

        buffer.putByte(offset, (byte) (buffer.getByte(offset) ^ 1));
        replay.compute(buffer.addressOffset(), 32, FRAME - 32);
        Reference.reachabilityFence(buffer);

        assertEquals(1, reports[0]);
    }

    @ParameterizedTest
    @ValueSource(ints = {DataHeaderFlyweight.HDR_TYPE_DATA, DataHeaderFlyweight.HDR_TYPE_PAD})
    void recordingStaysInsideTheArchivesBuffer(final int type) {
        final int length = Archive.Configuration.fileIoMaxLength();
        final UnsafeBuffer memory = new UnsafeBuffer(ByteBuffer.allocateDirect(SEGMENT + length + SEGMENT));
        final Checksum checksum = FrameChecksum.recording();
        final DataHeaderFlyweight header = new DataHeaderFlyweight();
        for (final int offset : new int[] {-FRAME, -32, length - FRAME + 32}) {
            header.wrap(memory, SEGMENT + offset, 32);
            header.frameLength(FRAME)
                    .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
                    .headerType(type);

            assertThrows(
                    IndexOutOfBoundsException.class,
                    () -> checksum.compute(memory.addressOffset() + SEGMENT, offset + 32, FRAME - 32));
            assertEquals(0, header.reservedValue());
        }
    }

    private RecordingScan scan(final byte[] bytes) throws IOException {
        Files.write(OPEN.segment(archive, 0), bytes, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        return new RecordingScan(archive, OPEN);
    }

    /** Three frames; the last one crosses a sector boundary. */
    private static byte[] segment(final Checksum checksum, final int nonZeroLength) {
        final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(SEGMENT));
        final DataHeaderFlyweight header = new DataHeaderFlyweight();
        for (int offset = 0; offset <= LAST; offset += FRAME) {
            header.wrap(buffer, offset, FRAME);
            header.termOffset(offset)
                    .termId(OPEN.initialTermId())
                    .frameLength(FRAME - 10)
                    .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
                    .headerType(DataHeaderFlyweight.HDR_TYPE_DATA);
            header.setMemory(32, nonZeroLength, (byte) 'x');
            header.sessionId(checksum.compute(buffer.addressOffset(), offset + 32, FRAME - 32));
        }
        final byte[] bytes = new byte[SEGMENT];
        buffer.getBytes(0, bytes);
        Reference.reachabilityFence(buffer);
        return bytes;
    }
}
