package io.fencegate.testsupport;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/** Reads a library's class files, for tests of assumptions about code that a unit test cannot run. */
public final class Bytecode {
    private Bytecode() {}

    /** Returns the output of {@code javap} for all methods of a class. */
    public static String of(final String className) {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text);
        final ToolProvider javap = ToolProvider.findFirst("javap").orElseThrow();
        if (javap.run(out, out, "-p", "-c", classFile(className).toString()) != 0) {
            throw new AssertionError("javap cannot read " + className + ": " + text);
        }
        return text.toString();
    }

    /** Returns the output of {@code javap} for the methods with a name. Fails if there is none. */
    public static String of(final String className, final String methodName) {
        final String code = Arrays.stream(of(className).split("\\R\\R"))
                .filter(member -> member.contains(" " + methodName + "("))
                .collect(Collectors.joining());
        if (code.isEmpty()) {
            throw new AssertionError(className + " has no method " + methodName);
        }
        return code;
    }

    /**
     * Returns a class's first string constant that starts with a prefix. Fails if there is none.
     *
     * @param value replaces each variable part of a string concatenation
     */
    public static String text(final String className, final String prefix, final Object value) {
        try (InputStream file = classFile(className).openStream()) {
            final String bytes = new String(file.readAllBytes(), StandardCharsets.ISO_8859_1);
            final int start = bytes.indexOf(prefix);
            if (start < 0) {
                throw new AssertionError(className + " has no text that starts with: " + prefix);
            }
            // A constant follows its length, and marks each variable part with the character 1.
            final int length = bytes.charAt(start - 2) << Byte.SIZE | bytes.charAt(start - 1);
            return bytes.substring(start, start + length).replace("\1", value.toString());
        } catch (final IOException unreadable) {
            throw new UncheckedIOException("cannot read a class file: class=" + className, unreadable);
        }
    }

    private static URL classFile(final String className) {
        final URL file = Bytecode.class.getResource("/" + className.replace('.', '/') + ".class");
        return Objects.requireNonNull(file, className + " is not on the class path");
    }
}
