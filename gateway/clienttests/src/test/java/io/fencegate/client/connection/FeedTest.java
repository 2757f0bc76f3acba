package io.fencegate.client.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.error.HistoryChangedException;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.FeedPage;
import io.fencegate.client.log.FeedRecord;
import io.fencegate.client.session.reader.FeedPosition;
import io.fencegate.client.session.reader.FeedPosition.Mark;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The feed of a prefix against a real gateway. */
@Tag("system")
@Timeout(120)
@ExtendWith(FencegateExtension.class)
class FeedTest {
    private static final Duration WAIT = Duration.ofSeconds(10);

    /** After the last page that {@link #read} has taken. */
    private FeedBookmark bookmark;

    @Test
    void itHasEveryWriteUnderItsPrefixInOrderAndContinuesAtItsBookmark(final FencegateConnection gate)
            throws Exception {
        try (HeldLock a = gate.lock("all/a").acquire();
                HeldLock b = gate.lock("all/b").acquire();
                HeldLock other = gate.lock("allx").acquire()) {
            a.write(bytes("1"));
            other.write(bytes("no"));
            b.writeAtomic(List.of(bytes("2"), bytes("3")));
            b.trim(2);
            a.write(bytes("4"));
            a.delete();
            final List<FeedRecord> records = read(gate, "all/", FeedBookmark.START);
            assertEquals(List.of("all/a 0=1", "all/b 0=2+", "all/b 1=3", "all/a 1=4", "all/a -1="), describe(records));
            assertEquals(FeedRecord.Kind.DELETION, records.getLast().kind());
            assertEquals(b.token(), records.get(1).token());

            final FeedBookmark before = bookmark;
            other.write(bytes("no"));
            assertEquals(List.of(), read(gate, "all/", before));
            assertNotEquals(before, bookmark, "it moves past the records of others");

            b.write(bytes("5"));
            assertEquals(List.of("all/b 2=5"), describe(read(gate, "all/", FeedBookmark.parse(before.toString()))));
        }
    }

    @Test
    void theLongestRecordsAndBatchesArriveWhole(final FencegateConnection gate) throws Exception {
        final byte[] longest = new byte[65_536];
        new Random(1).nextBytes(longest);
        final String name = "long/" + "n".repeat(123);
        try (HeldLock held = gate.lock(name).acquire();
                Feed feed = gate.feed("long/", FeedBookmark.NEXT)) {
            held.write(longest);
            held.writeAtomic(Collections.nCopies(16, longest));
            held.write(longest);
            final List<FeedRecord> records = take(feed, 18);
            for (int offset = 0; offset < records.size(); offset++) {
                assertEquals(name, records.get(offset).name());
                assertEquals(offset, records.get(offset).offset());
                assertArrayEquals(longest, records.get(offset).payload());
            }
        }
    }

    @Test
    void itWaitsThroughARestart(final EmbeddedFencegate kit, final FencegateConnection gate) throws Exception {
        write(gate, "restart/a", "before");
        try (Feed feed = gate.feed("restart/", FeedBookmark.NEXT)) {
            write(gate, "restart/a", "1");
            assertEquals(List.of("restart/a 1=1"), describe(take(feed, 1)));
            kit.stopGateway();
            assertEquals(List.of(), feed.poll(Duration.ofMillis(10)).records());
            kit.startGateway();
            write(gate, "restart/a", "2");
            assertEquals(List.of("restart/a 2=2"), describe(take(feed, 1)));
            assertEquals(List.of("restart/a 1=1", "restart/a 2=2"), describe(read(gate, "restart/", feed.start())));
        }
    }

    @Test
    void aBookmarkOfAnotherHistoryOrPrefixIsRefused(final FencegateConnection gate) throws Exception {
        write(gate, "other/a", "1");
        read(gate, "other/", FeedBookmark.START);
        final Mark mark = bookmark.position().markOf(0);
        for (final List<Mark> marks : List.of(
                List.of(new Mark(mark.position(), mark.fingerprint() + 1)),
                List.of(new Mark(mark.position() + 1000, mark.fingerprint())),
                List.of(mark, mark))) {
            final FeedBookmark foreign = FeedBookmark.of(FeedPosition.of("other/", marks));
            assertThrows(HistoryChangedException.class, () -> gate.feed("other/", foreign));
        }
        assertThrows(IllegalArgumentException.class, () -> gate.feed("other", bookmark));
        assertThrows(IllegalArgumentException.class, () -> gate.feed("a\n", FeedBookmark.START));
    }

    @Test
    void closingTheConnectionEndsIt(final EmbeddedFencegate kit) {
        final Feed feed;
        try (FencegateConnection gate = kit.connect()) {
            feed = gate.feed("closed/", FeedBookmark.NEXT);
        }
        assertThrows(IllegalStateException.class, () -> feed.poll(WAIT));
    }

    private List<FeedRecord> read(final FencegateConnection gate, final String prefix, final FeedBookmark from) {
        final List<FeedRecord> records = new ArrayList<>();
        try (Feed feed = gate.feed(prefix, from)) {
            FeedPage page;
            do {
                page = feed.poll(WAIT);
                records.addAll(page.records());
                bookmark = page.bookmark();
            } while (!page.isCaughtUp());
        }
        return records;
    }

    private static List<FeedRecord> take(final Feed feed, final int count) {
        final List<FeedRecord> records = new ArrayList<>();
        while (records.size() < count && !Thread.currentThread().isInterrupted()) {
            records.addAll(feed.poll(WAIT).records());
            assertTrue(records.isEmpty() || records.getLast().isLastOfBatch(), "a page ends with its batch");
        }
        assertEquals(count, records.size());
        return records;
    }

    private static List<String> describe(final List<FeedRecord> records) {
        return records.stream()
                .map(record -> record.name() + " " + record.offset() + "=" + record.text()
                        + (record.isLastOfBatch() ? "" : "+"))
                .toList();
    }

    private static void write(final FencegateConnection gate, final String name, final String text) throws Exception {
        try (HeldLock held = gate.lock(name).acquire()) {
            held.write(bytes(text));
        }
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(UTF_8);
    }
}
