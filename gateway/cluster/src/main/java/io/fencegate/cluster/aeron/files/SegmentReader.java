package io.fencegate.cluster.aeron.files;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads the messages in the segment files of a stopped archive, without its catalog. Not thread-safe. */
public final class SegmentReader {
    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
    private final ObjIntConsumer<DirectBuffer> handler;

    /** The handler receives each message that begins and ends in one segment, at offset 0, and its length. */
    public SegmentReader(final ObjIntConsumer<DirectBuffer> handler) {
        this.handler = handler;
    }

    /** Lists the segments of all recordings in an archive's directory, in descending order of position. */
    public static List<Path> newestFirst(final Path archive) throws IOException {
        try (Stream<Path> files = Files.list(archive)) {
            return files.filter(file -> file.getFileName().toString().matches("\\d+-\\d{1,18}\\.rec"))
                    .sorted(Comparator.comparingLong(SegmentReader::basePositionOf)
                            .reversed())
                    .toList();
        }
    }

    static long basePositionOf(final Path segment) {
        return Long.parseLong(segment.getFileName().toString().replaceAll("^\\d+-|\\.rec$", ""));
    }

    /** Passes the messages of a segment to the handler, in order. */
    public void scan(final Path segment) throws IOException {
        try (FileChannel channel = FileChannel.open(segment)) {
            final MappedByteBuffer mapped = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
            try {
                scan(new UnsafeBuffer(mapped));
            } finally {
                BufferUtil.free(mapped);
            }
        }
    }

    /** A recording may begin inside a segment, so zeros do not end the scan. */
    private void scan(final UnsafeBuffer frames) {
        final int headerLength = DataHeaderFlyweight.HEADER_LENGTH;
        int length = -1;
        for (int at = 0; at <= frames.capacity() - headerLength; ) {
            final int frameLength = frames.getInt(at, LITTLE_ENDIAN);
            final boolean isFrame = frameLength >= headerLength && frameLength <= frames.capacity() - at;
            if (isFrame && FrameDescriptor.frameType(frames, at) == HeaderFlyweight.HDR_TYPE_DATA) {
                final byte flags = FrameDescriptor.frameFlags(frames, at);
                length = (flags & FrameDescriptor.BEGIN_FRAG_FLAG) == 0 ? length : 0;
                if (length >= 0) {
                    message.putBytes(length, frames, at + headerLength, frameLength - headerLength);
                    length += frameLength - headerLength;
                }
                if ((flags & FrameDescriptor.END_FRAG_FLAG) != 0) {
                    if (length >= 0) {
                        handler.accept(message, length);
                    }
                    length = -1;
                }
            }
            at += BitUtil.align(isFrame ? frameLength : headerLength, FrameDescriptor.FRAME_ALIGNMENT);
        }
    }
}
