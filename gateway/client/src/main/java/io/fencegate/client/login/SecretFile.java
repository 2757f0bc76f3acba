package io.fencegate.client.login;

import io.fencegate.codecs.text.TextFiles;
import io.fencegate.codecs.text.UnusableFileException;
import java.io.IOException;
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
    private static final int S_IFMT = 0xF000;
    private static final int S_IFCHR = 0x2000;

    private SecretFile() {}

    /**
     * Reads a file.
     *
     * @param file to read
     * @param content what it holds, for messages
     * @param lengthMax in bytes
     * @return its text, with line feeds as line ends
     * @throws IOException if it cannot be read
     * @throws IllegalArgumentException if it is a directory, is too long or is not text, or its mode is too wide
     */
    public static String read(final Path file, final String content, final int lengthMax) throws IOException {
        if (!Files.isDirectory(file)) {
            checkMode(file, content);
        }
        try {
            return TextFiles.read(file, lengthMax);
        } catch (final UnusableFileException unusable) {
            throw new IllegalArgumentException("the " + content + " file " + unusable.getMessage(), unusable);
        }
    }

    private static void checkMode(final Path file, final String content) throws IOException {
        final String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        final boolean isReadOnlyForOthers = mode.matches("..-.--.--");
        if (isReadOnlyForOthers && (mode.endsWith("---") || Boolean.parseBoolean(System.getenv(OVERRIDE)))) {
            return;
        }
        // The advice below would break /dev/null or /dev/zero for everybody.
        if (isCharacterDevice(file)) {
            throw new IllegalArgumentException("the " + content + " file is a device, not a file: file=" + file);
        }
        throw new IllegalArgumentException("the " + content + " file is accessible to other users: file=" + file
                + " mode=" + mode + "; run chmod 600 '" + file + "' (640 to let its group read it)"
                + (isReadOnlyForOthers ? ", or set " + OVERRIDE + "=true" : ""));
    }

    private static boolean isCharacterDevice(final Path file) throws IOException {
        return !Files.isRegularFile(file) && ((int) Files.getAttribute(file, "unix:mode") & S_IFMT) == S_IFCHR;
    }
}
