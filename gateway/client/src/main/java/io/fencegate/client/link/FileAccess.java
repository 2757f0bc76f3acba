package io.fencegate.client.link;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** Distinguishes a file that this user may not open from one that is missing. Thread-safe. */
public final class FileAccess {
    private FileAccess() {}

    /**
     * Describes why access is denied: the user, and the path, owner, group and mode of the file or directory that
     * denies it. The result is empty if access is allowed or the file is missing.
     */
    public static Optional<String> denial(final Path file, final AccessMode... modes) {
        try {
            file.getFileSystem().provider().checkAccess(file, modes);
            return Optional.empty();
        } catch (final AccessDeniedException denied) {
            return Optional.of("user=" + System.getProperty("user.name") + " " + describe(file.toAbsolutePath()));
        } catch (final IOException missing) {
            return Optional.empty();
        }
    }

    private static String describe(final Path path) {
        try {
            final PosixFileAttributes found = Files.readAttributes(path, PosixFileAttributes.class);
            return "path=" + path + " owner=" + found.owner().getName() + " group="
                    + found.group().getName() + " mode=" + PosixFilePermissions.toString(found.permissions());
        } catch (final IOException | UnsupportedOperationException hidden) {
            return path.getParent() == null ? "path=" + path : describe(path.getParent());
        }
    }
}
