package io.fencegate.journal;

import static io.fencegate.journal.JournalFixture.utf8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.index.IndexListener;
import io.fencegate.journal.index.JournalIndex;
import io.fencegate.journal.index.NameHistory;
import io.fencegate.journal.index.ResourceLog;
import io.fencegate.journal.index.segment.IndexPendingException;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what the index finds with a plain model of what was written. */
class JournalIndexTest implements IndexListener {
    private static final int HANDLES = 6;

    private record Write(long position, long token, long sequence, int length) {}

    /** A name's state. Its history has all writes and deletions; its log those since the last deletion. */
    private static final class Resource {
        final List<Write> history = new ArrayList<>();
        final List<Write> log = new ArrayList<>();
        int handle = -1;
        long token;
        long sequence;
        int offsetTrimmed;

        /** The position of the trim that marked it as kept, or 0. */
        long positionKept;

        boolean isTrimmedSinceDeletion;
    }

    @TempDir
    Path directory;

    private final JournalFixture fixture = new JournalFixture();
    private final RecordView record = new RecordView();
    private final Map<String, Resource> resources = new TreeMap<>();
    private final List<Resource> byHandle = new ArrayList<>();
    private Journal journal;
    private JournalIndex index;
    private long freeFloorBytes;
    private long tokenLast;

