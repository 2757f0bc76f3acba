package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.fencegate.journal.backup.Backups;
import io.fencegate.journal.backup.Manifest;
import io.fencegate.journal.chain.ChainAudit;
import io.fencegate.journal.chain.ChainCheckpoint;
import io.fencegate.journal.chain.ChainFiles;
import io.fencegate.journal.chain.ChainReport;
import io.fencegate.journal.chain.JournalChain;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hash chain of a journal that has all its records. */
class HashChainTest {
    private static final long END = 3000;

    @TempDir
    Path temporary;

    private final JournalFixture fixture = new JournalFixture();
    private Path path;
    private long journalId;

    @BeforeEach
    void write() {
        path = temporary.resolve("journal");
        try (Journal journal = fixture.openTold(path)) {
            journalId = journal.journalId();
            fixture.raise(journal, 0, "orders", 1);
            fixture.batch(journal, 0, 1, 1, 10, new byte[5000]);
            while (journal.position() < END) {
                fixture.writeBytes(journal, 0, 1, journal.position() - 1, new byte[500]);
            }
        }
    }

    private ChainCheckpoint extend(final long position) throws IOException {
        return new JournalChain(path, journalId).extend(position, _ -> true).orElseThrow();
    }

    private ChainCheckpoint hash(final long first, final long last) {
        return ChainAudit.hash(path, first, last, false).orElseThrow();
    }

