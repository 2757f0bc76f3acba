package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.journal.queue.AcceptedRecord;
import io.fencegate.journal.queue.SegmentLocator;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Changes stored writes so that every CRC of the journal stays right. */
final class Forger {
    /** The CRC-32C polynomial. Adding it to a message anywhere does not change the message's CRC. */
    private static final byte[] POLYNOMIAL = {(byte) 0xF1, 0x76, (byte) 0xEC, 0x05, 0x01};

    private Forger() {}

    /** Changes a write of at least five bytes in its segment. */
    static void changeInSegment(final Path journal, final long position) throws IOException {
        final List<Path> file = new ArrayList<>();
        try (JournalReader reader =
                Replay.of(journal).positions(position, position).open()) {
            while (reader.poll(record -> file.add(segmentOf(journal, record)), 1024) > 0) {}
        }
        changeIn(file, position);
    }

    private static Path segmentOf(final Path journal, final RecordView record) {
        return new JournalDirectory(journal).segmentFile(record.generation(), SegmentLocator.segment(record.locator()));
    }

    /** Changes a write that retention has copied, or that pins its segment. */
    static void changeSurvivor(final Path journal, final long position) throws IOException {
        try (Stream<Path> files = Files.walk(journal)) {
            changeIn(
                    files.filter(file -> file.toString().matches(".*\\.(records|cq4)"))
                            .toList(),
                    position);
        }
    }

    /** Exchanges two kept writes of one file, segment and length. Each takes its CRC along. */
    static void swapKept(final Path journal, final long one, final long other) throws IOException {
        final Path file = new KeptDirectory(new JournalDirectory(journal))
                .file(KeptFixture.list(journal).items().getFirst().id());
        final ByteBuffer before = read(file);
        final int first = find(before, one);
        final int second = find(before, other);
        final int length = before.getInt(first + AcceptedRecord.LENGTH);
        final ByteBuffer after = read(file).put(first, before, second, length).put(second, before, first, length);
        Files.write(file, after.array());
    }

    private static ByteBuffer read(final Path file) throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the offset of the write with a position, or -1. */
    private static int find(final ByteBuffer bytes, final long position) {
        for (int at = 0; at + AcceptedRecord.PAYLOAD < bytes.capacity(); at++) {
            if (bytes.getLong(at + AcceptedRecord.TYPE) == AcceptedRecord.TYPE_WORD
                    && bytes.getLong(at + AcceptedRecord.POSITION) == position) {
                return at;
            }
        }
        return -1;
    }

    private static void changeIn(final List<Path> files, final long position) throws IOException {
        for (final Path file : files) {
            final ByteBuffer bytes = read(file);
            final int at = find(bytes, position);
            if (at >= 0) {
                change(file, bytes.array(), at + AcceptedRecord.PAYLOAD);
                return;
            }
        }
        throw new AssertionError("no write is stored at position=" + position);
    }

    private static void change(final Path file, final byte[] bytes, final int offset) throws IOException {
        final byte[] original = Arrays.copyOfRange(bytes, offset, offset + POLYNOMIAL.length);
        final byte[] forged = original.clone();
        for (int i = 0; i < forged.length; i++) {
            forged[i] ^= POLYNOMIAL[i];
        }
        if (crcOf(forged) != crcOf(original)) {
            throw new AssertionError("the change is visible to a CRC");
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(forged), offset);
        }
    }

    private static long crcOf(final byte[] bytes) {
        final CRC32C crc = new CRC32C();
        crc.update(bytes);
        return crc.getValue();
    }
}
