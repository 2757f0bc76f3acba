package io.fencegate.journal;

import io.fencegate.journal.reading.JournalDigest;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecordView;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;

/**
 * The SHA-256 hash of a range of journal records. Store it elsewhere to check later that the range was not rewritten.
 * It proves nothing about later records, or about changes made before it was computed.
 *
 * <p>Immutable.
 *
 * @param positionFirst the first position of the range, or 0 if the range is empty
 * @param positionLast the last position of the range, inclusive
 * @param sha256 the hash of the encoded records, as 64 hexadecimal digits
 */
public record JournalHash(long positionFirst, long positionLast, String sha256) {
    private static final Pattern FORMAT = Pattern.compile("(\\d{1,18})-(\\d{1,18}):(\\p{XDigit}{64})");
    private static final int POLL_LIMIT = 1024;

    /**
     * Parses the output of {@link #toString()}.
     *
     * @param text a hash in the form {@code FIRST-LAST:HEX}
     * @return the parsed hash
     * @throws IllegalArgumentException if the text is malformed or FIRST is greater than LAST
     */
    public static JournalHash parse(final String text) {
        final Matcher parts = FORMAT.matcher(text);
        final boolean isWellFormed = parts.matches();
        final long first = isWellFormed ? Long.parseLong(parts.group(1)) : 0;
        final long last = isWellFormed ? Long.parseLong(parts.group(2)) : 0;
        if (!isWellFormed || first > last) {
            throw new IllegalArgumentException(
                    "a hash must be FIRST-LAST:HEX, with FIRST at most LAST and 64 hexadecimal digits: hash=" + text);
        }
        return new JournalHash(first, last, parts.group(3).toLowerCase(Locale.ROOT));
    }

    /**
     * Hashes the part of a range that the journal contains. The gateway may be running.
     *
     * @param directory the journal directory
     * @param positionFirst the first position to hash, from 1
     * @param positionLast the last position of the range, inclusive
     * @param isCopy whether to tolerate an incomplete tail; see {@link Replay#copy()}
     * @return the hash and the range it covers, which may be shorter than requested
     * @throws IllegalArgumentException if the first position is greater than the last
     * @throws JournalForeignException if the directory is not a journal in a supported format
     * @throws JournalCorruptException if the journal is damaged
     * @throws JournalTrimmedException if retention has removed the whole range, or overtakes the reading
     */
    public static JournalHash of(
            final Path directory, final long positionFirst, final long positionLast, final boolean isCopy) {
        final Replay replay = Replay.of(directory);
        return of(isCopy ? replay.copy() : replay, positionFirst, positionLast, RecordView::encoded);
    }

    /** Like {@link #of}, for {@link LogicalRecord}s: the result is the same on all members of a replicated gateway. */
    public static JournalHash ofLogical(final Path directory, final long positionFirst, final long positionLast) {
        final LogicalRecord logical = new LogicalRecord();
        return of(
                Replay.of(directory),
                positionFirst,
                positionLast,
                record -> logical.of(record).bytes());
    }

    private static JournalHash of(
            final Replay replay,
            final long positionFirst,
            final long positionLast,
            final Function<RecordView, DirectBuffer> bytes) {
        final JournalDigest digest = new JournalDigest();
        try (JournalReader reader =
                replay.positions(positionFirst, positionLast).nameless().open()) {
            if (positionLast > 0 && positionLast < reader.positionFirst()) {
                throw new JournalTrimmedException(positionFirst, reader.positionFirst());
            }
            int polled;
            do {
                polled = reader.poll(record -> digest.add(record.position(), bytes.apply(record)), POLL_LIMIT);
            } while (polled > 0);
        }
        return new JournalHash(digest.positionFirst(), digest.positionLast(), digest.finish());
    }

    /** {@return the hash in the form {@code FIRST-LAST:HEX}} */
    @Override
    public String toString() {
        return positionFirst + "-" + positionLast + ":" + sha256;
    }
}
