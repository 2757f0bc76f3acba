package io.fencegate.cluster.aeron.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.protocol.DataHeaderFlyweight;
import io.fencegate.testsupport.Bytecode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Segments with Aeron's file names and frame headers. */
class SegmentReaderTest {
    private static final int FRAME = 64;

    @TempDir
    Path archive;

    @Test
    void segmentsAreListedInDescendingOrderOfPosition() throws IOException {
        final Path older = Files.createFile(segmentAt(9));
        final Path newer = Files.createFile(segmentAt(10));
        Files.createFile(archive.resolve(CatalogFile.NAME));

        assertEquals(List.of(newer, older), SegmentReader.newestFirst(archive));
    }

    @Test
    void fragmentsAreJoinedAndAMessageFromAnEarlierSegmentIsSkipped() throws IOException {
        final byte[] segment = new byte[8 * FRAME];
        putFrame(segment, 0, DataHeaderFlyweight.END_FLAG, "rest");
        putFrame(segment, 2 * FRAME, DataHeaderFlyweight.BEGIN_FLAG, "two ");
        putFrame(segment, 3 * FRAME, DataHeaderFlyweight.END_FLAG, "parts");
        putFrame(segment, 4 * FRAME, DataHeaderFlyweight.BEGIN_AND_END_FLAGS, "whole");
        final List<String> messages = new ArrayList<>();

        new SegmentReader((message, length) -> messages.add(message.getStringWithoutLengthAscii(0, length)))
                .scan(Files.write(segmentAt(0), segment));

        assertEquals(List.of("two parts", "whole"), messages);
    }

    /** Takes the name from {@code Archive.segmentFileName}, which is package-private. */
    private Path segmentAt(final long position) {
        return archive.resolve(Bytecode.text("io.aeron.archive.Archive", "\1-\1", position));
    }

    private static void putFrame(final byte[] segment, final int offset, final short flags, final String payload) {
        final DataHeaderFlyweight frame = new DataHeaderFlyweight();
        frame.wrap(segment, offset, FRAME);
        frame.flags(flags)
                .headerType(DataHeaderFlyweight.HDR_TYPE_DATA)
                .frameLength(DataHeaderFlyweight.HEADER_LENGTH + payload.length());
        frame.putStringWithoutLengthAscii(DataHeaderFlyweight.HEADER_LENGTH, payload);
    }
}
