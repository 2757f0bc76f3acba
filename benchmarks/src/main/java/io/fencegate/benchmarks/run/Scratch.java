package io.fencegate.benchmarks.run;

import io.fencegate.codecs.internal.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A temporary directory. A shutdown hook deletes it if it is not closed, because it may hold gigabytes of journals, or
 * term buffers in shared memory.
 */
public final class Scratch implements AutoCloseable {
    private final Path directory;
    private final List<Path> all = new CopyOnWriteArrayList<>();
    private final ShutdownHook hook;

    /** Creates a directory below {@code parent}, which is created too if it is missing. */
    public Scratch(final Path parent) throws IOException {
        Files.createDirectories(parent);
        directory = Files.createTempDirectory(parent, "fencegate-bench-");
        all.add(directory);
        hook = new ShutdownHook(this::delete);
    }

    public Path directory() {
        return directory;
    }

    /** Deletes another directory along with this one, if it still exists then. */
    public void include(final Path path) {
        all.add(path);
    }

    @Override
    public void close() {
        hook.close();
    }

    private void delete() {
        all.forEach(path -> FileTree.tryDelete(path));
    }
}
