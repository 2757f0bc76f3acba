package io.fencegate.transport.wakeup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;

/**
 * A file in a gateway's driver directory that names the driver directory of a sequencer that accepts IPC clients. Its
 * two lines are the sequencer's ingress endpoints and that directory.
 */
public final class SequencerDirectory {
    private static final String FILE = "sequencer.dir";
    private static final int LENGTH_MAX = 8192;

    private SequencerDirectory() {}

    /** Writes the file atomically. */
    public static void publish(final String aeronDirectory, final String endpoints, final Path sequencerDirectory)
            throws IOException {
        final Path temporary = Path.of(aeronDirectory, FILE + ".new");
        // A group that shares the directory may have left a link under this name.
        Files.deleteIfExists(temporary);
        Files.write(temporary, List.of(endpoints, sequencerDirectory.toString()), StandardOpenOption.CREATE_NEW);
        Files.move(temporary, temporary.resolveSibling(FILE), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the directory of the sequencer with these endpoints, or null if there is none that this user may use. */
    public static String find(final String aeronDirectory, final String endpoints) {
        final List<String> lines = read(aeronDirectory);
        return !lines.isEmpty() && lines.get(0).equals(endpoints) ? lines.get(1) : null;
    }

    /** Returns the media driver of the sequencer that the file names, if that runs in this process. */
    public static Optional<LocalDriver> findInProcess(final String aeronDirectory) {
        final List<String> lines = read(aeronDirectory);
        return lines.isEmpty() ? Optional.empty() : LocalDriver.find(lines.get(1));
    }

    /** Returns both lines, or none if this user cannot use that sequencer's driver. */
    private static List<String> read(final String aeronDirectory) {
        final Path file = Path.of(aeronDirectory, FILE);
        if (!file.toFile().exists()) {
            return List.of();
        }
        try {
            final BasicFileAttributes found =
                    Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            final List<String> lines =
                    found.isRegularFile() && found.size() <= LENGTH_MAX ? Files.readAllLines(file) : List.of();
            return lines.size() == 2 && Files.isWritable(Path.of(lines.get(1), "cnc.dat")) ? lines : List.of();
        } catch (final IOException | IllegalArgumentException unusable) {
            return List.of();
        }
    }
}
