package io.fencegate.client.login;

import io.fencegate.codecs.text.TextFiles;
import io.fencegate.codecs.text.UnusableFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Internal: reads a key or credentials file after checking its permissions. The widest mode is 0640, or 0644 if the
 * environment has {@code FENCEGATE_ALLOW_WORLD_READABLE_SECRETS=true}. The group may also write to a file on a
 * volume that it owns, which is how Kubernetes applies {@code fsGroup}. Without POSIX permissions, as on Windows,
 * nothing is checked.
 *
 * <p>Thread-safe.
 *
 * @hidden
 */
public final class SecretFile {
    private static final String OVERRIDE = "FENCEGATE_ALLOW_WORLD_READABLE_SECRETS";
    private static final int S_IFMT = 0xF000;
    private static final int S_IFCHR = 0x2000;
    private static final int SET_GID = 02000;
    private static final int STICKY = 01000;
    private static final int GROUP_ALL = 070;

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
        checkMode(file, content);
        try {
            return TextFiles.read(file, lengthMax);
        } catch (final UnusableFileException unusable) {
            throw new IllegalArgumentException("the " + content + " file " + unusable.getMessage(), unusable);
        }
    }

    /**
     * Checks the permissions of a file that the caller reads.
     *
     * @param file to check
     * @param content what it holds, for messages
     * @throws IOException if its attributes cannot be read
     * @throws IllegalArgumentException if its mode is too wide
     */
    public static void checkMode(final Path file, final String content) throws IOException {
        if (Files.isDirectory(file)
                || !file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        final String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        final boolean isReadOnlyForOthers =
                mode.matches("..-.--.--") || mode.matches("..-rw-.--") && isInDirectoryOfItsGroup(file);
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

    /** The group can replace any file in such a directory, so it gains nothing from the right to write to one. */
    private static boolean isInDirectoryOfItsGroup(final Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        final Path directory = file.toRealPath().getParent();
        final int mode = (int) Files.getAttribute(directory, "unix:mode");
        return (mode & (SET_GID | STICKY | GROUP_ALL)) == (SET_GID | GROUP_ALL)
                && Files.getAttribute(directory, "unix:gid").equals(Files.getAttribute(file, "unix:gid"));
    }

    private static boolean isCharacterDevice(final Path file) throws IOException {
        return !Files.isRegularFile(file) && ((int) Files.getAttribute(file, "unix:mode") & S_IFMT) == S_IFCHR;
    }
}
