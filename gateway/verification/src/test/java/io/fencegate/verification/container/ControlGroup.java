package io.fencegate.verification.container;

import static org.junit.jupiter.api.Assumptions.abort;

import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** A cgroup with a memory limit and a quota of one CPU. It is a child of this process's, whose limits still apply. */
final class ControlGroup implements AutoCloseable {
    private static final Path MOUNTS = Path.of("/sys/fs/cgroup");

    private final String name = "fencegate-test-" + UUID.randomUUID();
    private final List<Path> directories = new ArrayList<>();

    /** Skips the test if this host does not allow such a group. */
    ControlGroup(final long memoryBytes) throws IOException {
        try {
            if (Files.exists(MOUNTS.resolve("cgroup.controllers"))) {
                final Path group = create("");
                set(group.resolve("memory.max"), memoryBytes);
                set(group.resolve("cpu.max"), "100000 100000");
            } else {
                set(create("memory").resolve("memory.limit_in_bytes"), memoryBytes);
                set(create("cpu").resolve("cpu.cfs_quota_us"), 100_000);
            }
        } catch (final IOException refused) {
            close();
            abort("cannot create a cgroup with limits: " + refused);
        }
    }

    /** Returns a command that joins this group and then execs {@code command}. */
    List<String> joining(final List<String> command) {
        final List<String> line = new ArrayList<>();
        for (final Path directory : directories) {
            line.addAll(List.of("sh", "-c", "echo $$ >\"$0\" && exec \"$@\"", directory + "/cgroup.procs"));
        }
        line.addAll(command);
        return line;
    }

    @Override
    public void close() throws IOException {
        for (final Path directory : directories) {
            Await.until(
                    "an empty cgroup",
                    () -> Files.readString(directory.resolve("cgroup.procs")).isEmpty());
            Files.delete(directory);
        }
    }

    private Path create(final String controller) throws IOException {
        for (final String line : Files.readAllLines(Path.of("/proc/self/cgroup"))) {
            final String[] fields = line.split(":", 3);
            if (List.of(fields[1].split(",")).contains(controller)) {
                final Path own = MOUNTS.resolve(controller).resolve(fields[2].substring(1));
                directories.add(Files.createDirectory(own.resolve(name)));
                return own.resolve(name);
            }
        }
        throw new IOException("no controller " + controller);
    }

    private static void set(final Path file, final Object value) throws IOException {
        Files.writeString(file, value.toString(), StandardOpenOption.WRITE);
    }
}
