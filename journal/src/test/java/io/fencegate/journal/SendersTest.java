package io.fencegate.journal;

import static io.fencegate.journal.JournalFixture.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.index.IndexListener;
import io.fencegate.journal.index.JournalIndex;
import io.fencegate.journal.index.segment.IndexPendingException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.sender.Identity;
import io.fencegate.journal.sender.SenderTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every stored write has its name and its sender, wherever a reader starts and whatever retention has removed. */
class SendersTest implements IndexListener {
    private static final int HANDLES = 5;
    private static final int FILLER_LENGTH = 60_000;

    @TempDir
    private Path root;

    private final JournalFixture fixture = new JournalFixture();
    private final List<Resource> resources = new ArrayList<>();

    /** The description of each write, by position. */
    private final NavigableMap<Long, String> written = new TreeMap<>();

    private Path directory;
    private Journal journal;
    private long tokenLast;
    private int sessions;

    @BeforeEach
    void open() {
        directory = root.resolve("data/journal");
        journal = JournalFixture.open(directory);
        IntStream.range(0, HANDLES).forEach(handle -> resources.add(new Resource(handle)));
    }

    @AfterEach
    void close() {
        CloseHelper.close(journal);
        journal = null;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void sendersOutliveRetentionReclaimsAndASplit(final int seed) throws IOException {
        final Random random = new Random(seed);
        resources.get(1).keep();
        for (int round = 0; round < 8; round++) {
            for (int step = 0; step < 25; step++) {
                resources.get(1 + random.nextInt(HANDLES - 1)).act(random);
            }
            nextSegment();
            if (round % 3 != 0) {
                retain(journal.position() - random.nextInt(120));
            }
            assertStored(List.of(directory));
            assertFrom(journal.position() - random.nextInt(Math.min(150, (int) journal.position())));
        }
        assertIndexAgrees();
        close();

        final List<Path> children = List.of(root.resolve("0"), root.resolve("1"));
        try (JournalSplit split = JournalSplit.lock(directory)) {
            split.write(
                    children.stream().map(JournalFixture::config).toList(),
                    new JournalSplit.Rules(name -> name.hashCode() & 1, seal -> false),
                    Floor.NOTHING_LOST,
                    step -> {});
        }
        assertStored(children);
    }

    @Test
    void sendersOutliveRetentionInABackupAndInItsRestore() throws IOException {
        resources.get(1).keep();
        resources.get(1).write(1, 1).reopen().write(3, 1);
        resources.get(2).reopen();
        nextSegment();
        resources.get(2).write(1, 1).reopen().write(1, 1);
        retain(Long.MAX_VALUE);
        assertThrows(JournalTrimmedException.class, () -> AcceptedWrites.readAll(directory, write -> {}));
        final Path backups = root.resolve("backups");
        JournalBackup.run(directory, backups, _ -> {});
        assertStored(List.of(backups));
        close();

        directory = root.resolve("restored");
        JournalRestore.prepare(backups, JournalFixture.config(directory)).run(new Floor(100), _ -> {});
        assertStored(List.of(directory));

        journal = JournalFixture.open(directory);
        tokenLast = 100;
        resources.get(0).raise();
        nextSegment();
        retain(Long.MAX_VALUE);
        assertStored(List.of(directory));
    }

    @Test
    void sendersOfWritesThatAreGoneTakeNoSpace() {
        final List<Long> lengths = new ArrayList<>();
        for (int round = 0; round < 5; round++) {
            for (int i = 0; i < 200; i++) {
                resources.get(1).reopen().write(1, 1);
            }
            nextSegment();
            retain(Long.MAX_VALUE);
            try (SenderTable table = SenderTable.read(new JournalDirectory(directory))) {
                lengths.add(table.length());
            }
        }
        assertTrue(lengths.stream().allMatch(length -> length < 1024), lengths::toString);
    }

    @Test
    void aDamagedTableNamesNobodyAndDoesNotStopRetention() throws IOException {
        nextSegment();
        retain(Long.MAX_VALUE);
        final JournalDirectory files = new JournalDirectory(directory);
        final Path trimmed = files.trimmed(files.trimmed().getFirst());
        final byte[] bytes = Files.readAllBytes(trimmed);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf("login-")]++;
        Files.write(trimmed, bytes);
        nextSegment();
        retain(Long.MAX_VALUE);
        resources.get(0).write(1, 1).reopen().write(1, 1);

        final List<String> principals = new ArrayList<>();
        AcceptedWrites.readStored(directory, write -> principals.add(write.isSenderKnown() + " " + write.principal()));
        assertEquals(
                List.of("false null", "true login-" + sessions),
                principals.stream().distinct().toList());
    }

    @Test
    void allWritesAreReadFromADataDirectoryOrABackupOrNoneAre() throws IOException {
        resources.get(1).write(1, 1).write(3, 2);
        nextSegment();
        journal.sync();
        final Path backups = root.resolve("backups");
        JournalBackup.run(directory, backups, progress -> {});
        final Path member = Files.createDirectories(root.resolve("host/gateway/node2"));
        Files.createSymbolicLink(member.resolve("journal"), directory);
        final Path backup = backups.resolve("backup-000001");

        for (final Path source : List.of(directory, directory.getParent(), root.resolve("host"), backups, backup)) {
            final List<String> read = new ArrayList<>();
            AcceptedWrites.readAll(source, write -> read.add(describe(write)));
            assertEquals(List.copyOf(written.values()), read, source.toString());
        }

        retain(Long.MAX_VALUE);
        assertThrows(JournalTrimmedException.class, () -> AcceptedWrites.readAll(directory, write -> {}));
        assertThrows(JournalForeignException.class, () -> AcceptedWrites.readAll(root, write -> {}));
        Files.delete(new JournalDirectory(backup.resolve("journal")).segmentFile(1, 2));
        assertThrows(JournalCorruptException.class, () -> AcceptedWrites.readAll(backups, write -> {}));
    }

