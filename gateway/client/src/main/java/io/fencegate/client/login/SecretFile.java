package io.fencegate.client.login;

import io.fencegate.codecs.text.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Internal: reads a key or credentials file after checking its permissions. The widest mode is 0640, or 0644 if the
 * environment has {@code FENCEGATE_ALLOW_WORLD_READABLE_SECRETS=true}.
 *
 * <p>Thread-safe.
 */
public final class SecretFile {
    private static final String OVERRIDE = "FENCEGATE_ALLOW_WORLD_READABLE_SECRETS";

    private SecretFile() {}

    /**
     * Reads a file.
     *
     * @param file to read
     * @param content what it holds, for messages
     * @param lengthMax in bytes
     * @return its text, with line feeds as line ends
     * @throws IOException if it cannot be read
     * @throws IllegalArgumentException if it is a directory or too long, or its mode is too wide
     */
    public static String read(final Path file, final String content, final int lengthMax) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IllegalArgumentException("cannot read the " + content + " from a directory: file=" + file);
        }
        final String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        final boolean isReadOnlyForOthers = mode.matches("..-.--.--");
        if (!isReadOnlyForOthers || mode.endsWith("r--") && !Boolean.parseBoolean(System.getenv(OVERRIDE))) {
            throw new IllegalArgumentException("the " + content + " file is accessible to other users: file=" + file
                    + " mode=" + mode + "; run chmod 600 '" + file + "' (640 to let its group read it)"
                    + (isReadOnlyForOthers ? ", or set " + OVERRIDE + "=true" : ""));
        }
        try (InputStream in = Files.newInputStream(file)) {
            final byte[] bytes = in.readNBytes(lengthMax + 1);
            if (bytes.length > lengthMax) {
                throw new IllegalArgumentException(
                        "the " + content + " file is too long: file=" + file + " lengthMax=" + lengthMax);
            }
            return TextFiles.decode(bytes);
        }
    }
}
