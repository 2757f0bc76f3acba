package io.fencegate.client.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.session.reader.FeedPosition;
import io.fencegate.client.session.reader.FeedPosition.Mark;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The text that applications store. */
class FeedBookmarkTest {
    private static final String STORED = "fgf_AcXOVSsAAAAAAAAAB__________-AAAAAAAAAAAAAAAAAAAAAEpgFns";

    @Test
    void aStoredBookmarkKeepsItsMeaning() {
        final FeedPosition position = FeedPosition.of("orders/", List.of(new Mark(7, -2), new Mark(0, 0)));
        assertEquals(STORED, FeedBookmark.of(position).toString());
        assertEquals(position, FeedBookmark.parse(" " + STORED + "\n").position());
        assertTrue(position.isFor("orders/"));
        assertFalse(position.isFor("orders"));
        assertSame(FeedBookmark.FIRST, FeedBookmark.parse("first"));
    }

    @Test
    void aTruncatedOrChangedBookmarkIsRefused() {
        for (int length = 0; length < STORED.length() - 1; length++) {
            final String truncated = STORED.substring(0, length);
            final String changed =
                    truncated + (STORED.charAt(length) == 'x' ? 'y' : 'x') + STORED.substring(length + 1);
            assertThrows(IllegalArgumentException.class, () -> FeedBookmark.parse(truncated), truncated);
            assertThrows(IllegalArgumentException.class, () -> FeedBookmark.parse(changed), changed);
        }
        assertThrows(
                IllegalArgumentException.class,
                () -> FeedBookmark.parse(Bookmark.at(3).toString()));
    }
}
