package io.fencegate.codecs.packed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.WireLimits;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The bytes of the packed lists, and that no length leads a reader out of one. */
class PackedListTest {
    private static final UnsafeBuffer TEXT = new UnsafeBuffer("-hi".getBytes(StandardCharsets.US_ASCII));

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[WireLimits.MESSAGE_LENGTH_MAX]);

    @Test
    void appendRecordsHaveTheAgreedBytes() {
        final int end = AppendRecords.put(buffer, AppendRecords.put(buffer, 3, -2, TEXT, 1, 2), 0, TEXT, 0, 0);
        assertEquals("feffffff" + "02000000" + "6869" + "00000000" + "00000000", hex(end));

        final AppendRecords records = new AppendRecords();
        assertEquals(2, records.wrap(buffer, 3, end - 3));
        assertEquals(2, records.bodiesLength());
        for (int pass = 0; pass < 2; pass++) {
            assertTrue(records.next());
            assertEquals(-2, records.payloadCrc());
            assertEquals("hi", buffer.getStringWithoutLengthAscii(records.payloadOffset(), records.payloadLength()));
            assertTrue(records.next());
            assertEquals(0, records.payloadLength());
            assertFalse(records.next());
            records.rewind();
        }
    }

    @Test
    void fetchedRecordsHaveTheAgreedBytes() {
        final int end = new FetchedRecords.Encoder()
                .wrap(buffer, 3)
                .token(1)
                .sequence(2)
                .generation(3)
                .position(4)
                .timestampNs(5)
                .batchIndex(6)
                .batchCount(0x8007)
                .flags(0x88)
                .payloadCrc(9)
                .payload(TEXT, 1, 2);
        assertEquals(longs(5) + "0600" + "0780" + "88" + "09000000" + "02000000" + "6869", hex(end));

        final FetchedRecords read = new FetchedRecords();
        assertEquals(1, read.wrap(buffer, 3, end - 3));
        assertTrue(read.next());
        assertEquals(
                List.of(1L, 2L, 3L, 4L, 5L),
                List.of(read.token(), read.sequence(), read.generation(), read.position(), read.timestampNs()));
        assertEquals(
                List.of(6, 0x8007, 0x88, 9),
                List.of(read.batchIndex(), read.batchCount(), read.flags(), read.payloadCrc()));
        assertEquals("hi", buffer.getStringWithoutLengthAscii(read.payloadOffset(), read.payloadLength()));
    }

    @Test
    void resourceEntriesHaveTheAgreedBytes() {
        final int end = new ResourceEntries.Encoder()
                .wrap(buffer, 3)
                .offsetFirst(1)
                .offsetNext(2)
                .bytes(3)
                .fenceToken(4)
                .timestampNs(5)
                .isKept(true)
                .name(TEXT, 1, 2);
        assertEquals(longs(5) + "01" + "02000000" + "6869", hex(end));

        final ResourceEntries read = new ResourceEntries();
        assertEquals(1, read.wrap(buffer, 3, end - 3));
        assertTrue(read.next());
        assertEquals(
                List.of(1L, 2L, 3L, 4L, 5L),
                List.of(read.offsetFirst(), read.offsetNext(), read.bytes(), read.fenceToken(), read.timestampNs()));
        assertTrue(read.isKept());
        assertEquals("hi", buffer.getStringWithoutLengthAscii(read.nameOffset(), read.nameLength()));
    }

    @Test
    void aListThatEndsInsideAnEntryOrOutsideItsBufferIsMalformedAndEmpty() {
        final AppendRecords records = new AppendRecords();
        final int end = AppendRecords.put(buffer, 0, 0, TEXT, 0, 3);
        assertEquals(0, records.wrap(buffer, 0, 0));
        for (final int length : new int[] {-1, 1, end - 4, end - 1, end + 1, Integer.MAX_VALUE}) {
            assertEquals(PackedList.MALFORMED, records.wrap(buffer, 0, length), "length=" + length);
            assertFalse(records.next());
        }
        for (final int bodyLength : new int[] {-AppendRecords.HEAD_LENGTH, Integer.MAX_VALUE}) {
            buffer.putInt(Integer.BYTES, bodyLength);
            assertEquals(PackedList.MALFORMED, records.wrap(buffer, 0, end));
        }
    }

    @Test
    void aNameOrPayloadOutsideItsLimitsIsMalformed() {
        assertEquals(1, wrap(new ResourceEntries(), ResourceEntries.HEAD_LENGTH, WireLimits.NAME_LENGTH_MAX));
        assertEquals(-1, wrap(new ResourceEntries(), ResourceEntries.HEAD_LENGTH, WireLimits.NAME_LENGTH_MAX + 1));
        assertEquals(-1, wrap(new ResourceEntries(), ResourceEntries.HEAD_LENGTH, 0));
        assertEquals(1, wrap(new FetchedRecords(), FetchedRecords.HEAD_LENGTH, WireLimits.PAYLOAD_LENGTH_MAX));
        assertEquals(-1, wrap(new FetchedRecords(), FetchedRecords.HEAD_LENGTH, WireLimits.PAYLOAD_LENGTH_MAX + 1));
    }

    @Test
    void theLongestRecordFitsAMessage() {
        final int room = WireLimits.MESSAGE_LENGTH_MAX - WireLimits.PAYLOAD_LENGTH_MAX;
        assertTrue(WireLimits.APPEND_FIXED_LENGTH + AppendRecords.HEAD_LENGTH <= room);
        assertTrue(WireLimits.FETCHED_FIXED_LENGTH + FetchedRecords.HEAD_LENGTH <= room);
    }

    private int wrap(final PackedList list, final int headLength, final int bodyLength) {
        buffer.putInt(headLength - Integer.BYTES, bodyLength);
        return list.wrap(buffer, 0, headLength + bodyLength);
    }

    /** The numbers from 1 to {@code last} as little-endian int64. */
    private static String longs(final int last) {
        return last == 0 ? "" : longs(last - 1) + "0" + last + "00000000000000";
    }

    private String hex(final int end) {
        return HexFormat.of().formatHex(buffer.byteArray(), 3, end);
    }
}
