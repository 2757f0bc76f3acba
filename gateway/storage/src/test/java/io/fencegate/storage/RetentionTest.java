package io.fencegate.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecoveryHandler;
import io.fencegate.storage.durability.CheckpointAgent;
import io.fencegate.storage.durability.CheckpointCounters;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.checksum.Crc32c;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway that is told how much history to keep removes the rest by itself; one that is not removes nothing. */
class RetentionTest implements RecoveryHandler {
    private static final long TOKEN = 7;
    private static final int SEGMENTS = 4;

    @TempDir
    Path temporary;

    private final UnsafeBuffer payload = new UnsafeBuffer(ByteBuffer.allocateDirect(60_000));
    private final List<Throwable> errors = new ArrayList<>();
    private long nowNs;
    private final CheckpointCounters counters = new CheckpointCounters() {
        @Override
        public void countMissedCheckpoint() {
            missed++;
        }

        @Override
        public void kept(final long keptLength, final long retainedLength) {
            // CheckpointAgentTest checks these.
        }
    };
    private int missed;
    private int sequence = 1;

    @Test
    void theJournalGrowsOnlyAsLongAsItIsTold() throws Exception {
        final JournalConfig all = new JournalConfig(temporary.resolve("all"), 1 << 20, 0, 64 << 10);
        final JournalConfig some = new JournalConfig(temporary.resolve("some"), 1 << 20, 0, 64 << 10)
                .withRetained(3 << 19, JournalConfig.RETAINED_NS_ALL);
        final JournalConfig young = new JournalConfig(temporary.resolve("young"), 1 << 20, 0, 64 << 10)
                .withRetained(JournalConfig.RETAINED_BYTES_ALL, 1);
        assertEquals(List.of(1, 2, 3, 4), segmentsAfterWork(all));
        assertEquals(List.of(3, 4), segmentsAfterWork(some));
        assertEquals(List.of(4), segmentsAfterWork(young), "written more than a nanosecond ago");
        assertNull(JournalVerifier.verify(some.directory()).violation());
    }

    @Test
    void aCheckpointThatCannotBeWrittenForNowIsTriedAgain() throws Exception {
        final JournalConfig config =
                new JournalConfig(temporary, 1 << 20, 0, 64 << 10).withRetained(0, JournalConfig.RETAINED_NS_ALL);
        try (Journal journal = Journal.open(config, this)) {
            final CheckpointAgent agent = new CheckpointAgent(journal, config, counters, errors::add, () -> nowNs);
            fill(journal, SEGMENTS);
            final Path checkpoint = temporary.resolve("checkpoint-000000000001");
            final Path aside = temporary.resolve("found");
            Files.move(checkpoint, aside);
            // What is told of it is an I/O error like that of a process which may open no more files.
            Files.createSymbolicLink(checkpoint, checkpoint.getFileName());
            for (int tries = 1; tries <= 2; tries++) {
                nowNs += TimeUnit.MINUTES.toNanos(1);
                while (agent.doWork() > 0) {}
                assertEquals(tries, missed);
            }
            Files.move(aside, checkpoint, StandardCopyOption.REPLACE_EXISTING);
            nowNs += TimeUnit.MINUTES.toNanos(1);
            while (agent.doWork() > 0) {}
            assertEquals(2, missed);
            assertFalse(errors.isEmpty(), "and others can see why");
            assertEquals(List.of(4), new JournalDirectory(temporary).segments(1));
        }
    }

    @Test
    void aCheckpointThatIsBeingWrittenIsGivenUpWhenTheGatewayEnds() throws Exception {
        final JournalConfig config =
                new JournalConfig(temporary, 1 << 20, 0, 64 << 10).withRetained(2 << 20, JournalConfig.RETAINED_NS_ALL);
        try (Journal journal = Journal.open(config, this)) {
            final CheckpointAgent agent = new CheckpointAgent(journal, config, counters, errors::add, () -> nowNs);
            fill(journal, SEGMENTS);
            final byte[] before = Files.readAllBytes(temporary.resolve("checkpoint-000000000001"));
            nowNs += TimeUnit.MINUTES.toNanos(1);
            Thread.currentThread().interrupt();
            assertEquals(0, agent.doWork());
            assertTrue(Thread.interrupted(), "its thread ends");
            assertEquals(0, missed);
            assertArrayEquals(before, Files.readAllBytes(temporary.resolve("checkpoint-000000000001")));

            assertEquals(1, agent.doWork());
            assertFalse(Arrays.equals(before, Files.readAllBytes(temporary.resolve("checkpoint-000000000001"))));
        }
    }

