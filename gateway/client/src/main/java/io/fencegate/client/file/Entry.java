package io.fencegate.client.file;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry of a resource's directory, named {@code KIND-TOKEN-NUMBER}.
 *
 * @param number a version's sequence, a random number for a staging directory, and 0 for a fence
 */
record Entry(Kind kind, long token, long number, Path path) {
    static final Comparator<Entry> OLDEST_FIRST =
            Comparator.comparingLong(Entry::token).thenComparingLong(Entry::number);

    private static final Pattern NAME = Pattern.compile("(fence|staging|data)-([0-9]{19})-([0-9]{1,18})");

    /** What an entry is, by the first part of its name. */
    enum Kind {
        /** An empty file: this token has been opened. */
        FENCE,
        /** A directory for the drafts of one open. Removing it revokes that open. */
        STAGING,
        /** A published version. */
        DATA
    }

    static Entry of(final Path directory, final Kind kind, final long token, final long number) {
        final String name =
                String.format(Locale.ROOT, "%s-%019d-%d", kind.name().toLowerCase(Locale.ROOT), token, number);
        return new Entry(kind, token, number, directory.resolve(name));
    }

    /** Returns nothing for a file that the store did not name. */
    static Optional<Entry> parse(final Path path) {
        final Matcher name = NAME.matcher(path.getFileName().toString());
        if (!name.matches() || name.group(2).compareTo(Long.toString(Long.MAX_VALUE)) > 0) {
            return Optional.empty();
        }
        final Kind kind = Kind.valueOf(name.group(1).toUpperCase(Locale.ROOT));
        return Optional.of(new Entry(kind, Long.parseLong(name.group(2)), Long.parseLong(name.group(3)), path));
    }
}
