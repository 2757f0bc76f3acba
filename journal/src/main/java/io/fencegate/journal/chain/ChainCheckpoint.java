package io.fencegate.journal.chain;

import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A hash that commits to every record in a range of positions. It is the same on all members that have that range.
 *
 * @param positionLast inclusive
 * @param sha256 64 hexadecimal digits in lower case
 */
public record ChainCheckpoint(long journalId, long positionFirst, long positionLast, String sha256) {
    private static final Pattern FORMAT =
            Pattern.compile("(\\p{XDigit}{16}):(\\d{1,18})-(\\d{1,18}):(\\p{XDigit}{64})");

    /** Parses the output of {@link #toString()}. Returns nothing for any other text. */
    public static Optional<ChainCheckpoint> parse(final String text) {
        final Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new ChainCheckpoint(
                        HexFormat.fromHexDigitsToLong(parts.group(1)),
                        Long.parseLong(parts.group(2)),
                        Long.parseLong(parts.group(3)),
                        parts.group(4).toLowerCase(Locale.ROOT)))
                .filter(parsed -> parsed.positionFirst >= 1 && parsed.positionFirst <= parsed.positionLast);
    }

    /** Returns {@code JOURNAL:FIRST-LAST:HASH}. */
    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(journalId) + ":" + positionFirst + "-" + positionLast + ":" + sha256;
    }
}
