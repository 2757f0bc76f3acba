package io.fencegate.testsupport;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
 *
 * <p>JUnit creates one instance for each directory, and closes it after deleting that. Closing deletes the witnesses
 * that killed gateways have left in {@code /dev/shm} for journals in the directory.
 */
public sealed class MemoryTempDirFactory implements TempDirFactory {
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long FREE_SPACE_MIN = 4L << 30;
    private static final boolean IS_MEMORY_USABLE = isMemoryUsable();
    private static final String WITNESS_PREFIX = "fencegate-witness-";

    /** The offset of the journal's path in a witness. */
    private static final int JOURNAL_AT = 32;

    private final boolean usesMemory;
    private Path realPath;

    /** For a test that needs a tmpfs: it uses {@code /dev/shm} with {@code -Pfull} too. */
    public static final class InEveryProfile extends MemoryTempDirFactory {
        public InEveryProfile() {
            super(true);
        }
    }

    public MemoryTempDirFactory() {
        this(!Boolean.getBoolean("tests.full"));
    }

    private MemoryTempDirFactory(final boolean prefersMemory) {
        usesMemory = prefersMemory && IS_MEMORY_USABLE;
    }

    @Override
    public Path createTempDirectory(final AnnotatedElementContext element, final ExtensionContext extension)
            throws IOException {
        final Path directory =
                usesMemory ? Files.createTempDirectory(MEMORY, "junit-") : Files.createTempDirectory("junit-");
        realPath = directory.toRealPath();
        return directory;
    }

    @Override
    public void close() throws IOException {
        final String[] witnesses = MEMORY.toFile().list((parent, name) -> name.startsWith(WITNESS_PREFIX));
        for (final String name : witnesses == null ? new String[0] : witnesses) {
            if (isOfOwnJournal(MEMORY.resolve(name))) {
                Files.deleteIfExists(MEMORY.resolve(name));
            }
        }
    }

    private boolean isOfOwnJournal(final Path witness) {
        try {
            final byte[] bytes = Files.readAllBytes(witness);
            final int start = Math.min(JOURNAL_AT, bytes.length);
            final String journal = new String(bytes, start, bytes.length - start, StandardCharsets.UTF_8);
            return (journal + "/").startsWith(realPath + "/");
        } catch (final IOException goneOrAnotherUsers) {
            return false;
        }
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
