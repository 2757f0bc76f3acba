package io.fencegate.journal.backup;

import io.fencegate.codecs.internal.Buffers;
import io.fencegate.codecs.internal.SyncedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Internal: the file {@code restored} beside a backup's manifest, with the highest token floor that a restore has set
 * since the backup was made. Every backup of a series has its own, so any of them can be copied or deleted.
 */
public final class RestoreRecord {
    /** The file's name. A surviving data directory gets it too, when a cluster is restored from it. */
    public static final String FILE_NAME = "restored";

    private static final int LENGTH_MAX = 64;
    private static final long DAMAGED = -1;

    private RestoreRecord() {}

    /**
     * Returns a backup's recorded floor, or 0 if it has none.
     *
     * @throws IOException if the record cannot be read, or is damaged
     */
    public static long read(final Path backup) throws IOException {
        final Path file = backup.resolve(FILE_NAME);
        final long floor = floorIn(file);
        if (floor == DAMAGED) {
            throw new IOException("the record of earlier restores is damaged: file=" + file);
        }
        return floor;
    }

    /** Records a floor durably, unless the backup has a higher one. A damaged record is replaced. */
    public static void raise(final Path backup, final long floor) throws IOException {
        final Path file = backup.resolve(FILE_NAME);
        if (floor > Math.max(0, floorIn(file))) {
            SyncedFile.replace(file, lineOf(Long.toString(floor)));
        }
    }

    private static long floorIn(final Path file) throws IOException {
        if (Files.notExists(file)) {
            return 0;
        }
        final String text = FileCopy.readStart(file, LENGTH_MAX);
        final String digits = text.split(" ", 2)[0];
        return digits.isEmpty() || !text.equals(lineOf(digits)) ? DAMAGED : Long.parseLong(digits);
    }

    private static String lineOf(final String digits) {
        return digits + " crc=" + Integer.toHexString(Buffers.crc(StandardCharsets.ISO_8859_1.encode(digits))) + "\n";
    }
}