    private void assertStored(final List<Path> journals) {
        final NavigableMap<Long, String> read = new TreeMap<>();
        long positionFirst = 0;
        for (final Path source : journals) {
            positionFirst =
                    AcceptedWrites.readStored(source, write -> assertNull(read.put(write.position(), describe(write))));
        }
        read.forEach((position, write) -> assertEquals(written.get(position), write));
        assertEquals(written.tailMap(positionFirst), read.tailMap(positionFirst));
        resources.forEach(resource -> assertTrue(read.keySet().containsAll(resource.needed), resource.name));
    }

    private void assertFrom(final long position) {
        final NavigableMap<Long, String> read = new TreeMap<>();
        try (JournalReader reader = Replay.of(directory)
                .positions(position, Long.MAX_VALUE)
                .kinds(RecordView.Kind.WRITE_ACCEPTED)
                .senders()
                .open()) {
            reader.poll(
                    write -> read.put(write.position(), describe(reader.resource(write), reader.sender(write))),
                    Integer.MAX_VALUE);
            assertEquals(written.tailMap(Math.max(position, reader.positionFirst())), read);
        }
    }

    private void assertIndexAgrees() {
        try (JournalIndex index = new JournalIndex(journal, directory, 0, this);
                JournalReader reader = Replay.of(directory)
                        .kinds(RecordView.Kind.WRITE_ACCEPTED)
                        .open()) {
            while (index.advance(journal.position())) {}
            assertTrue(reader.positionFirst() > 1);
            reader.poll(write -> assertEquals(written.get(write.position()), lookUp(index, write)), Integer.MAX_VALUE);
        }
    }

    private static String lookUp(final JournalIndex index, final RecordView write) {
        while (true) {
            try {
                return describe(index.earlier().resource(write), index.earlier().sender(write));
            } catch (final IndexPendingException pending) {
                index.buildMissing();
            }
        }
    }

    private static String describe(final AcceptedWrite write) {
        return describe(write.resource(), new Identity(write.label(), write.principal()));
    }

    private static String describe(final String resource, final Identity sender) {
        return resource + " " + sender;
    }

    /** The filler is a leader that never opens again. */
    private void nextSegment() {
        for (final int segment = journal.segment(); journal.segment() == segment; ) {
            resources.get(0).write(1, FILLER_LENGTH);
        }
        resources.get(0).write(1, 1);
    }

    private void retain(final long position) {
        while (journal.seal() > 0) {}
        journal.sync();
        JournalCheckpoint.write(directory, 0);
        new JournalRetention(directory).keepFrom(Math.max(1, position), Long.MAX_VALUE);
    }

    @Override
    public void onChange(final int key) {}

    @Override
    public void onReset() {}

    private final class Resource {
        /** The positions of the writes that retention must keep. */
        private final List<Long> needed = new ArrayList<>();

        private final int handle;
        private String name;
        private Identity sender;
        private long token;
        private long sequence;
        private boolean isKept;

        Resource(final int handle) {
            this.handle = handle;
            name = "first-" + handle;
            raise();
        }

        void act(final Random random) {
            switch (random.nextInt(10)) {
                case 0 -> raise();
                case 1, 2 -> reopen();
                case 3 -> write(3, 10);
                case 4 -> rename();
                default -> write(1, 10);
            }
        }

        void keep() {
            journal.appender().appendTrimmed(handle, token, 0);
            isKept = true;
        }

        private void raise() {
            token = ++tokenLast;
            sequence = 0;
            sender = nextSession();
            fixture.raise(journal, handle, name, token, sender.label(), sender.principal());
        }

        Resource reopen() {
            sender = nextSession();
            journal.appender()
                    .appendRefused(new Refusal()
                            .request(RecordView.REOPENED_VERDICT_CODE, token, 0, token + 1)
                            .resource(handle, token)
                            .identity(utf8(sender.label()), utf8(sender.principal())));
            return this;
        }

        /** Labels have every length up to the longest. */
        private Identity nextSession() {
            sessions++;
            return new Identity("é".repeat(sessions * 7 % 65), "login-" + sessions);
        }

        private void rename() {
            if (!isKept) {
                fixture.delete(journal, handle, token, ++sequence);
                written.put(journal.position(), describe(name, sender));
                needed.clear();
                journal.appender().appendFenceReclaimed(handle, token);
                journal.fenceLog().appendReclaim(handle, token);
                name = "after-" + tokenLast;
                raise();
            }
        }

        Resource write(final int count, final int length) {
            final long last = count == 1
                    ? fixture.writeBytes(journal, handle, token, sequence + 1, new byte[length])
                    : fixture.batch(journal, handle, token, sequence + 1, count, new byte[length]);
            sequence += count;
            for (long position = last - count + 1; position <= last; position++) {
                written.put(position, describe(name, sender));
                if (!isKept) {
                    needed.clear();
                }
                needed.add(position);
            }
            return this;
        }
    }
}
