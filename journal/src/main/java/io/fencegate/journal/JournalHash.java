package io.fencegate.journal;

import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The hash of a range of a journal's records. Two parties that read the same hash of the same range have read the same
 * records, to the bit: whoever wrote it down can prove later that this part of history was not rewritten. It says nothing of
 * records behind the range, nor of whether the range was true when it was written.
 *
 * <p>Immutable.
 *
 * @param positionFirst of the range; 0 if it is empty
 * @param positionLast of the range
 * @param sha256 over the records' bytes, 64 hexadecimal digits
 */
public record JournalHash(long positionFirst, long positionLast, String sha256) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,18})-(\\d{1,18}):(\\p{XDigit}{64})");
    private static final int POLL_LIMIT = 1024;

    /**
     * Reads a hash as {@link #toString} writes it.
     *
     * @param text {@code FIRST-LAST:HEX}
     * @return the hash
     * @throws IllegalArgumentException if it is none
     */
    public static JournalHash parse(final String text) {
        final Matcher parts = FORM.matcher(text);
        final boolean hasForm = parts.matches();
        final long first = hasForm ? Long.parseLong(parts.group(1)) : 0;
        final long last = hasForm ? Long.parseLong(parts.group(2)) : 0;
        if (!hasForm || first > last) {
            throw new IllegalArgumentException(
                    "a hash must be FIRST-LAST:HEX, with FIRST at most LAST and 64 hexadecimal digits: hash=" + text);
        }
        return new JournalHash(first, last, parts.group(3).toLowerCase(Locale.ROOT));
    }

    /**
     * Computes the hash of a range, as far as the journal, or a copy of it that may be torn, has it.
     *
     * @param directory of the journal, whether its gateway runs or not
     * @param positionFirst of the range, from 1
     * @param positionLast of the range
     * @param isCopy whether it was copied while its gateway wrote: a torn end is no damage
     * @return the hash of the part that is there
     * @throws JournalForeignException if this is no journal, or one of another version
     * @throws JournalCorruptException if it is damaged
     * @throws JournalTrimmedException if retention has removed all of it
     */
    public static JournalHash of(
            final Path directory, final long positionFirst, final long positionLast, final boolean isCopy) {
        final JournalDigest digest = new JournalDigest();
        final Replay replay = Replay.of(directory).positions(positionFirst, positionLast);
        try (JournalReader reader = (isCopy ? replay.copy() : replay).open()) {
            if (positionLast > 0 && positionLast < reader.positionFirst()) {
                throw new JournalTrimmedException(positionFirst, reader.positionFirst());
            }
            int polled;
            do {
                polled = reader.poll(digest::add, POLL_LIMIT);
            } while (polled > 0);
        }
        return digest.finish();
    }

    /** {@code FIRST-LAST:HEX}. */
    @Override
    public String toString() {
        return positionFirst + "-" + positionLast + ":" + sha256;
    }
}
