package io.fencegate.codecs.internal;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps the users outside a directory's group from reading the records and tickets in it. */
public final class PrivateDirectory {
    private static final String MODE = "unix:mode";
    private static final int OTHERS = 07;
    private static final int OTHERS_SEARCH = 01;
    private static final int STICKY = 01000;

    private PrivateDirectory() {}

    /**
     * Takes all rights to a directory from other users, if this user may. A sticky directory is meant to be shared, as
     * {@code /tmp} is, and stays as it is.
     */
    public static void restrict(final Path directory) throws IOException {
        final int mode = modeOf(directory);
        if ((mode & OTHERS) != 0 && (mode & STICKY) == 0) {
            try {
                Files.setAttribute(directory, MODE, mode & ~OTHERS);
            } catch (final FileSystemException notTheOwner) {
                // A pod reaches its volume through the group.
            }
        }
    }

    /** Returns whether other users can reach the files in a directory, which any directory above it may prevent. */
    public static boolean isOpen(final Path directory) throws IOException {
        for (Path path = directory.toRealPath(); path != null; path = path.getParent()) {
            if ((modeOf(path) & OTHERS_SEARCH) == 0) {
                return false;
            }
        }
        return true;
    }

    private static int modeOf(final Path path) throws IOException {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? (int) Files.getAttribute(path, MODE)
                : 0;
    }
}