    @Test
    void oneFlippedBitInWhatACheckpointOrRetentionWroteEndsNoGateway() throws Exception {
        final JournalConfig config =
                new JournalConfig(temporary, 1 << 20, 0, 64 << 10).withRetained(1 << 19, JournalConfig.RETAINED_NS_ALL);
        final JournalDirectory directory = new JournalDirectory(temporary);
        try (Journal journal = Journal.open(config, this)) {
            final CheckpointAgent agent = new CheckpointAgent(journal, config, counters, errors::add, () -> nowNs);
            fill(journal, SEGMENTS);
            work(agent);
            final int messageHeaderOffset = 10;
            flip(directory.checkpoint(directory.checkpoints().get(0)), messageHeaderOffset);
            fill(journal, SEGMENTS + 2);
            work(agent);
            assertEquals(List.of(6), directory.segments(1), "the checkpoint was made anew");
            flip(directory.trimmed(directory.trimmed().get(0)), messageHeaderOffset);
            fill(journal, SEGMENTS + 4);
            work(agent);
            assertEquals(List.of(6, 7, 8), directory.segments(1), "what is damaged stays for an operator");
            assertEquals(0, missed);
        }
    }

    @Test
    void aFullDiskIsWhenOldHistoryGoes() throws Exception {
        final JournalConfig config =
                new JournalConfig(temporary, 1 << 20, 0, 64 << 10).withRetained(1 << 20, JournalConfig.RETAINED_NS_ALL);
        try (Journal journal = Journal.open(config, this)) {
            fill(journal, SEGMENTS);
        }
        // Whatever is free, this gateway must leave more.
        final JournalConfig full = new JournalConfig(temporary, 1 << 20, Long.MAX_VALUE >> 1, 64 << 10)
                .withRetained(1 << 20, JournalConfig.RETAINED_NS_ALL);
        try (Journal journal = Journal.open(full, this)) {
            assertTrue(journal.isDiskFull());
            work(new CheckpointAgent(journal, full, counters, errors::add, () -> nowNs));
            assertEquals(0, missed);
            assertEquals(List.of(4), new JournalDirectory(temporary).segments(1));
        }
    }

    @Test
    void aMemberRemovesHistoryOnceItIsLowOnSpaceAlthoughItsJournalIsNotFull() {
        final JournalConfig low = new JournalConfig(temporary, 1 << 20, Long.MAX_VALUE >> 1, 64 << 10)
                .withRetained(1 << 20, JournalConfig.RETAINED_NS_ALL);
        try (Journal journal = Journal.open(new JournalConfig(temporary, 1 << 20, 0, 64 << 10), this)) {
            final CheckpointAgent agent = new CheckpointAgent(journal, low, counters, errors::add, () -> nowNs);
            fill(journal, SEGMENTS);
            work(agent);
            assertEquals(0, missed);
            assertEquals(List.of(4), new JournalDirectory(temporary).segments(1));
        }
    }

    private static void flip(final Path file, final int offset) throws IOException {
        final byte[] bytes = Files.readAllBytes(file);
        bytes[offset] ^= 1;
        Files.write(file, bytes);
    }

    private void work(final CheckpointAgent agent) {
        nowNs += TimeUnit.MINUTES.toNanos(1);
        while (agent.doWork() > 0) {}
    }

    private List<Integer> segmentsAfterWork(final JournalConfig config) throws Exception {
        sequence = 1;
        try (Journal journal = Journal.open(config, this)) {
            final CheckpointAgent agent = new CheckpointAgent(journal, config, counters, errors::add, () -> nowNs);
            fill(journal, SEGMENTS);
            assertEquals(0, agent.doWork(), "too early");
            nowNs += TimeUnit.MINUTES.toNanos(1);
            assertEquals(config.isTrimmed() ? 1 : 0, agent.doWork());
            while (agent.doWork() > 0) {}
        }
        return new JournalDirectory(config.directory()).segments(1);
    }

    private void fill(final Journal journal, final int segment) {
        if (sequence == 1) {
            raise(journal);
        }
        final int crc = Crc32c.INSTANCE.compute(payload.addressOffset(), 0, payload.capacity());
        for (; journal.segment() < segment; sequence++) {
            journal.seal();
            journal.tend(System.nanoTime());
            journal.appender().appendAccepted(0, TOKEN, sequence, crc, payload, 0, payload.capacity());
        }
        journal.sync();
    }

    private void raise(final Journal journal) {
        final int nameLength = payload.putStringWithoutLengthUtf8(0, "orders");
        journal.appender().appendFenceRaised(0, TOKEN, 1, 0, payload, 0, nameLength);
        journal.fenceLog().append(0, TOKEN, 1, 0, payload, 0, nameLength);
        journal.fenceLog().sync();
    }

    @Override
    public void onRecovering() {
        // What a start tells is nothing to retention.
    }

    @Override
    public void onResource(final FenceState resource) {
        // As before.
    }
}
