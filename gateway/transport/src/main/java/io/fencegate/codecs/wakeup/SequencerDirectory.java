package io.fencegate.codecs.wakeup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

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
        final Path file = Path.of(aeronDirectory, FILE);
        if (!file.toFile().exists()) {
            return null;
        }
        try {
            final BasicFileAttributes found =
                    Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            final List<String> lines =
                    found.isRegularFile() && found.size() <= LENGTH_MAX ? Files.readAllLines(file) : List.of();
            final boolean isUsable = lines.size() == 2
                    && lines.get(0).equals(endpoints)
                    && Files.isWritable(Path.of(lines.get(1), "cnc.dat"));
            return isUsable ? lines.get(1) : null;
        } catch (final IOException | IllegalArgumentException unusable) {
            return null;
        }
    }
}
