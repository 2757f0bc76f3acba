package io.fencegate.journal;

import static io.fencegate.journal.JournalFixture.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.queue.RecordAdapter;
import io.fencegate.journal.recovery.RecordView;
import java.nio.ByteBuffer;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Records that are encoded without a journal decode to the same values, and their lengths are checked. */
class RecordEncoderTest {
    private static final int OFFSET = 24;
    private static final int LENGTH_FIELD = OFFSET + 4;
    private static final int VERSION_FIELD = OFFSET + 14;

    private final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(1024));
    private final RecordEncoder encoder =
            new RecordEncoder().wrap(buffer, OFFSET).head(9, 8, 7, -6);
    private final RecordView record = new RecordView();

    private static RaisedFence fence(final String name, final String label, final String principal) {
        return new RaisedFence()
                .grant(3, 11, 12, 13)
                .name(utf8(name), 0, utf8(name).capacity())
                .identity(utf8(label), utf8(principal));
    }

    private int decode(final int length) {
        return new RecordAdapter().decode(buffer, OFFSET, length, record);
    }

    @Test
    void aFenceAndThenAWriteAreDecodedAsEncoded() {
        buffer.setMemory(0, buffer.capacity(), (byte) -1);
        assertEquals(92, decode(encoder.encodeFenceRaised(fence("orders", "h\u00e9:1", "bob"))));
        assertEquals(
                List.of("orders", "h\u00e9:1", "bob"),
                List.of(JournalFixture.text(record.bytes()), record.label(), record.principal()));
        assertEquals(
                List.of(9L, 8L, 7L, 11L, 12L, 13L),
                List.of(
                        record.position(),
                        record.syncedPosition(),
                        record.timestampNs(),
                        record.token(),
                        record.clientId(),
                        record.seal()));
        assertEquals(List.of(3, -6, 0), List.of(record.handle(), record.previousCrc(), record.crc()));
        assertEquals(List.of(-1, -1), List.of(buffer.getInt(OFFSET - 4), buffer.getInt(OFFSET + 92)));

        assertEquals(75, decode(encoder.encodeAccepted(4, 11, 2, 99, utf8("hello"), 1, 3)));
        assertEquals(
                List.of("ell", "", ""),
                List.of(JournalFixture.text(record.bytes()), record.label(), record.principal()));
        assertEquals(List.of(4, 99), List.of(record.handle(), record.payloadCrc()));
    }

    @Test
    void theLongestRecordsMatchTheirLimits() {
        final String name = "n".repeat(128);
        final String label = "l".repeat(128);
        final String principal = "p".repeat(64);
        assertEquals(JournalLimits.FENCE_LENGTH_MAX, decode(encoder.encodeFenceRaised(fence(name, label, principal))));
        final Refusal refusal =
                new Refusal().request(20, 1, 0, 2).name(utf8(name), 0, 128).identity(utf8(label), utf8(principal));
        assertEquals(JournalLimits.REFUSAL_LENGTH_MAX, decode(encoder.encodeRefused(refusal)));
        assertEquals(List.of(label, principal), List.of(record.label(), record.principal()));

        assertEquals(99, decode(encoder.encodeRefused(refusal.request(21, 1, 1, 2))), "a reused refusal starts empty");
        assertThrows(IllegalArgumentException.class, () -> encoder.encodeFenceRaised(fence(name, label + "l", "")));
        assertThrows(IllegalArgumentException.class, () -> encoder.encodeFenceRaised(fence(name, "", principal + "p")));
    }

    @Test
    void eachVersionAcceptsOnlyItsOwnLength() {
        final int whole = encoder.encodeFenceRaised(fence("orders", "a:1", "bob"));
        for (int version = 1; version <= 5; version++) {
            buffer.putShort(VERSION_FIELD, (short) version);
            for (int length = 0; length <= whole + 4; length++) {
                buffer.putInt(LENGTH_FIELD, length);
                final boolean isValid = version == 1 && length == 80 || version >= 2 && version <= 4 && length == whole;
                assertEquals(isValid ? length : 0, decode(length), "version=" + version + " length=" + length);
                assertEquals(isValid && version > 1 ? "a:1" : "", record.label());
            }
        }
    }

    @Test
    void anOverlongPrincipalIsADefect() {
        final int length = encoder.encodeFenceRaised(fence("orders", "", "p".repeat(64)));
        buffer.putShort(OFFSET + length - 66, (short) 65);
        buffer.putInt(LENGTH_FIELD, length + 1);
        assertEquals(0, decode(length + 1));
        assertEquals(RecordView.Kind.DEFECT, record.kind());
    }
}
