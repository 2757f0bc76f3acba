package io.fencegate.storage;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway that is killed during its warm-up leaves a journal in the temporary directory. */
class WarmUpDirectoryTest {
    @TempDir
    private Path parent;

    @Test
    void onlyAnOldWarmUpDirectoryIsRemoved() throws IOException {
        final Path running = WarmUpDirectory.create(parent);
        final Path abandoned = makeOld(WarmUpDirectory.create(parent));
        final Path unrelated = makeOld(Files.createDirectory(parent.resolve("data")));
        Files.createSymbolicLink(parent.resolve(WarmUpDirectory.PREFIX + "link"), unrelated);

        assertTrue(Files.isDirectory(WarmUpDirectory.create(parent)));

        assertFalse(Files.exists(abandoned));
        assertTrue(Files.exists(running));
        assertTrue(Files.exists(unrelated.resolve("file")));
    }

    private static Path makeOld(final Path directory) throws IOException {
        Files.createFile(directory.resolve("file"));
        final Instant then = Instant.now().minus(WarmUpDirectory.ABANDONED_AFTER.multipliedBy(2));
        return Files.setLastModifiedTime(directory, FileTime.from(then));
    }
}
