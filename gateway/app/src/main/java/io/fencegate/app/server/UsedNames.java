package io.fencegate.app.server;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The line of a credentials file that lists the names for which the sequencer may have access rules. It has their
 * checksums, so it outlasts an edit that deletes every line with a name. It is a comment, so servers ignore it.
 *
 * <p>Stateless.
 */
final class UsedNames {
    static final String START = "# used names:";

    private UsedNames() {}

    /** Returns the word that stands for a name. */
    static String markOf(final String name) {
        final CRC32C crc = new CRC32C();
        crc.update(name.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }

    static boolean has(final String text, final String name) {
        return marksIn(text).contains(markOf(name));
    }

    static String with(final String text, final Collection<String> names) {
        final Set<String> marks = marksIn(text);
        names.forEach(name -> marks.add(markOf(name)));
        return replaced(text, marks);
    }

    static String without(final String text, final String name) {
        final Set<String> marks = marksIn(text);
        marks.remove(markOf(name));
        return replaced(text, marks);
    }

    private static Set<String> marksIn(final String text) {
        return text.lines()
                .filter(UsedNames::isList)
                .flatMap(
                        line -> Stream.of(line.strip().substring(START.length()).split("\\s+")))
                .filter(mark -> !mark.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The line comes first, so that an edit of the last line changes a principal. */
    private static String replaced(final String text, final Set<String> marks) {
        return Stream.concat(
                        Stream.of(START + " " + String.join(" ", marks)),
                        text.lines().filter(line -> !isList(line)))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static boolean isList(final String line) {
        return line.strip().startsWith(START);
    }
}
