package io.fencegate.journal.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.recovery.RecoveryHandler;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.core.OS;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Our reader of segments and Chronicle's own tailer see the same records: a new version of Chronicle must not differ. */
class SegmentFileTest implements RecoveryHandler {
    private static final int RECORDS = 3000;

    @TempDir
    Path directory;

    private JournalDirectory disk;

    @Test
    void readsWhatChroniclesOwnTailerReads() {
        disk = new JournalDirectory(directory);
        final long journalId = write();
        final List<String> ours = new ArrayList<>();
        final RecordView record = new RecordView();
        try (QueueRecordSource source = new QueueRecordSource(disk, journalId, false)) {
            assertTrue(source.nextGeneration());
            while (source.next(record)) {
                ours.add(describe(record));
            }
            assertFalse(source.nextGeneration());
        }
        final List<String> theirs = new ArrayList<>();
        disk.segments(1).forEach(segment -> theirs.addAll(chronicles(segment)));
        assertEquals(theirs, ours);
        assertEquals(RECORDS + 1, ours.size());
        assertEquals(2, disk.segments(1).size());
    }

    @Test
    void chroniclesOwnTailerFollowsALiveSegmentAndFindsItsEnd() {
        disk = new JournalDirectory(directory);
        final UnsafeBuffer document = new UnsafeBuffer(ByteBuffer.allocateDirect(JournalLimits.RECORD_LENGTH_MAX));
        try (Journal journal = Journal.open(new JournalConfig(directory, 1 << 20, 0, 64 << 10), this);
                SingleChronicleQueue queue = SingleChronicleQueueBuilder.binary(disk.segment(1, 1))
                        .readOnly(true)
                        .build();
                ExcerptTailer tailer = queue.createTailer()) {
            for (int length = 0; length < 100; length++) {
                journal.appender().appendAccepted(0, 1, length + 1, 0, document, 0, length);
            }
            assertEquals(102, queue.entryCount(), "the header, the generation's start and the writes");
            assertTrue(tailer.moveToIndex(queue.firstIndex() + 9));
            assertEquals(JournalLimits.ACCEPTED_FIXED_LENGTH + 7, next(tailer, document));
            assertEquals(0, next(tailer.toEnd(), document));

            journal.appender().appendAccepted(0, 1, 101, 0, document, 0, 501);

            assertEquals(JournalLimits.ACCEPTED_FIXED_LENGTH + 501, next(tailer, document));
            assertEquals(queue.firstIndex() + 102, queue.lastIndex());
        }
    }

    private long write() {
        final Random random = new Random(42);
        final UnsafeBuffer payload = new UnsafeBuffer(ByteBuffer.allocateDirect(64 << 10));
        try (Journal journal = Journal.open(new JournalConfig(directory, 1 << 20, 0, 64 << 10), this)) {
            journal.tend(0);
            for (int i = 0; i < RECORDS; i++) {
                final int length = i % 500 == 0 ? payload.capacity() : random.nextInt(300);
                journal.appender().appendAccepted(0, 1, i + 1, 0, payload, 0, length);
            }
            return journal.journalId();
        }
    }

    private List<String> chronicles(final int segment) {
        final List<String> theirs = new ArrayList<>();
        final RecordView record = new RecordView();
        final RecordAdapter adapter = new RecordAdapter();
        final UnsafeBuffer document = new UnsafeBuffer(ByteBuffer.allocateDirect(JournalLimits.RECORD_LENGTH_MAX + 4));
        try (SingleChronicleQueue queue = SingleChronicleQueueBuilder.binary(disk.segment(1, segment))
                        .readOnly(true)
                        .build();
                ExcerptTailer tailer = queue.createTailer()) {
            int length = next(tailer, document);
            assertEquals(JournalLimits.SEGMENT_HEADER_LENGTH, length);
            adapter.salt(SegmentHeader.salt(document, 0));
            length = next(tailer, document);
            while (length > 0) {
                adapter.decode(document, 0, length, record);
                theirs.add(describe(record));
                length = next(tailer, document);
            }
        }
        return theirs;
    }

    private static int next(final ExcerptTailer tailer, final UnsafeBuffer document) {
        try (DocumentContext excerpt = tailer.readingDocument()) {
            if (!excerpt.isPresent()) {
                return 0;
            }
            final Bytes<?> bytes = excerpt.wire().bytes();
            final int length = (int) bytes.readRemaining();
            OS.memory()
                    .copyMemory(bytes.addressForRead(bytes.readPosition(), length), document.addressOffset(), length);
            return length;
        }
    }

    private static String describe(final RecordView record) {
        return record.kind() + " " + record.position() + " crc=" + record.crc() + " computed=" + record.crcComputed()
                + " length=" + record.bytes().capacity() + " defect=" + record.defect();
    }

    @Override
    public void onRecovering() {
        throw new AssertionError("a new journal remembers nothing");
    }

    @Override
    public void onResource(final FenceState resource) {
        throw new AssertionError("a new journal remembers nothing");
    }
}
