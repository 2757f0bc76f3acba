package io.fencegate.journal;

import static io.fencegate.journal.JournalFixture.text;
import static io.fencegate.journal.JournalFixture.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.index.FeedScan;
import io.fencegate.journal.index.IndexListener;
import io.fencegate.journal.index.JournalIndex;
import io.fencegate.journal.index.segment.IndexPendingException;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a feed, from any position and in steps of any length, with a plain model of what was written. */
class FeedScanTest implements IndexListener {
    private record Write(long position, String name, long offset, long token, String principal) {}

    /** The state of a handle. */
    private static final class Resource {
        String name;
        String principal;
        long token;
        long sequence;
        long offsetNext;
    }

    @TempDir
    Path directory;

    private final JournalFixture fixture = new JournalFixture();
    private final List<Resource> byHandle =
            Stream.generate(Resource::new).limit(5).toList();
    private final List<Write> writes = new ArrayList<>();
    private Journal journal;
    private JournalIndex index;
    private FeedScan scan;
    private long tokenLast;

    @BeforeEach
    void open() {
        journal = JournalFixture.open(directory);
        index = new JournalIndex(journal, directory, 0, this);
        scan = new FeedScan(index);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(scan, index, journal);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aFeedMatchesTheModelAcrossReopensDeletionsReclaimsRestartsAndRetention(final int seed) {
        final Random random = new Random(seed);
        for (int handle = 0; handle < byHandle.size(); handle++) {
            raise(handle, "a/" + handle);
        }
        for (int round = 0; round < 9; round++) {
            for (int i = 0; i < 200; i++) {
                change(random, random.nextInt(byHandle.size()));
            }
            if (round % 4 == 1) {
                close();
                open();
            } else if (round % 4 == 3) {
                journal.sync();
                JournalCheckpoint.write(directory, 0);
                new JournalRetention(directory).keepFrom(journal.position() - 600, Long.MAX_VALUE);
            }
            catchUp();
            check("", index.positionStart(), random);
            for (int i = 0; i < 6; i++) {
                check(i % 2 == 0 ? "a/" : "b/", random.nextLong(index.positionStart(), index.position() + 1), random);
            }
        }
        assertTrue(index.positionStart() > 0);
    }

    /** Handle 0 keeps its first holder, so that retention removes its open. */
    private void change(final Random random, final int handle) {
        final Resource resource = byHandle.get(handle);
        switch (handle == 0 ? -1 : random.nextInt(30 * handle)) {
            case 0, 1, 2 -> raise(handle, resource.name);
            case 3, 4 -> reopen(handle, "other" + random.nextInt(3));
            case 5 -> delete(handle);
            case 6 -> journal.appender().appendTrimmed(handle, resource.token, resource.offsetNext);
            case 7 -> {
                delete(handle);
                journal.appender().appendFenceReclaimed(handle, resource.token);
                journal.fenceLog().appendReclaim(handle, resource.token);
                raise(handle, (random.nextBoolean() ? "a/new" : "b/new") + tokenLast);
            }
            default -> write(handle, random.nextBoolean() ? 10 : random.nextInt(16_000));
        }
    }

    @Test
    void damageIsAnErrorAndNeverAGap() throws IOException {
        raise(0, "a");
        write(0, 10);
        write(0, 10);
        final long damaged = SegmentLocator.offset(journal.appender().lastLocator()) + 75;
        write(0, 10);
        catchUp();
        try (RandomAccessFile file = new RandomAccessFile(
                new JournalDirectory(directory).segmentFile(1, 1).toFile(), "rw")) {
            file.seek(damaged);
            file.write(1);
        }

        final List<Write> read = new ArrayList<>();
        scan.start(0);
        assertThrows(JournalCorruptException.class, () -> readSome("", Integer.MAX_VALUE, read));
        assertEquals(writes.subList(0, 1), read);
    }

    @Test
    void feedsThatMeetAtOnePositionLookNothingUpAgain() {
        raise(0, "a");
        write(0, 10);
        final DirectBuffer prefix = utf8("a");
        final com.sun.management.ThreadMXBean threads =
                (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long from = journal.position();
        long allocated = 0;
        for (int round = 0; round < 20; round++) {
            write(0, 10);
            catchUp();
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int feed = 0; feed < 3; feed++) {
                scan.start(from);
                assertTrue(scan.peek(prefix));
                scan.pass();
                scan.suspend();
            }
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
            from = scan.position();
        }
        assertEquals(0, allocated);
    }

    private void check(final String prefix, final long from, final Random random) {
        final List<Write> read = new ArrayList<>();
        long position = from;
        while (position < index.position()) {
            try {
                scan.start(position);
            } catch (final IndexPendingException later) {
                index.buildMissing();
                continue;
            }
            position = readSome(prefix, random.nextInt(1, 100), read);
            // Otherwise the next step knows nothing, as after a change of leader.
            if (random.nextBoolean()) {
                scan.suspend();
            }
        }
        assertEquals(
                writes.stream()
                        .filter(write -> write.position() > from && write.name().startsWith(prefix))
                        .toList(),
                read);
    }

    private long readSome(final String prefix, final int count, final List<Write> read) {
        try {
            for (int i = 0; i < count && scan.peek(utf8(prefix)); i++) {
                final RecordView record = scan.record();
                final Write write = new Write(
                        record.position(), text(scan.name()), scan.offset(), record.token(), text(scan.principal()));
                if (scan.hasSameWriter()) {
                    assertEquals(read.getLast().name(), write.name());
                    assertEquals(read.getLast().principal(), write.principal());
                }
                read.add(write);
                scan.pass();
            }
        } catch (final IndexPendingException later) {
            index.buildMissing();
        }
        return scan.position();
    }

    private void raise(final int handle, final String name) {
        final Resource resource = byHandle.get(handle);
        resource.name = name;
        resource.token = ++tokenLast;
        resource.sequence = 0;
        resource.principal = "holder" + resource.token;
        fixture.raise(journal, handle, name, resource.token, "label", resource.principal);
    }

    private void reopen(final int handle, final String principal) {
        final Resource resource = byHandle.get(handle);
        // This makes room for the reopen.
        write(handle, 0);
        resource.principal = principal;
        journal.appender()
                .appendRefused(new Refusal()
                        .request(RecordView.REOPENED_VERDICT_CODE, resource.token, 0, resource.token)
                        .resource(handle, resource.token)
                        .identity(utf8("label"), utf8(principal)));
    }

    private void write(final int handle, final int length) {
        final Resource resource = byHandle.get(handle);
        fixture.writeBytes(journal, handle, resource.token, ++resource.sequence, new byte[length]);
        note(resource, resource.offsetNext++);
    }

    private void delete(final int handle) {
        final Resource resource = byHandle.get(handle);
        write(handle, 0);
        fixture.delete(journal, handle, resource.token, ++resource.sequence);
        resource.offsetNext = 0;
        note(resource, -1);
    }

    private void note(final Resource resource, final long offset) {
        writes.add(new Write(journal.position(), resource.name, offset, resource.token, resource.principal));
    }

    private void catchUp() {
        index.refresh();
        while (index.advance(journal.position())) {}
        assertNull(index.failure());
    }

    @Override
    public void onChange(final int key) {
        // Nobody waits.
    }

    @Override
    public void onReset() {
        // Nobody waits.
    }
}