    private void assertDiffers(final long first, final long last, final ChainCheckpoint checkpoint) {
        final ChainReport.Differs differs =
                assertInstanceOf(ChainReport.Differs.class, ChainAudit.verify(path, checkpoint, false));
        assertEquals(first + "-" + last, differs.positionFirst() + "-" + differs.positionLast());
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "1, 4", "1, 3000", "2, 5", "1019, 2051"})
    void aCheckpointIsWhatTheSpecificationSays(final long first, final long last) throws NoSuchAlgorithmException {
        final List<byte[]> records = new ArrayList<>();
        try (JournalReader reader = JournalReader.open(path)) {
            reader.poll(
                    record -> {
                        records.add(new byte[record.encoded().capacity()]);
                        record.encoded().getBytes(0, records.getLast());
                    },
                    Integer.MAX_VALUE);
        }
        final MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        final ByteBuffer head = ByteBuffer.allocate(25).order(ByteOrder.LITTLE_ENDIAN);
        sha256.update(head.put((byte) 2)
                .putLong(journalId)
                .putLong(first)
                .putLong(last)
                .flip());
        for (long before = first - 1; before < last; ) {
            long span = 1;
            while (before % (4 * span) == 0 && before + 4 * span <= last) {
                span *= 4;
            }
            sha256.update(node(records.subList((int) before, (int) (before + span))));
            before += span;
        }
        assertEquals(
                HexFormat.of().formatHex(sha256.digest()), hash(first, last).sha256());
    }

    private static byte[] node(final List<byte[]> records) throws NoSuchAlgorithmException {
        final MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        if (records.size() == 1) {
            final byte[] record = records.getFirst();
            Arrays.fill(record, 0, 4, (byte) 0);
            Arrays.fill(record, 24, 32, (byte) 0);
            Arrays.fill(record, 40, 44, (byte) 0);
            return sha256.digest(record);
        }
        sha256.update((byte) 1);
        final int quarter = records.size() / 4;
        for (int i = 0; i < records.size(); i += quarter) {
            sha256.update(node(records.subList(i, i + quarter)));
        }
        return sha256.digest();
    }

    @Test
    void theChainDoesNotDependOnItsStepsOrRestarts() throws IOException {
        final Random random = new Random(1);
        JournalChain chain = new JournalChain(path, journalId);
        // The first steps end inside the batch.
        for (long last = 4; last <= END; last += last < 12 ? 3 : random.nextInt(700)) {
            final long stop = last;
            chain = random.nextBoolean() ? chain : new JournalChain(path, journalId);
            assertEquals(
                    hash(1, last),
                    chain.extend(END, record -> record.position() <= stop).orElseThrow());
        }
    }

    @Test
    void aMemberWithOtherSegmentsAndSaltsHasTheSameChain() throws IOException {
        final Path member = temporary.resolve("member");
        JournalFloorTest.copy(path, member);
        JournalRewind.to(member, 12);
        try (Journal follower = Journal.resume(new JournalConfig(member, 4 << 20, 0, 64 << 10), fixture);
                JournalReader leader = Replay.of(path).positions(13, END).open()) {
            leader.poll(record -> follower.appender().appendReplicated(record), Integer.MAX_VALUE);
        }

        assertNotEquals(JournalHash.of(path, 1, END, false), JournalHash.of(member, 1, END, false));
        assertEquals(
                extend(END),
                new JournalChain(member, journalId).extend(END, _ -> true).orElseThrow());
    }

    @Test
    void aRewriteWithRightCrcsIsFoundAndLocated() throws IOException {
        final ChainCheckpoint early = extend(1400);
        final ChainCheckpoint late = extend(END);
        final ChainCheckpoint byHand = hash(1, 2500);
        Forger.changeInSegment(path, 1700);
        Forger.changeInSegment(path, 2900);

        assertNull(JournalVerifier.verify(path).violation());
        assertEquals(new ChainReport.Same(1, 0, 0), ChainAudit.verify(path, early, false));
        assertDiffers(1537, 1792, late);
        assertDiffers(1537, 1792, byHand);
        assertEquals(late, extend(END), "a restart does not adopt the rewrite");
    }

    @Test
    void aRewriteThatRecomputesTheStoredChainIsFoundToo() throws IOException {
        final ChainCheckpoint checkpoint = extend(END);
        Forger.changeInSegment(path, 100);
        Files.delete(new ChainFiles(path).nodes());
        assertDiffers(1, END, checkpoint);

        assertNotEquals(checkpoint, extend(END));
        assertDiffers(1, END, checkpoint);

        // The stored chain now points to this change, which is not the first.
        Forger.changeInSegment(path, 2000);
        assertDiffers(1, END, checkpoint);
    }

    @Test
    void aTruncationIsNamedAndTheChainFollowsTheNewHistory() throws IOException {
        final ChainCheckpoint before = extend(1000);
        final ChainCheckpoint lost = extend(END);
        new JournalRepair(path).cutAt(2500);
        assertDiffers(2305, 2560, lost);

        try (Journal journal = fixture.openTold(path)) {
            for (long sequence = 2498; journal.position() < END + 5; sequence++) {
                fixture.write(journal, 0, 1, sequence, "other");
            }
        }
        assertEquals(hash(1, END + 5), extend(END + 5));
        assertInstanceOf(ChainReport.Same.class, ChainAudit.verify(path, before, false));
        assertDiffers(1, END, lost);

        new JournalRepair(path).cutAt(2000);
        assertEquals(hash(1, 1999), extend(1999));
    }

    @Test
    void aTornOrDamagedFileIsRebuilt() throws IOException {
        final Path nodes = new ChainFiles(path).nodes();
        extend(2000);
        Files.write(nodes, new byte[100], StandardOpenOption.APPEND);
        assertEquals(hash(1, 2500), extend(2500));

        final byte[] bytes = Files.readAllBytes(nodes);
        bytes[70] ^= 1;
        Files.write(nodes, bytes);
        assertInstanceOf(ChainReport.Same.class, ChainAudit.verify(path, hash(1, END), false));
        assertEquals(hash(1, END), extend(END));
    }

    @Test
    void aCheckpointOfAnotherJournalIsNoRewrite() {
        final ChainCheckpoint foreign =
                new ChainCheckpoint(journalId + 1, 1, END, hash(1, END).sha256());
        assertEquals(new ChainReport.OtherJournal(journalId), ChainAudit.verify(path, foreign, false));
    }

    @Test
    void aBackupHasTheCheckpointOfItsEndAndARestoreContinuesTheChain() throws IOException {
        extend(1000);
        final JournalBackup.Result backup = JournalBackup.run(path, temporary.resolve("backups"), _ -> {});
        final ChainCheckpoint checkpoint = backup.chain().orElseThrow();
        assertEquals(hash(1, END), checkpoint);
        assertEquals(backup.chain(), Manifest.read(backup.directory()).chain());
        JournalBackup.checkManifest(Backups.journalOf(backup.directory()));

        fixture.openTold(path).close();
        final ChainCheckpoint lost = extend(END + 1);
        path = temporary.resolve("restored");
        JournalRestore.prepare(backup.directory(), JournalFixture.config(path)).run(new Floor(100), _ -> {});

        assertEquals(hash(1, END + 1), extend(END + 1));
        assertInstanceOf(ChainReport.Same.class, ChainAudit.verify(path, checkpoint, false));
        assertInstanceOf(ChainReport.Differs.class, ChainAudit.verify(path, lost, false));
    }

    @Test
    void hashingAllocatesNothingPerRecord() throws IOException {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long[] allocated = new long[2];
        extend(20);
        // Both positions are in the first segment.
        new JournalChain(path, journalId).extend(END, record -> {
            if (record.position() == 300 || record.position() == 1500) {
                allocated[record.position() == 300 ? 0 : 1] = threads.getCurrentThreadAllocatedBytes();
            }
            return true;
        });
        assertTrue(allocated[1] - allocated[0] < 1200, "bytes=" + (allocated[1] - allocated[0]));
    }
}
