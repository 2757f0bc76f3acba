package io.fencegate.testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Puts each {@code @TempDir} in {@code /dev/shm}, where syncing and deleting files wait for no disk. It uses
 * {@code java.io.tmpdir} with {@code -Pfull}, and if {@code /dev/shm} is small or mounted {@code noexec}, as in most
 * containers.
 */
public final class MemoryTempDirFactory implements TempDirFactory {
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long FREE_SPACE_MIN = 4L << 30;
    private static final boolean USES_MEMORY = !Boolean.getBoolean("tests.full") && isMemoryUsable();

    @Override
    public Path createTempDirectory(final AnnotatedElementContext element, final ExtensionContext extension)
            throws IOException {
        return USES_MEMORY ? Files.createTempDirectory(MEMORY, "junit-") : Files.createTempDirectory("junit-");
    }

    private static boolean isMemoryUsable() {
        if (!Files.isWritable(MEMORY) || MEMORY.toFile().getUsableSpace() < FREE_SPACE_MIN) {
            return false;
        }
        try {
            final Path script = Files.createTempFile(
                    MEMORY,
                    "junit-",
                    ".sh",
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            final boolean isExecutable = Files.isExecutable(script);
            Files.delete(script);
            return isExecutable;
        } catch (final IOException unusable) {
            return false;
        }
    }
}
