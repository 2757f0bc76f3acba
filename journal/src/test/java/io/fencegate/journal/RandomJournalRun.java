package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

/** Applies random operations to one journal, and compares it with a simple model after each start. One thread. */
final class RandomJournalRun implements AutoCloseable {
    private static final int RESOURCES = 4;
    private static final int LARGE = 50_000;
    private static final int SECTOR_LENGTH = 512;

    /** Behind it stand records, before it what is on disk before the first of them. */
    private static final int RECORDS_OFFSET = 128 << 10;

    /** An accepted write. */
    private record Write(
            int handle, long token, long sequence, long generation, long position, long locator, int batchIndex) {
        @Override
        public String toString() {
            return " last=" + token + "/" + sequence + " at " + generation + "/" + position;
        }
    }

    /** The last record that a sync was asked for. */
    private record Synced(long position, long locator) {}

    private final long seed;
    private final Random chance;
    private final Path root;
    private final JournalFixture fixture = new JournalFixture();
    private final List<String> done = new ArrayList<>();
    private final List<Write> writes = new ArrayList<>();
    /** The last position of each batch, by its first. */
    private final NavigableMap<Long, Long> batchEnds = new TreeMap<>();

    private final List<Long> fences = new ArrayList<>();
    /** What cuts have said to be without a last record. */
    private final Set<String> emptied = new HashSet<>();

    private long token = 10;
    private int copies;
    private Path directory;
    private Journal journal;
    private Synced synced;

    RandomJournalRun(final long seed, final Path root) throws IOException {
        this.seed = seed;
        this.root = Files.createDirectories(root);
        chance = new Random(seed);
        directory = root.resolve("journal-0");
    }

    /** Returns what kinds of things were done; throws what went wrong, with all of them. */
    Set<String> live() {
        try {
            open();
            final int steps = 10 + chance.nextInt(30);
            for (int i = 0; i < steps; i++) {
                step();
            }
            journal.close();
            audit();
            return done.stream().map(what -> what.split(" ")[0]).collect(Collectors.toSet());
        } catch (final Exception | AssertionError e) {
            throw new AssertionError("seed=" + seed + ": " + e + "\n  " + String.join("\n  ", done), e);
        }
    }

    private void step() throws IOException {
        switch (chance.nextInt(12)) {
            case 0, 1 -> raise();
            case 2, 3, 4 -> write();
            case 5 -> sync();
            case 6 -> {
                JournalCheckpoint.write(directory, 0);
                done.add("checkpoint");
            }
            case 7 -> {
                final long position = 1 + chance.nextInt((int) journal.position() + 5);
                done.add("retain from " + position + ": " + new JournalRetention(directory).keepFrom(position));
            }
            case 8 -> kill(false);
            case 9 -> kill(true);
            case 10 -> cut();
            default -> {
                journal.close();
                open();
            }
        }
    }

    private void raise() {
        final int handle = chance.nextInt(Math.min(fences.size() + 1, RESOURCES));
        token++;
        if (handle == fences.size()) {
            fences.add(token);
        }
        fences.set(handle, token);
        if (chance.nextInt(4) == 0) {
            fixture.raiseLogged(journal, handle, "r" + handle, token);
            done.add("raise r" + handle + " token=" + token + " in the fence log alone, as a loss of power leaves it");
            journal.close();
            open();
        } else {
            done.add("raise r" + handle + " token=" + token + " at "
                    + fixture.raise(journal, handle, "r" + handle, token));
        }
    }

    private void write() {
        if (fences.isEmpty()) {
            return;
        }
        final int handle = chance.nextInt(fences.size());
        final byte[] bytes = new byte[chance.nextBoolean() ? LARGE : 10];
        chance.nextBytes(bytes);
        final int count = 1 + chance.nextInt(20);
        final boolean isBatch = count % 2 == 0;
        if (isBatch) {
            fixture.beginBatch(journal, count, bytes.length);
        }
        for (int i = 0; i < count; i++) {
            final Write last = last(handle);
            final long fence = fences.get(handle);
            final long sequence = last != null && last.token == fence ? last.sequence + 1 : 1;
            final long position = isBatch
                    ? fixture.inBatch(journal, handle, fence, sequence, bytes)
                    : fixture.writeBytes(journal, handle, fence, sequence, bytes);
            writes.add(new Write(
                    handle,
                    fence,
                    sequence,
                    journal.generation(),
                    position,
                    journal.appender().lastLocator(),
                    isBatch ? i : 0));
            if (chance.nextInt(4) == 0) {
                journal.tend(System.nanoTime());
                journal.seal();
            }
        }
        if (isBatch) {
            batchEnds.put(journal.position() - count + 1, journal.position());
        }
        done.add((isBatch ? "batch r" : "write r") + handle + " " + count + " times " + bytes.length + " bytes up to "
                + journal.position());
    }

    private Write last(final int handle) {
        for (int i = writes.size() - 1; i >= 0; i--) {
            if (writes.get(i).handle == handle) {
                return writes.get(i);
            }
        }
        return null;
    }

    private void sync() {
        synced = new Synced(journal.sync(), journal.appender().lastLocator());
        done.add("sync up to " + synced.position);
    }

    /** The gateway is killed; with the power, what was not synced is there or not, sector by sector. */
    private void kill(final boolean isPowerLost) throws IOException {
        final Path copy = root.resolve("journal-" + ++copies);
        JournalFloorTest.copy(directory, copy);
        final long end = journal.position();
        final long onDisk = journal.syncedPosition();
        final boolean isTorn = isPowerLost && onDisk == synced.position && loseSectors(copy);
        journal.close();
        IoUtil.delete(directory.toFile(), true);
        directory = copy;
        done.add((isTorn ? "power lost synced=" : "kill synced=") + onDisk + " end=" + end);
        open();
        final long recovered = journal.recovered().position();
        if (recovered < onDisk || recovered > end || !isTorn && recovered != end) {
            throw new AssertionError("recovered=" + recovered + " synced=" + onDisk + " end=" + end);
        }
    }

