package io.fencegate.verification.pods.kubernetes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/** An {@code /etc/hosts} that stands in for the cluster's DNS. Not thread-safe. */
final class HostsFile {
    private static final int LENGTH = 4096;

    private final Path path;
    private final String ownLines;

    /** Creates a file that always has {@code localhost} and some further lines. */
    HostsFile(final Path path, final String ownLines) {
        this.path = path;
        this.ownLines = "127.0.0.1 localhost\n" + ownLines;
        try {
            Files.createDirectories(path.getParent());
            Files.setPosixFilePermissions(Files.createFile(path), PosixFilePermissions.fromString("rw-r--r--"));
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
        publish("");
    }

    Path path() {
        return path;
    }

    /** Replaces the records. A mounted file cannot be renamed over, so one write of a fixed length replaces its content. */
    void publish(final String records) {
        final String text = ownLines + records;
        try {
            Files.writeString(path, text + " ".repeat(LENGTH - text.length() - 1) + "\n", StandardOpenOption.WRITE);
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
