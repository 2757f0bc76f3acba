package io.fencegate.client.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.Offsets;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.ReadMark;
import io.fencegate.client.session.writer.GatewayIdentity;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The text of bookmarks, and the offsets that a client remembers. */
class ReadStartTest {
    private static final LogPosition POSITION = new LogPosition(7, 3, 2, 40, new GatewayIdentity(-5, 4), 99);

    /** Applications have stored this form. */
    private static final String TEXT =
            "fgb_AQAAAAAAAAAHEGnS3RWVlWUAAAAAAAAAAwAAAAAAAAACAAAAAAAAACgAAAAAAAAAY__________7AAAAAAAAAATpnnPn";

    @Test
    void aStoredBookmarkKeepsItsMeaning() {
        assertEquals(TEXT, ReadStart.of("orders", 0).bookmarkAt(POSITION).toString());
        assertEquals(
                POSITION, ReadStart.of("orders", Bookmark.parse(TEXT + "\n")).position());
        assertEquals(Bookmark.START, Bookmark.parse("start"));
        for (final long offset : new long[] {0, 12, Offsets.FIRST, Offsets.NEXT}) {
            assertEquals(offset, Bookmark.parse(Bookmark.at(offset).toString()).offset());
        }
    }

    @Test
    void anyDamageIsRefused() {
        for (int i = 0; i < TEXT.length(); i++) {
            final String head = TEXT.substring(0, i);
            final String tail = TEXT.substring(i + 1);
            for (final String damaged : List.of(
                    head, head + tail, head + (TEXT.charAt(i) == 'B' ? 'C' : 'B') + tail, head + "\u00e9" + tail)) {
                assertThrows(IllegalArgumentException.class, () -> Bookmark.parse(damaged), damaged);
            }
        }
        assertThrows(IllegalArgumentException.class, () -> Bookmark.parse(TEXT + "AAAA"));
        assertThrows(IllegalArgumentException.class, () -> Bookmark.parse("7"));
        assertThrows(IllegalArgumentException.class, () -> ReadStart.of("Orders", Bookmark.parse(TEXT)));
    }

    @Test
    void aBusyResourceDisplacesOnlyItsOwnOffsets() {
        final ReturnedOffsets returned = new ReturnedOffsets();
        final ReadMark mark = new ReadMark();
        mark.set(POSITION);
        returned.add("quiet", 7, mark);
        for (int offset = 1; offset <= 2 * ReturnedOffsets.TOTAL_MAX; offset++) {
            returned.add("busy", offset, mark);
        }
        assertEquals(POSITION, returned.startAt("quiet", 7).position());
        assertEquals(LogPosition.at(1), returned.startAt("busy", 1).position());

        for (int i = 0; i < ReturnedOffsets.TOTAL_MAX; i++) {
            returned.add("name/" + i, 7, mark);
        }
        assertEquals(LogPosition.at(7), returned.startAt("quiet", 7).position());
        assertEquals(POSITION, returned.startAt("name/0", 7).position());
    }
}
