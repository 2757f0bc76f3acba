package io.fencegate.codecs.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cases that need no failing disk. {@code FailedSyncTest} has the others. */
class LostBlocksTest {
    private final byte[] content = new byte[(2 << 20) + 77];

    @TempDir
    private Path directory;

    private Path file;
    private Path original;

    @BeforeEach
    void writeFile() throws IOException {
        content[5] = 1;
        content[1 << 20] = 2;
        file = Files.write(directory.resolve("log"), content);
        original = Files.createLink(directory.resolve("original"), file);
    }

    @Test
    void anIntactFileIsNeitherCopiedNorChanged() throws IOException {
        for (final long to : new long[] {6, 10_000, content.length - 1, Long.MAX_VALUE}) {
            LostBlocks.repair(file, 3, to);

            assertTrue(Files.isSameFile(original, file));
            assertArrayEquals(content, Files.readAllBytes(file));
        }
    }

    @Test
    void anUnfinishedCopyIsRemoved() throws IOException {
        final Path unfinished = Files.createFile(directory.resolve("copy-log.new"));

        LostBlocks.repair(file, 0, Long.MAX_VALUE);

        assertFalse(Files.exists(unfinished));
    }

    @Test
    void aReplacementKeepsContentAndPermissions() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));

        FileReplacement.replace(file);

        assertFalse(Files.isSameFile(original, file));
        assertArrayEquals(content, Files.readAllBytes(file));
        assertEquals(Files.getPosixFilePermissions(original), Files.getPosixFilePermissions(file));
    }
}
