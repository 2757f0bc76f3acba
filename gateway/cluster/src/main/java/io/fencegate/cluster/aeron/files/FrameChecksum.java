package io.fencegate.cluster.aeron.files;

import io.aeron.archive.Archive;
import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.protocol.DataHeaderFlyweight;
import java.nio.ByteOrder;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Aeron's CRC-32C of a frame's payload, plus protection for the header, which that CRC omits. Recording copies the
 * header's first word (length, version, flags, type) into its unused reserved value. The CRC itself is unchanged, so
 * Aeron's tools and older nodes read the same files. Frames recorded by older nodes have a reserved value of 0.
 *
 * <p>It relies on {@code RecordingWriter} and {@code ReplaySession} passing a payload that follows its header. No
 * upstream issue is known.
 *
 * <p>The checksums run on the archive thread, and allocate only for a catalog entry.
 */
public final class FrameChecksum {
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;

    private FrameChecksum() {}

    /**
     * Returns a checksum for recording, which also fills in the reserved value in the archive's private buffer, and
     * the {@link EntryBackup} of a catalog entry.
     *
     * <p>It throws {@link IndexOutOfBoundsException} for a frame that is not wholly in that buffer. Aeron passes such
     * frames if it has to find the end of a recording; its pull request 2217 adds the same check.
     */
    public static Checksum recording() {
        final Checksum crc = Checksums.crc32c();
        final DataHeaderFlyweight header = new DataHeaderFlyweight();
        final int bufferLength = Archive.Configuration.fileIoMaxLength();
        return (address, offset, length) -> {
            if (offset < HEADER) {
                throw new IndexOutOfBoundsException("a frame begins before the archive's buffer: offset=" + offset);
            }
            header.wrap(address + offset - HEADER, HEADER);
            // Catalog entries pass through here too. Their header has the same length, and 0 in place of flags and
            // type.
            final boolean isData = header.headerType() == DataHeaderFlyweight.HDR_TYPE_DATA;
            if (isData || header.flags() != 0) {
                Objects.checkFromIndexSize(offset, length, bufferLength);
            }
            if (isData) {
                header.reservedValue(firstWord(header));
            } else if (header.flags() == 0) {
                EntryBackup.store(new UnsafeBuffer(address + offset - HEADER, HEADER + header.frameLength()));
            }
            return crc.compute(address, offset, length);
        };
    }

    /**
     * Returns a checksum for replay, which differs from the recorded one if the payload or header has changed.
     *
     * @param onDamage called before the archive aborts the replay of a damaged frame
     */
    public static Checksum replay(final Runnable onDamage) {
        final Checksum crc = Checksums.crc32c();
        final DataHeaderFlyweight header = new DataHeaderFlyweight();
        return (address, offset, length) -> {
            header.wrap(address + offset - HEADER, HEADER);
            final int recorded = header.sessionId();
            if (matchesCopy(header) && crc.compute(address, offset, length) == recorded) {
                return recorded;
            }
            onDamage.run();
            return ~recorded;
        };
    }

    static boolean matchesCopy(final DataHeaderFlyweight header) {
        return header.reservedValue() == 0 || header.reservedValue() == firstWord(header);
    }

    private static long firstWord(final DataHeaderFlyweight header) {
        return header.getLong(0, ByteOrder.LITTLE_ENDIAN);
    }
}
