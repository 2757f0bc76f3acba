package io.fencegate.journal.kept;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.internal.Buffers;
import io.fencegate.journal.disk.Background;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** Writes one kept file, whose numbers of runs and records are known in advance. Not thread-safe. */
final class KeptFileWriter implements AutoCloseable {
    private final CRC32C crc = new CRC32C();
    private final FileChannel channel;
    private final long id;
    private final int entryCount;
    private final long[] lastPositions;
    private final Section runs = new Section(0);
    private final Section entries;
    private final Section records;
    private int runsWritten;
    private int entriesWritten;
    private long positionFirst = Long.MAX_VALUE;
    private int handle = -1;
    private long incarnation;
    private long offsetFirst;
    private int count;
    private long payloadLength;

    KeptFileWriter(final Path path, final long id, final long journalId, final int runCount, final int entryCount)
            throws IOException {
        this.id = id;
        this.entryCount = entryCount;
        lastPositions = new long[runCount];
        entries = new Section(KeptDescriptor.entriesAt(runCount));
        records = new Section(KeptDescriptor.recordsAt(runCount, entryCount));
        runs.reserve(KeptDescriptor.HEADER_LENGTH)
                .putLong(KeptDescriptor.MAGIC)
                .putLong(journalId)
                .putInt(runCount)
                .putInt(entryCount);
        runs.endRow(KeptDescriptor.HEADER_LENGTH);
        channel = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** Adds a record. Handles must not decrease, and each handle's offsets must be consecutive. */
    void append(final RecordView record, final long recordIncarnation, final long offset, final int salt)
            throws IOException {
        if (record.handle() > handle) {
            endRun();
            handle = record.handle();
            incarnation = recordIncarnation;
            offsetFirst = offset;
        }
        if (record.handle() != handle || recordIncarnation != incarnation || offset != offsetFirst + count) {
            throw new IllegalStateException("kept records are out of order: position=" + record.position() + " offset="
                    + offset + " expected=" + (offsetFirst + count));
        }
        entries.reserve(KeptDescriptor.ENTRY_LENGTH)
                .putLong(records.end())
                .putLong(payloadLength)
                .putLong(record.generation())
                .putInt(salt);
        entries.endRow(KeptDescriptor.ENTRY_LENGTH);
        final int length = record.encoded().capacity();
        record.encoded().getBytes(0, records.reserve(length), length);
        lastPositions[runsWritten] = record.position();
        positionFirst = Math.min(positionFirst, record.position());
        payloadLength += record.bytes().capacity();
        count++;
    }

    private void endRun() throws IOException {
        if (count == 0) {
            return;
        }
        runs.reserve(KeptDescriptor.RUN_LENGTH)
                .putInt(handle)
                .putInt(count)
                .putLong(incarnation)
                .putLong(offsetFirst)
                .putLong(records.end())
                .putLong(payloadLength)
                .putInt(entriesWritten);
        runs.endRow(KeptDescriptor.RUN_LENGTH);
        runsWritten++;
        entriesWritten += count;
        count = 0;
        payloadLength = 0;
    }

    /** Completes the file and syncs it. */
    KeptList.Item finish() throws IOException {
        endRun();
        if (runsWritten != lastPositions.length || entriesWritten != entryCount) {
            throw new IllegalStateException("a kept file is incomplete: runs=" + runsWritten + " expected="
                    + lastPositions.length + " records=" + entriesWritten + " expected=" + entryCount);
        }
        final long[] sorted = lastPositions.clone();
        Arrays.sort(sorted);
        final int[] runOf = new int[sorted.length];
        for (int run = 0; run < sorted.length; run++) {
            runOf[Arrays.binarySearch(sorted, lastPositions[run])] = run;
        }
        for (int i = 0; i < sorted.length; i++) {
            runs.reserve(KeptDescriptor.LAST_LENGTH).putLong(sorted[i]).putInt(runOf[i]);
            runs.endRow(KeptDescriptor.LAST_LENGTH);
        }
        runs.flush();
        entries.flush();
        records.flush();
        channel.force(true);
        return new KeptList.Item(id, records.end(), positionFirst, sorted[sorted.length - 1]);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /** Buffers the writes to one part of the file. */
    private final class Section {
        private final ByteBuffer bytes =
                ByteBuffer.allocate(JournalLimits.RECORD_LENGTH_MAX).order(ByteOrder.LITTLE_ENDIAN);
        private long at;

        Section(final long at) {
            this.at = at;
        }

        long end() {
            return at + bytes.position();
        }

        ByteBuffer reserve(final int length) throws IOException {
            if (bytes.remaining() < length) {
                flush();
            }
            return bytes;
        }

        /** Appends the checksum to a row whose other fields are written. */
        void endRow(final int rowLength) {
            final int rowAt = bytes.position() + Integer.BYTES - rowLength;
            bytes.putInt(KeptDescriptor.checksum(crc, bytes.array(), rowAt, rowLength, id + at + rowAt));
        }

        void flush() throws IOException {
            Background.rest();
            at += Buffers.write(bytes.flip(), channel, at);
            bytes.clear();
        }
    }
}
