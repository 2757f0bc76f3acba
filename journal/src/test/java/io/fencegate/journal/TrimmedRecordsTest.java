package io.fencegate.journal;

import static io.fencegate.journal.JournalFixture.utf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.HistorySummary;
import io.fencegate.journal.index.IndexListener;
import io.fencegate.journal.index.JournalIndex;
import io.fencegate.journal.index.ResourceLog;
import io.fencegate.journal.index.segment.IndexPendingException;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the index knows about the records before a resource's first offset. */
class TrimmedRecordsTest implements IndexListener {
    private static final long TOKEN = 5;

    private record Write(long generation, long position, boolean isChunk) {}

    @TempDir
    Path root;

    private final JournalFixture fixture = new JournalFixture();
    private final List<Write> writes = new ArrayList<>();
    private Path directory;
    private Journal journal;
    private JournalIndex index;
    private long sequence;

    @BeforeEach
    void start() {
        directory = root.resolve("journal");
        open();
        fixture.raise(journal, 0, "ledger", TOKEN);
        journal.appender().appendTrimmed(0, TOKEN, 0);
    }

    private void open() {
        journal = JournalFixture.open(directory);
        index = new JournalIndex(journal, directory, 0, this);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(index, journal);
        index = null;
        journal = null;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void chunksAndGenerationsAreKnownAcrossTrimsRestartsAndRetention(final int seed) {
        final Random random = new Random(seed);
        for (int round = 0; round < 12; round++) {
            if (round == 5) {
                fixture.delete(journal, 0, TOKEN, ++sequence);
                writes.clear();
            }
            for (int run = 0; run < 4; run++) {
                append(random.nextBoolean(), 1 + random.nextInt(40));
            }
            journal.appender().appendTrimmed(0, TOKEN, Math.max(0, writes.size() - random.nextInt(100)));
            check();
            if (random.nextInt(3) == 0) {
                close();
                open();
            }
            retain(journal.position() - random.nextInt(100));
            check();
        }
        assertTrue(index.positionStart() > 0);
    }

    @Test
    void aSplitKeepsTheSummaryAndDamageLeavesWhatTheLastRecordsShow() throws IOException {
        append(false, 1);
        append(true, 2);
        journal.appender().appendTrimmed(0, TOKEN, 3);
        close();
        open();
        retain(Long.MAX_VALUE);
        close();
        final List<Path> children = List.of(root.resolve("0"), root.resolve("1"));
        try (JournalSplit split = JournalSplit.lock(directory)) {
            split.write(
                    children.stream().map(JournalFixture::config).toList(),
                    new JournalSplit.Rules(name -> 1, seal -> false),
                    Floor.NOTHING_LOST,
                    step -> {});
        }
        final JournalDirectory child = new JournalDirectory(children.get(1));
        final long incarnation = writes.get(0).position();
        final long last = writes.get(2).position();
        assertEquals(3, HistorySummary.read(child).chunks().endOfRunAt(incarnation, 1));
        assertTrue(HistorySummary.read(child).hasReached(1, last + 1));
        assertFalse(HistorySummary.read(child).hasReached(1, last + 2));

        final Path file = child.trimmed(child.trimmed().get(0));
        final byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 25]++;
        Files.write(file, bytes);
        assertEquals(1, HistorySummary.read(child).chunks().endOfRunAt(incarnation, 1));
        assertTrue(HistorySummary.read(child).hasReached(1, last));
        assertFalse(HistorySummary.read(child).hasReached(1, last + 1));
    }

    private void append(final boolean isChunk, final int count) {
        final byte[] payload = new byte[12_000];
        for (int i = 0; i < count; i++) {
            while (journal.seal() > 0) {}
            journal.tend(System.nanoTime());
            journal.appender().beginBatch(1, payload.length, isChunk ? RecordView.FLAG_CHUNK : 0);
            writes.add(
                    new Write(journal.generation(), fixture.inBatch(journal, 0, TOKEN, ++sequence, payload), isChunk));
        }
    }

    private void retain(final long position) {
        journal.sync();
        JournalCheckpoint.write(directory, 0);
        new JournalRetention(directory).keepFrom(position, Long.MAX_VALUE);
    }

    private void check() {
        index.refresh();
        while (index.advance(journal.position())) {}
        final RecordView record = new RecordView();
        await(() -> locate() != null);
        boolean areChunks = true;
        for (int offset = (int) locate().offsetFirst() - 1; offset >= 0; offset--) {
            final int at = offset;
            final Write write = writes.get(at);
            areChunks &= write.isChunk();
            assertEquals(areChunks, await(() -> locate().trimmed().areChunksFrom(at)), "offset " + at);
            if (await(() -> locate().tryReadStored(at, record))) {
                assertEquals(write.position(), record.position());
            } else {
                assertTrue(write.position() <= index.positionStart());
                assertTrue(locate().trimmed().hasReached(write.generation(), write.position()));
            }
        }
    }

    private ResourceLog locate() {
        return index.log().select(utf8("ledger")).locate();
    }

    private boolean await(final BooleanSupplier lookup) {
        while (true) {
            try {
                return lookup.getAsBoolean();
            } catch (final IndexPendingException pending) {
                index.buildMissing();
            }
        }
    }

    @Override
    public void onChange(final int key) {}

    @Override
    public void onReset() {}
}
