package io.fencegate.client.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/** A file of the repository, and the {@code name = value} test vectors in it. */
record Page(String text) {
    static Page read(final String path) {
        try {
            return new Page(Files.readString(Path.of(System.getProperty("root.directory"), path)));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the first group of a pattern that matches exactly once. */
    String find(final String regex) {
        final List<String> found = Pattern.compile(regex, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
        assertEquals(1, found.size(), () -> "matches of " + regex);
        return found.get(0);
    }

    /** Returns the text between a heading and the next one. */
    Page section(final String heading) {
        return new Page(find("(?s)^#+ " + heading + "$(.*?)(?=^#|\\z)"));
    }

    String string(final String name) {
        return vector(name, "\"(.*)\"");
    }

    byte[] utf8(final String name) {
        return string(name).getBytes(UTF_8);
    }

    String hex(final String name) {
        return vector(name, "\\[(\\p{XDigit}+)]");
    }

    byte[] bytes(final String name) {
        return HexFormat.of().parseHex(hex(name));
    }

    long number(final String name) {
        final String digits = vector(name, "(0x\\p{XDigit}+|\\d+)");
        return digits.startsWith("0x") ? Long.parseUnsignedLong(digits.substring(2), 16) : Long.parseLong(digits);
    }

    private String vector(final String name, final String value) {
        return find("^" + name + " += " + value + "$");
    }
}
