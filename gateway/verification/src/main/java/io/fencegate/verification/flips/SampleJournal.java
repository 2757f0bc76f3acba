package io.fencegate.verification.flips;

import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.agrona.checksum.Crc32c;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes the journal that gets damaged. It has three generations: the first was closed, and the others were killed. The
 * second spans two segments, and the third ends with unsynced records. One thread.
 */
final class SampleJournal {
    /** The payload of the first record that was not synced begins so. */
    static final String UNSYNCED = "unsynced 1 ";

    private static final int RESOURCES = 3;
    private static final int WRITES = 30;
    private static final int PAYLOAD_LENGTH_MAX = 700;
    private static final int LONG_WRITES = 20;
    private static final int LONG_LENGTH = 60_000;

    private final UnsafeBuffer scratch = new UnsafeBuffer(ByteBuffer.allocateDirect(LONG_LENGTH + PAYLOAD_LENGTH_MAX));
    private long token;
    private long synced;

    /** Writes the journal below a directory, and returns its files. */
    DirectoryImage make(final Path directory) throws IOException {
        final Path first = directory.resolve("first");
        final Path second = directory.resolve("second");
        try (Journal journal = open(first, new RecoveredResources())) {
            write(journal, "closed ");
        }
        try (Journal journal = open(first, new RecoveredResources())) {
            write(journal, "killed ");
            writeIntoTheNextSegment(journal);
            journal.sync();
            DirectoryImage.of(first).write(second);
        }
        try (Journal journal = open(second, new RecoveredResources())) {
            write(journal, "synced ");
            synced = journal.sync();
            write(journal, "unsynced ");
            return DirectoryImage.of(second);
        }
    }

    /** Returns the position of the last synced record. */
    long synced() {
        return synced;
    }

    private void write(final Journal journal, final String text) {
        for (int handle = 0; handle < RESOURCES; handle++) {
            token++;
            final int length = scratch.putStringWithoutLengthAscii(0, "resource " + handle);
            journal.appender().appendFenceRaised(handle, token, token + 1, token + 2, scratch, 0, length);
            journal.fenceLog().append(handle, token, token + 1, token + 2, scratch, 0, length);
            journal.fenceLog().sync();
            for (int sequence = 1; sequence <= WRITES; sequence++) {
                append(journal, handle, sequence, text + sequence + " ");
            }
        }
    }

    private void writeIntoTheNextSegment(final Journal journal) {
        for (int sequence = WRITES + 1; sequence <= WRITES + LONG_WRITES; sequence++) {
            append(journal, RESOURCES - 1, sequence, "long ".repeat(LONG_LENGTH / 5));
        }
    }

    private void append(final Journal journal, final int handle, final long sequence, final String text) {
        final int repeats = 1 + (int) (sequence * sequence * 7 % PAYLOAD_LENGTH_MAX) / text.length();
        final byte[] payload = text.repeat(repeats).getBytes(StandardCharsets.US_ASCII);
        while (!journal.appender().hasRoom(payload.length)) {
            journal.seal();
            journal.tend(System.nanoTime());
        }
        scratch.putBytes(0, payload);
        final int crc = Crc32c.INSTANCE.compute(scratch.addressOffset(), 0, payload.length);
        journal.appender().appendAccepted(handle, token, sequence, crc, scratch, 0, payload.length);
    }

    /** Opens a journal with small files, which are quick to copy. */
    static Journal open(final Path directory, final RecoveredResources recovered) {
        return Journal.open(new JournalConfig(directory, 1 << 20, 0, 64 << 10), recovered);
    }
}