    @BeforeEach
    void open() {
        journal = JournalFixture.open(directory);
        index = new JournalIndex(journal, directory, freeFloorBytes, this);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(index, journal);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void readsMatchTheModelAcrossReclaimsTrimsRestartsAndRetention(final int seed) {
        final Random random = new Random(seed);
        final List<Long> followed = new ArrayList<>();
        final Resource followedResource = raise("name-0");
        NameHistory follower = new NameHistory(index, utf8("name-0"), 0, 0, 0);
        for (int round = 0; round < 12; round++) {
            for (int i = 0; i < 150; i++) {
                change(random, "name-" + random.nextInt(seed % 2 == 0 ? 2 * HANDLES : HANDLES));
            }
            catchUp();
            assertEquals(NameHistory.Step.END, drain(follower, Long.MAX_VALUE, followed));
            assertEquals(positions(followedResource.history), followed);
            if (random.nextInt(4) == 0) {
                close();
                open();
                follower = new NameHistory(index, utf8("name-0"), journal.position(), 0, 0);
            } else if (random.nextInt(3) == 0) {
                retain(journal.position() - random.nextInt(600));
            }
            catchUp();
            resources.forEach((name, resource) -> {
                checkLog(name, resource);
                checkHistory(name, resource, random);
            });
            checkOrder();
        }
    }

    @Test
    void aRestartUsesTheIndexFilesAndRebuildsDamagedOnes() throws IOException {
        final Resource orders = fillSegments("orders");
        close();
        open();
        catchUp();
        while (index.buildMissing() > 0) {}
        final List<Path> files = indexFiles();
        assertTrue(files.size() >= 3, files::toString);
        final byte[] intact = Files.readAllBytes(files.get(1));

        index.close();
        index = new JournalIndex(journal, directory, 0, this);
        catchUp();
        assertEquals(0, index.log().select(utf8("orders")).locate().offsetFirst(), "nothing is pending");

        index.close();
        flip(files.get(0), 100);
        flip(files.get(1), intact.length - 100);
        Files.write(files.get(2), intact);
        index = new JournalIndex(journal, directory, 0, this);
        catchUp();
        checkLog("orders", orders);
        assertArrayEquals(intact, Files.readAllBytes(files.get(1)));
    }

    @Test
    void onAFullDiskTheIndexStaysInMemory() {
        close();
        freeFloorBytes = Long.MAX_VALUE / 2;
        open();
        final Resource orders = fillSegments("orders");
        catchUp();
        checkLog("orders", orders);
        assertFalse(Files.exists(directory.resolve("index")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void damageIsAnErrorAndNeverAGap(final boolean isIndexedFirst) throws IOException {
        final Resource orders = raise("orders");
        write(orders, 10);
        write(orders, 10);
        final long damaged = SegmentLocator.offset(journal.appender().lastLocator()) + 75;
        fillSegments("orders");
        final Resource later = raise("later");
        write(later, 10);
        if (isIndexedFirst) {
            catchUp();
        }
        close();
        JournalCheckpoint.write(directory, 0);
        flip(new JournalDirectory(directory).segmentFile(1, 1), damaged);
        open();
        catchUp();

        final ResourceLog log = await(() -> index.log().select(utf8("orders")).locate());
        assertEquals(0, log.offsetFirst());
        assertThrows(JournalCorruptException.class, () -> log.read(1, 2, record));
        log.read(orders.log.size() - 1, orders.log.size(), record);
        assertEquals(orders.log.get(orders.log.size() - 1).position(), record.position());
        final List<Long> read = new ArrayList<>();
        final NameHistory history = new NameHistory(index, utf8("orders"), 0, 0, 0);
        assertThrows(JournalCorruptException.class, () -> drain(history, journal.position(), read));
        assertEquals(positions(orders.log.subList(0, 1)), read);
        checkLog("later", later);
    }

    @Test
    void anIndexThatRetentionOvertakesStartsAgain() throws IOException {
        catchUp();
        final Resource orders = fillSegments("orders");
        retain(journal.position());
        catchUp();
        assertTrue(index.positionStart() > 100);
        checkLog("orders", orders);
        assertTrue(indexFiles().size() <= 1);
    }

    private void change(final Random random, final String name) {
        final Resource known = resources.get(name);
        final Resource resource = known == null || known.handle < 0 || random.nextInt(20) == 0 ? raise(name) : known;
        final int kind = random.nextInt(40);
        if (kind == 0) {
            delete(resource);
        } else if (kind == 1 && resource.handle % 2 == 0) {
            final int before = random.nextBoolean() ? 0 : random.nextInt(resource.log.size() + 1);
            final long position = journal.appender().appendTrimmed(resource.handle, resource.token, before);
            resource.offsetTrimmed = Math.max(resource.offsetTrimmed, before);
            resource.isTrimmedSinceDeletion = true;
            resource.positionKept = resource.positionKept == 0 ? position : resource.positionKept;
        } else if (kind == 2) {
            final long last =
                    fixture.batch(journal, resource.handle, resource.token, resource.sequence + 1, 3, new byte[7]);
            for (long position = last - 2; position <= last; position++) {
                note(resource, position, 7);
            }
        } else {
            write(resource, random.nextInt(12_000));
        }
    }

    /** Once all handles are used, the resource with the oldest fence is deleted and reclaimed. */
    private Resource raise(final String name) {
        final Resource resource = resources.computeIfAbsent(name, key -> new Resource());
        if (resource.handle < 0 && byHandle.size() < HANDLES) {
            resource.handle = byHandle.size();
            byHandle.add(resource);
        } else if (resource.handle < 0) {
            final Resource oldest = byHandle.stream()
                    .min((a, b) -> Long.compare(a.token, b.token))
                    .orElseThrow();
            delete(oldest);
            journal.appender().appendFenceReclaimed(oldest.handle, oldest.token);
            journal.fenceLog().appendReclaim(oldest.handle, oldest.token);
            resource.handle = oldest.handle;
            oldest.handle = -1;
            oldest.positionKept = 0;
            byHandle.set(resource.handle, resource);
        }
        resource.token = ++tokenLast;
        resource.sequence = 0;
        fixture.raise(journal, resource.handle, name, resource.token);
        return resource;
    }

    private void write(final Resource resource, final int length) {
        final long sequence = resource.sequence + 1;
        note(
                resource,
                fixture.writeBytes(journal, resource.handle, resource.token, sequence, new byte[length]),
                length);
    }

    private void delete(final Resource resource) {
        // This makes room for the deletion.
        write(resource, 0);
        fixture.delete(journal, resource.handle, resource.token, resource.sequence + 1);
        note(resource, journal.position(), 0);
        resource.log.clear();
        resource.isTrimmedSinceDeletion = false;
        resource.offsetTrimmed = 0;
    }

    private static void note(final Resource resource, final long position, final int length) {
        final Write write = new Write(position, resource.token, ++resource.sequence, length);
        resource.history.add(write);
        resource.log.add(write);
    }

    private Resource fillSegments(final String name) {
        final Resource resource = raise(name);
        for (int i = 0; i < 3_000; i++) {
            write(resource, 1_000);
        }
        return resource;
    }

    private void retain(final long position) {
        journal.sync();
        JournalCheckpoint.write(directory, 0);
        new JournalRetention(directory).keepFrom(position, Long.MAX_VALUE);
    }

    private void catchUp() {
        index.refresh();
        while (index.advance(journal.position())) {}
        assertNull(index.failure());
    }

    private void checkLog(final String name, final Resource resource) {
        final List<Long> read = await(() -> {
            final ResourceLog log = index.log().select(utf8(name)).locate();
            final List<Long> positions = new ArrayList<>();
            assertEquals(resource.log.size(), log.resource().offsetNext());
            for (long offset = log.offsetFirst(); offset < resource.log.size(); offset++) {
                log.read(offset, resource.log.size(), record);
                positions.add(record.position());
            }
            final List<Write> readable = resource.log.subList((int) log.offsetFirst(), resource.log.size());
            assertEquals(readable.stream().mapToLong(Write::length).sum(), log.payloadLength());
            return positions;
        });
        final int offsetFirst = resource.log.size() - read.size();
        assertEquals(positions(resource.log.subList(offsetFirst, resource.log.size())), read);
        assertTrue(offsetFirst >= resource.offsetTrimmed);
        if (offsetFirst > resource.offsetTrimmed) {
            final long positionLost = resource.log.get(offsetFirst - 1).position();
            assertTrue(positionLost <= index.positionStart(), "only retention removes records");
            assertTrue(resource.positionKept == 0 || positionLost < resource.positionKept, "kept records stay");
        }
    }

    private void checkHistory(final String name, final Resource resource, final Random random) {
        final List<Long> all = positions(resource.history);
        final List<Long> read = new ArrayList<>();
        final NameHistory fromOldest = new NameHistory(index, utf8(name), 0, 0, 0);
        assertEquals(NameHistory.Step.END, drain(fromOldest, journal.position(), read));
        final int lost = all.size() - read.size();
        assertEquals(all.subList(lost, all.size()), read);
        assertTrue(lost == 0 || all.get(lost - 1) <= index.positionStart());
        assertTrue(!fromOldest.isIncomplete() || lost > 0);
        final boolean hasLostCurrent =
                !resource.log.isEmpty() && !read.contains(resource.log.get(0).position());
        assertTrue(fromOldest.isIncomplete() || !hasLostCurrent);

        for (int i = 0; i < 4 && !all.isEmpty(); i++) {
            final int from = random.nextInt(all.size());
            final Write first = resource.history.get(from);
            read.clear();
            final NameHistory history = i % 2 == 0
                    ? new NameHistory(index, utf8(name), first.position(), 0, 0)
                    : new NameHistory(index, utf8(name), 0, first.token(), first.sequence());
            final NameHistory.Step end = drain(history, journal.position(), read);
            assertEquals(from < lost ? NameHistory.Step.TRIMMED : NameHistory.Step.END, end);
            assertEquals(from < lost ? List.of() : all.subList(from, all.size()), read);
        }
        checkOffsets(name, resource);
    }

    private void checkOffsets(final String name, final Resource resource) {
        final List<Long> log = positions(resource.log);
        final NameHistory history = new NameHistory(index, utf8(name), 0, 0, 0);
        while (await(() -> history.peek(journal.position(), record)) == NameHistory.Step.RECORD) {
            final long offset = log.indexOf(record.position());
            assertEquals(offset < resource.offsetTrimmed ? -1 : offset, await(history::offsetPeeked));
            history.peek(journal.position(), record);
            history.pass(record);
        }
    }

    private void checkOrder() {
        final List<String> listed = new ArrayList<>();
        int handle = await(() -> index.names().next(utf8(""), true));
        while (handle >= 0) {
            listed.add(index.log().select(handle).resource().nameText());
            handle = index.names().next(utf8(listed.get(listed.size() - 1)), false);
        }
        assertEquals(
                resources.keySet().stream()
                        .filter(name ->
                                !resources.get(name).log.isEmpty() || resources.get(name).isTrimmedSinceDeletion)
                        .toList(),
                listed);
    }

    private NameHistory.Step drain(final NameHistory history, final long positionLimit, final List<Long> positions) {
        NameHistory.Step step;
        while ((step = await(() -> history.peek(positionLimit, record))) == NameHistory.Step.RECORD) {
            positions.add(record.position());
            history.pass(record);
        }
        return step;
    }

    private <T> T await(final Supplier<T> lookup) {
        while (true) {
            try {
                return lookup.get();
            } catch (final IndexPendingException later) {
                index.buildMissing();
            }
        }
    }

    private static List<Long> positions(final List<Write> writes) {
        return writes.stream().map(Write::position).toList();
    }

    private List<Path> indexFiles() throws IOException {
        final Path folder = Files.createDirectories(directory.resolve("index"));
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    private static void flip(final Path file, final long offset) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(offset);
            final int value = bytes.read();
            bytes.seek(offset);
            bytes.write(value ^ 1);
        }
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
