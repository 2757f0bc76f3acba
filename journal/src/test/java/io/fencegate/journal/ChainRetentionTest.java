package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.backup.Backups;
import io.fencegate.journal.chain.ChainAudit;
import io.fencegate.journal.chain.ChainCheckpoint;
import io.fencegate.journal.chain.ChainFiles;
import io.fencegate.journal.chain.ChainReport;
import io.fencegate.journal.chain.JournalChain;
import io.fencegate.journal.kept.KeptChange;
import io.fencegate.journal.recovery.JournalCorruptException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The hash chain covers what survives retention. */
class ChainRetentionTest {
    @TempDir
    Path temporary;

    private Path path;
    private ChainFiles files;
    private KeptFixture fixture;
    private JournalChain chain;

    @BeforeEach
    void open() {
        path = temporary.resolve("journal");
        files = new ChainFiles(path);
        fixture = new KeptFixture(path);
        chain = new JournalChain(path, fixture.journal.journalId());
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private ChainCheckpoint extend() throws IOException {
        return chain.extend(fixture.journal.sync(), _ -> true).orElseThrow();
    }

    private ChainReport verify(final ChainCheckpoint checkpoint) {
        return ChainAudit.verify(path, checkpoint, false);
    }

    private long positionFirst() {
        return KeptFixture.list(path).positionStart() + 1;
    }

    /** Returns a checkpoint that was taken before retention removed all but the last segment. */
    private ChainCheckpoint checkpointAndRetain() throws IOException {
        fixture.nextSegment();
        final ChainCheckpoint checkpoint = extend();
        fixture.checkpoint();
        new JournalRetention(path).keepFrom(Long.MAX_VALUE);
        return checkpoint;
    }

    @Test
    void aCheckpointVerifiesTheRetainedAndTheKeptRecords() throws IOException {
        fixture.open().write(1, 10).write(1, 10);
        fixture.open().trim(0).write(7, 10).write(1, 10).trim(3);
        final ChainCheckpoint early = extend();
        final ChainCheckpoint checkpoint = checkpointAndRetain();

        assertTrue(positionFirst() > early.positionLast());
        assertEquals(new ChainReport.Same(positionFirst(), 6, 0), verify(checkpoint));
        assertEquals(checkpoint, ChainAudit.hash(path, 1, Long.MAX_VALUE, false).orElseThrow());
        assertInstanceOf(ChainReport.Unverifiable.class, verify(early));
    }

    @Test
    void aRewrittenKeptRecordIsNamed() throws IOException {
        fixture.open().write(1, 10);
        final long position = fixture.journal.position();
        final ChainCheckpoint checkpoint = checkpointAndRetain();
        Forger.changeSurvivor(path, position);

        assertNull(JournalVerifier.verify(path).violation());
        final ChainReport.Differs differs = assertInstanceOf(ChainReport.Differs.class, verify(checkpoint));
        assertEquals(List.of(position, position), List.of(differs.positionFirst(), differs.positionLast()));
    }

    @Test
    void keptRecordsThatHaveChangedPlacesAreNamed() throws IOException {
        fixture.open().trim(0).write(1, 10).write(1, 10).write(1, 10);
        final long last = fixture.journal.position();
        final ChainCheckpoint checkpoint = checkpointAndRetain();
        Forger.swapKept(path, last - 1, last);

        final ChainReport.Differs differs = assertInstanceOf(ChainReport.Differs.class, verify(checkpoint));
        assertEquals(last - 1, differs.positionFirst());
    }

    @Test
    void aKeptRecordWhoseHashWasMergedAwayDoesNotPass() throws IOException {
        fixture.open().write(1, 10);
        final ChainCheckpoint checkpoint = checkpointAndRetain();
        Files.delete(files.nodes());
        // This writes the fewest nodes that cover the removed records.
        new JournalChain(path, fixture.journal.journalId()).extend(positionFirst(), _ -> false);
        Files.move(files.nodes(), files.removed(), StandardCopyOption.REPLACE_EXISTING);

        assertEquals(checkpoint, ChainAudit.hash(path, 1, Long.MAX_VALUE, false).orElseThrow());
        assertInstanceOf(ChainReport.Unverifiable.class, verify(checkpoint));
    }

    @Test
    void retentionDoesNotLaunderARewrite() throws IOException {
        fixture.open().write(1, 10);
        final long position = fixture.journal.position();
        fixture.nextSegment();
        final ChainCheckpoint checkpoint = extend();
        Forger.changeInSegment(path, position);
        fixture.checkpoint();
        new JournalRetention(path).keepFrom(Long.MAX_VALUE);

        final ChainReport.Differs differs = assertInstanceOf(ChainReport.Differs.class, verify(checkpoint));
        assertTrue(differs.positionFirst() <= position && position <= differs.positionLast(), differs::toString);
        assertTrue(differs.positionLast() < positionFirst(), differs::toString);
    }

    @Test
    void aChainThatRetentionOvertakesLosesNothing() throws IOException {
        extend();
        fixture.open().write(1, 10);
        fixture.nextSegment();
        fixture.checkpoint();
        final ChainCheckpoint expected =
                ChainAudit.hash(path, 1, Long.MAX_VALUE, false).orElseThrow();
        new JournalRetention(path).keepFrom(Long.MAX_VALUE);

        assertEquals(expected, extend());
    }

    @ParameterizedTest
    @EnumSource
    void anInterruptedRetentionKeepsTheChain(final KeptChange.Step crash) throws IOException {
        fixture.open().write(1, 10);
        fixture.retain();
        fixture.open().write(1, 10);
        fixture.nextSegment();
        final ChainCheckpoint checkpoint = extend();
        fixture.checkpoint();
        final Path crashed = temporary.resolve("crashed");
        new JournalRetention(path, JournalRetention.Mode.WAITING, step -> {
                    if (step == crash && Files.notExists(crashed)) {
                        copy(crashed);
                    }
                })
                .keepFrom(Long.MAX_VALUE);

        assertInstanceOf(ChainReport.Same.class, ChainAudit.verify(crashed, checkpoint, false));
        new JournalRetention(crashed).keepFrom(Long.MAX_VALUE);
        assertEquals(verify(checkpoint), ChainAudit.verify(crashed, checkpoint, false));
    }

    private void copy(final Path target) {
        assertDoesNotThrow(() -> JournalFloorTest.copy(path, target));
    }

    @Test
    void afterRetentionByAnEarlierReleaseTheChainStartsLate() throws IOException {
        fixture.open().write(1, 10);
        final ChainCheckpoint whole = checkpointAndRetain();
        Files.delete(files.removed());
        final long first = positionFirst();

        assertInstanceOf(ChainReport.Unverifiable.class, verify(whole));
        assertEquals(first, extend().positionFirst());
        fixture.open().write(1, 10);
        final ChainCheckpoint late = checkpointAndRetain();
        assertEquals(first, late.positionFirst());
        assertEquals(new ChainReport.Same(positionFirst(), 1, 1), verify(late));
    }

    @Test
    void aDamagedFileOfRemovedNodesIsReportedAndStopsNoRetention() throws IOException {
        fixture.open().write(1, 10);
        fixture.retain();
        final byte[] bytes = Files.readAllBytes(files.removed());
        bytes[20] ^= 1;
        Files.write(files.removed(), bytes);
        final long first = positionFirst();

        fixture.retain();
        assertTrue(positionFirst() > first);
        final JournalCorruptException damaged = assertThrows(JournalCorruptException.class, this::extend);
        assertEquals(files.removed().toString(), damaged.file());
    }

    @Test
    void aBackupAndAnImportCarryTheChain() throws IOException {
        fixture.open().write(1, 10);
        final ChainCheckpoint checkpoint = checkpointAndRetain();
        final JournalBackup.Result backup = JournalBackup.run(path, temporary.resolve("backups"), _ -> {});
        assertEquals(checkpoint, backup.chain().orElseThrow());
        assertEquals(verify(checkpoint), ChainAudit.verify(Backups.journalOf(backup.directory()), checkpoint, false));

        final Path stopped = temporary.resolve("stopped");
        final Path member = temporary.resolve("member/journal");
        copy(stopped);
        JournalImport.copy(stopped, JournalFixture.config(member), new Floor(100));
        assertEquals(verify(checkpoint), ChainAudit.verify(member, checkpoint, false));
    }

    @Test
    void theFilesShrinkWhenKeptRecordsDie() throws IOException {
        final Random random = new Random(7);
        final JournalRetention retention = new JournalRetention(path);
        final List<KeptFixture.Resource> logs =
                Stream.generate(() -> fixture.open().trim(0)).limit(3).toList();
        for (int round = 0; round < 6; round++) {
            for (final KeptFixture.Resource log : logs) {
                log.write(200 + random.nextInt(300), 10);
                log.trim(log.offsetNext() - random.nextInt(200));
            }
            fixture.nextSegment();
            final ChainCheckpoint checkpoint = extend();
            fixture.checkpoint();
            retention.keepFrom(Long.MAX_VALUE);
            assertTrue(
                    assertInstanceOf(ChainReport.Same.class, verify(checkpoint)).keptRecords() > 0);
        }
        final long length = Files.size(files.removed());

        logs.forEach(KeptFixture.Resource::delete);
        fixture.nextSegment();
        fixture.checkpoint();
        retention.keepFrom(Long.MAX_VALUE);
        assertEquals(new ChainReport.Same(positionFirst(), 0, 0), verify(extend()));
        assertTrue(Files.size(files.removed()) < Math.min(length / 4, 1024));
    }

    @Test
    void theNodesOfRemovedRecordsAreMerged() throws IOException {
        final KeptFixture.Resource resource = fixture.open();
        for (int step = 0; step < 60; step++) {
            resource.write(63, 0);
            extend();
        }
        final long length = Files.size(files.nodes());
        final ChainCheckpoint checkpoint = checkpointAndRetain();

        assertEquals(checkpoint, extend());
        assertTrue(Files.size(files.nodes()) < length / 4, "length=" + length);
        resource.write(1, 0);
        assertInstanceOf(ChainReport.Same.class, verify(extend()));
    }
}
