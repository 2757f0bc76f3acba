package io.fencegate.verification.network.host;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.verification.harness.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * A class data archive for servers as well as commands, which halves the cost of a start. The launcher's own archive
 * covers only the client commands.
 */
final class ClassData {
    private static final long TIMEOUT_MS = TimeUnit.MINUTES.toMillis(3);

    private ClassData() {}

    /**
     * Records the classes that {@code up} and a client load, and archives them.
     *
     * @param home the installation's directory
     * @param launcher returns the launcher's command line for further JVM flags and arguments
     * @return the JVM flags that use the archive
     */
    static String create(final Path home, final BiFunction<String, List<String>, List<String>> launcher) {
        final Path directory = home.resolve("class-data");
        final String system = directory.resolve("system").toString();
        final List<Path> lists = List.of(directory.resolve("up.list"), directory.resolve("read.list"));
        final List<String> up = List.of("up", "--nodes", "1", "--dir", system, "--set", "gateway.warmup=100");
        try (ChildProcess server =
                ChildProcess.startCommand("up", directory, launcher.apply(recordTo(lists.get(0)), up))) {
            server.await(TIMEOUT_MS);
            // The name is unknown, so the read is refused.
            Shell.tryRun(launcher.apply(recordTo(lists.get(1)), List.of("read", "any", "--json", "--dir", system))
                    .toArray(String[]::new));
        }
        final Path archive = directory.resolve("archive");
        final boolean isCreated = Shell.tryRun(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@" + home.resolve("tuning/jvm/required.args"),
                "@" + home.resolve("tuning/jvm/command.args"),
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + merge(lists, directory.resolve("all.list")),
                "-XX:SharedArchiveFile=" + archive,
                "-cp",
                home.resolve("lib") + "/*");
        // A JVM that cannot use the archive starts without it, and must not say so on standard output.
        return isCreated ? "-XX:SharedArchiveFile=" + archive + " -Xlog:disable -Xlog:all=warning:stderr" : "";
    }

    private static String recordTo(final Path list) {
        return "-XX:DumpLoadedClassList=" + list;
    }

    /** Newer JVMs number the classes of each list, and the numbers would collide. */
    private static Path merge(final List<Path> lists, final Path merged) {
        final Set<String> lines = new LinkedHashSet<>();
        try {
            for (final Path list : lists) {
                Files.readAllLines(list).stream()
                        .filter(line -> !line.contains(" source: "))
                        .forEach(line -> lines.add(line.replaceFirst(" id: \\d+$", "")));
            }
            return Files.write(merged, lines);
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