    private boolean loseSectors(final Path copy) throws IOException {
        final JournalDirectory files = new JournalDirectory(copy);
        final int syncedSegment = SegmentLocator.segment(synced.locator);
        boolean isTorn = false;
        for (int segment = syncedSegment; segment <= journal.segment(); segment++) {
            try (RandomAccessFile file = new RandomAccessFile(
                    files.segmentFile(journal.generation(), segment).toFile(), "rw")) {
                long at =
                        segment == syncedSegment ? endOf(file, SegmentLocator.offset(synced.locator)) : RECORDS_OFFSET;
                while (at < file.length()) {
                    final int length = (int) Math.min(file.length() - at, SECTOR_LENGTH - at % SECTOR_LENGTH);
                    if (chance.nextInt(50) == 0) {
                        file.seek(at);
                        file.write(new byte[length]);
                        isTorn = true;
                    }
                    at += length;
                }
            }
        }
        return isTorn;
    }

    private static long endOf(final RandomAccessFile file, final long document) throws IOException {
        file.seek(document);
        final int length = Integer.reverseBytes(file.readInt());
        return document + Integer.BYTES + length + Integer.BYTES - 1 & -Integer.BYTES;
    }

    /** An operator gives up the journal's end, because a record is damaged or for no reason; the command may be killed. */
    private void cut() throws IOException {
        journal.close();
        final Write damaged =
                writes.isEmpty() || chance.nextBoolean() ? null : writes.get(chance.nextInt(writes.size()));
        final long position =
                damaged == null ? 2 + chance.nextInt((int) journal.position()) : damaged.position - damaged.batchIndex;
        final Path before = root.resolve("before");
        JournalFloorTest.copy(directory, before);
        try {
            if (damaged != null) {
                flip(damaged);
            }
            final JournalLoss loss = new JournalRepair(directory).cutAt(position);
            done.add("cut at " + position + " damaged=" + damaged + ": " + loss);
            writes.removeIf(write -> write.position >= position);
            loss.resources().stream()
                    .filter(JournalLoss.OfResource::isEmptied)
                    .forEach(resource -> emptied.add(resource.resource()));
            if (loss.floor() != 0) {
                throw new AssertionError("a fence was lost: " + loss);
            }
            if (chance.nextBoolean()) {
                putBack(before);
                if (damaged != null) {
                    flip(damaged);
                }
                done.add("which was killed when its checkpoint was there");
            }
        } catch (final IllegalArgumentException trimmed) {
            done.add("refused cut at " + position + ": " + trimmed.getMessage());
            if (damaged != null) {
                flip(damaged);
            }
        } finally {
            IoUtil.delete(before.toFile(), true);
        }
        open();
    }

    private void flip(final Write write) throws IOException {
        final Path path =
                new JournalDirectory(directory).segmentFile(write.generation, SegmentLocator.segment(write.locator));
        if (Files.exists(path)) {
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
                final long payload =
                        SegmentLocator.offset(write.locator) + Integer.BYTES + JournalLimits.APPENDED_FIXED_LENGTH;
                file.seek(payload);
                final int bits = file.read();
                file.seek(payload);
                file.write(bits ^ 1);
            }
        }
    }

    private void putBack(final Path before) throws IOException {
        final JournalDirectory old = new JournalDirectory(before);
        final JournalDirectory now = new JournalDirectory(directory);
        for (final long generation : old.generations()) {
            if (Files.exists(now.generation(generation))) {
                IoUtil.delete(now.generation(generation).toFile(), true);
            }
            JournalFloorTest.copy(old.generation(generation), now.generation(generation));
        }
    }

    private void open() {
        if (Files.exists(directory) && chance.nextInt(4) == 0) {
            BrokenStart.on(directory, fixture);
            done.add("broken off start, its checkpoint is there");
        }
        journal = fixture.openTold(directory);
        final long recovered = journal.recovered().position();
        done.add("start generation=" + journal.generation() + " behind=" + recovered);
        writes.removeIf(write -> write.position > recovered);
        batchEnds.tailMap(recovered, false).clear();
        if (!batchEnds.isEmpty() && batchEnds.lastEntry().getValue() > recovered) {
            throw new AssertionError("a batch is torn: batch=" + batchEnds.lastEntry() + " recovered=" + recovered);
        }
        final List<String> expected = new ArrayList<>();
        for (int handle = 0; handle < fences.size(); handle++) {
            final Write last = last(handle);
            expected.add("r" + handle + " token=" + fences.get(handle) + (last == null ? "" : last));
            final int counted = handle;
            final List<Write> own =
                    writes.stream().filter(write -> write.handle == counted).toList();
            assertEquals(
                    "0.." + own.size() + "@" + (own.isEmpty() ? 0 : own.get(0).position),
                    fixture.offsets.get("r" + handle));
        }
        if (!expected.equals(fixture.told)) {
            throw new AssertionError("expected=" + expected + " told=" + fixture.told);
        }
        sync();
        audit();
    }

    private void audit() {
        final JournalCorruptException violation =
                JournalVerifier.verify(directory).violation();
        final String missing = "the last record of a resource is missing: name=";
        if (violation != null
                && !(violation.reason().startsWith(missing)
                        && emptied.contains(violation.reason().substring(missing.length())))) {
            throw violation;
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(journal);
        IoUtil.delete(root.toFile(), true);
    }
}
