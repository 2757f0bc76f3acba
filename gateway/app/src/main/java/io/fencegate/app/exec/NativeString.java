package io.fencegate.app.exec;

import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An argument, environment entry or file name as the operating system has it: any bytes except NUL.
 *
 * @param latin1 one character per byte
 */
record NativeString(String latin1) {
    private static final Charset LOCALE = Charset.forName(System.getProperty("sun.jnu.encoding"));

    /** Encodes a text in the locale's character set. */
    static NativeString of(final String text) {
        return new NativeString(new String(text.getBytes(LOCALE), StandardCharsets.ISO_8859_1));
    }

    /** Splits a block of NUL-terminated strings. */
    static List<NativeString> split(final byte[] block) {
        final String[] parts = new String(block, StandardCharsets.ISO_8859_1).split("\0", -1);
        return Arrays.stream(parts, 0, parts.length - 1).map(NativeString::new).toList();
    }

    /** Makes a block of NUL-terminated strings. */
    static byte[] join(final List<NativeString> strings) {
        return strings.stream()
                .flatMap(string -> Stream.of(string.latin1, "\0"))
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * Whether {@link ProcessBuilder} encodes {@link #toString} to these bytes. Its character set depends on the JDK.
     */
    boolean isText() {
        final String text = toString();
        return Arrays.equals(bytes(), text.getBytes(LOCALE)) && Arrays.equals(bytes(), text.getBytes());
    }

    /** Returns the file of this name. Only a URI can give a {@link Path} bytes that are not text. */
    Path toPath() {
        final Path workingDirectory = Path.of("/proc/self/cwd");
        final String base = Files.isDirectory(workingDirectory)
                ? workingDirectory + "/"
                : Path.of("").toAbsolutePath().toUri().getRawPath();
        final String escaped = HexFormat.of().withPrefix("%").formatHex(bytes()).replace("%2f", "/");
        return Path.of(URI.create("file://" + (latin1.startsWith("/") ? "" : base) + escaped));
    }

    /** Decodes the bytes as the JVM decodes its arguments. */
    @Override
    public String toString() {
        return new String(bytes(), LOCALE);
    }

    private byte[] bytes() {
        return latin1.getBytes(StandardCharsets.ISO_8859_1);
    }
}
