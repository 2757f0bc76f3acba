package io.fencegate.cluster.aeron.files;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.integrity.StoredBytes;
import io.fencegate.codecs.internal.Buffers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;

/** Verifies the header and payload of every frame of one recording, and finds its end. Not thread-safe. */
final class RecordingScan {
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int ALIGNMENT = FrameDescriptor.FRAME_ALIGNMENT;
    private static final int SECTOR = 512;

    private final DataHeaderFlyweight header = new DataHeaderFlyweight();
    private final Path archive;
    private final Recording recording;
    private long position;
    private boolean mayContinueMessage = true;
    private int tornLength;

    RecordingScan(final Path archive, final Recording recording) {
        this.archive = archive;
        this.recording = recording;
        position = recording.start();
    }

    /** Returns the position after the last complete frame. Changes no file. */
    long verify() throws IOException {
        boolean hasMore = true;
        while (hasMore && !isAtStop()) {
            hasMore = verifySegment();
        }
        if (!recording.isStopVerified()
                && Files.exists(recording.segment(archive, position + recording.segmentLength()))) {
            throw damaged("frames are missing before the next segment");
        }
        // A truncation lowers the stop position first, and has erased nothing while the checksum does not cover it.
        if (recording.isStopVerified() ? position != recording.stop() : position < recording.stop()) {
            throw damaged(
                    archive.resolve(CatalogFile.NAME) + " expects the end at " + recording.stop() + ", but it is");
        }
        return position;
    }

    /** Erases a last frame whose write was interrupted, and therefore never acknowledged. */
    void eraseTornFrame() throws IOException {
        if (tornLength == 0) {
            return;
        }
        final Path segment = recording.segment(archive, position);
        final long offset = position - recording.segmentBase(position);
        // Appends will reuse these blocks. Once they hold zeros, a failed write of them can no longer be detected.
        FileRewrite.rewrite(segment, offset, offset + tornLength);
        try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            Buffers.write(ByteBuffer.allocate(tornLength), channel, offset);
            channel.force(false);
        }
    }

    private boolean isAtStop() {
        return recording.isStopVerified() && position >= recording.stop();
    }

    private boolean verifySegment() throws IOException {
        final Path file = recording.segment(archive, position);
        final long base = recording.segmentBase(position);
        final long length = file.toFile().length();
        if (length == 0 && !recording.isStopVerified()) {
            // A kill can precede the creation of a segment. The caller knows how far the recording must reach.
            return false;
        }
        // A truncation shortens the last segment, and then gives it its length back.
        final boolean endsAtStop = recording.isLog() && recording.isStopVerified() && base + length == recording.stop();
        if (length != recording.segmentLength() && !endsAtStop) {
            throw damaged("the segment is missing or has the wrong length");
        }
        try (FileChannel channel = FileChannel.open(file)) {
            final MappedByteBuffer bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, length);
            try {
                while (position < base + length && !isAtStop()) {
                    if (!verifyFrame(bytes, (int) (position - base))) {
                        return false;
                    }
                }
                return true;
            } finally {
                BufferUtil.free(bytes);
            }
        }
    }

    /** Advances over one frame; returns false at the end of the data. */
    private boolean verifyFrame(final ByteBuffer bytes, final int offset) {
        header.wrap(bytes, offset, HEADER);
        if (header.frameLength() == 0 && StoredBytes.isZero(bytes, offset, bytes.capacity())) {
            return false;
        }
        if (!isHeaderAtPosition()) {
            throw damaged("invalid frame header");
        }
        final int length = BitUtil.align(header.frameLength(), ALIGNMENT);
        if (header.headerType() == DataHeaderFlyweight.HDR_TYPE_PAD) {
            if (!StoredBytes.isZero(bytes, offset + HEADER, offset + length)) {
                throw damaged("a padding frame holds data");
            }
        } else if (!isDataHeader() || !StoredBytes.isZero(bytes, offset + header.frameLength(), offset + length)) {
            throw damaged("invalid frame header or alignment bytes");
        } else if (StoredBytes.crc(bytes, offset + HEADER, length - HEADER) != header.sessionId()) {
            if (!recording.isOpen() || !isTorn(bytes, offset, length)) {
                throw damaged("checksum mismatch");
            }
            tornLength = length;
            return false;
        }
        mayContinueMessage = (header.flags() & DataHeaderFlyweight.END_FLAG) == 0;
        position += length;
        return true;
    }

    private boolean isHeaderAtPosition() {
        final int termOffset = (int) (position % recording.termLength());
        return header.frameLength() >= HEADER
                && header.frameLength() <= recording.termLength() - termOffset
                && header.version() == DataHeaderFlyweight.CURRENT_VERSION
                && header.termOffset() == termOffset
                && header.termId() == recording.initialTermId() + (int) (position / recording.termLength());
    }

    private boolean isDataHeader() {
        final int flags = header.flags();
        return header.headerType() == DataHeaderFlyweight.HDR_TYPE_DATA
                && FrameChecksum.matchesCopy(header)
                && ((flags & DataHeaderFlyweight.BEGIN_FLAG) != 0 || mayContinueMessage)
                && ((flags & DataHeaderFlyweight.END_FLAG) != 0 || header.frameLength() == recording.mtu());
    }

    /**
     * A frame is torn if only zeros follow a sector boundary in it, and no wrong length or flipped bit explains its
     * CRC.
     */
    private boolean isTorn(final ByteBuffer bytes, final int offset, final int length) {
        final int boundary = (offset + length - 1) / SECTOR * SECTOR;
        if (length > recording.mtu() || boundary <= offset || !StoredBytes.isZero(bytes, boundary, bytes.capacity())) {
            return false;
        }
        final byte[] payload = new byte[length - HEADER];
        bytes.get(offset + HEADER, payload);
        final ByteBuffer trial = ByteBuffer.wrap(payload);
        for (int prefix = ALIGNMENT; prefix <= payload.length; prefix += ALIGNMENT) {
            if (Integer.bitCount(StoredBytes.crc(trial, 0, prefix) ^ header.sessionId()) <= 1) {
                return false;
            }
        }
        for (int bit = 0; bit < (boundary - offset - HEADER) * Byte.SIZE; bit++) {
            final byte mask = (byte) (1 << bit % Byte.SIZE);
            payload[bit / Byte.SIZE] ^= mask;
            if (StoredBytes.crc(trial, 0, payload.length) == header.sessionId()) {
                return false;
            }
            payload[bit / Byte.SIZE] ^= mask;
        }
        return true;
    }

    private CorruptFileException damaged(final String reason) {
        return new CorruptFileException(recording.segment(archive, position), reason + " at position " + position);
    }
}
