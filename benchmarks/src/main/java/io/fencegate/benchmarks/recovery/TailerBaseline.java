package io.fencegate.benchmarks.recovery;

import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.codecs.JournalLimits;
import io.fencegate.codecs.journal.SegmentHeaderDecoder;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.disk.JournalDirectory;
import java.nio.file.Path;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.UnsafeApi;
import org.agrona.checksum.Crc32c;

/**
 * The cost of reading without Fencegate's code: Chronicle's tailer over the first generation. It computes each record's
 * CRC32C in place, over the same bytes and with the same routine as the product, and compares it with the stored one.
 * It checks no chain and no fences. One thread.
 */
final class TailerBaseline {
    /** Where a record says how long it is: the first field that its checksum covers. */
    private static final int LENGTH_OFFSET = JournalLimits.CHECKED_OFFSET;

    /** Where a segment's header keeps what the checksums of its records are mixed with. */
    private static final int SALT_OFFSET = JournalLimits.HEADER_LENGTH + SegmentHeaderDecoder.saltEncodingOffset();

    private final JournalDirectory journal;
    private long records;
    private int crc;

    TailerBaseline(final Path journal) {
        this.journal = new JournalDirectory(journal);
    }

    /** Reads it all. */
    Replay replay() {
        final long startNs = System.nanoTime();
        records = 0;
        for (final int segment : journal.segments(1)) {
            replay(journal.segment(1, segment));
        }
        return new Replay(records, crc, System.nanoTime() - startNs);
    }

    private void replay(final Path queueDirectory) {
        try (SingleChronicleQueue queue = SingleChronicleQueueBuilder.binary(queueDirectory)
                        .blockSize(JournalConfig.SEGMENT_LENGTH_DEFAULT)
                        .readOnly(true)
                        .build();
                ExcerptTailer tailer = queue.createTailer()) {
            int salt = 0;
            for (long documents = 0; ; documents++) {
                try (DocumentContext excerpt = tailer.readingDocument()) {
                    if (!excerpt.isPresent()) {
                        return;
                    }
                    final Bytes<?> bytes = excerpt.wire().bytes();
                    final long address = bytes.addressForRead(bytes.readPosition());
                    if (documents == 0) {
                        salt = UnsafeApi.getInt(address + SALT_OFFSET);
                    } else {
                        verify(address, salt);
                    }
                }
            }
        }
    }

    private void verify(final long address, final int salt) {
        final int length = UnsafeApi.getInt(address + LENGTH_OFFSET) - JournalLimits.CHECKED_OFFSET;
        crc = Crc32c.INSTANCE.compute(address, JournalLimits.CHECKED_OFFSET, length) ^ salt;
        records++;
        if (crc != UnsafeApi.getInt(address)) {
            throw new WrongResponseException(
                    "baseline record=" + records + " checksum is wrong: computed=" + Integer.toHexString(crc));
        }
    }
}
