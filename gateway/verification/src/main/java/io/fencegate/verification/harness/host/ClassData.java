package io.fencegate.verification.harness.host;

import io.fencegate.app.Fencegate;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.verification.harness.Shell;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * A class data archive for servers as well as commands, which halves the cost of a start. The launcher's own archive
 * covers only the client commands. An archive fits a JVM whose class path begins with the {@link #jars} of its library
 * directory. Thread-safe.
 */
public final class ClassData {
    private static final long TIMEOUT_MS = TimeUnit.MINUTES.toMillis(3);

    private final Path home;
    private final Path lib;
    private final Path archive;

    /**
     * Names an archive, which is kept beside the library directory.
     *
     * @param home the directory that holds {@code tuning}
     * @param lib the directory of the product's jars
     */
    ClassData(final Path home, final Path lib) {
        this(home, lib, lib.getParent());
    }

    private ClassData(final Path home, final Path lib, final Path archiveDirectory) {
        this.home = home;
        this.lib = lib;
        archive = archiveDirectory.resolve("servers.jsa");
    }

    /** Returns the archive of the product that is built in a checkout. It is kept in this module's build directory. */
    public static ClassData of(final Path checkout) {
        return new ClassData(
                checkout, checkout.resolve("gateway/app/target/lib"), checkout.resolve("gateway/verification/target"));
    }

    /** Returns the jars in the order in which a JVM expands {@code lib/*}, or none if the directory is missing. */
    public List<File> jars() {
        final File[] jars = lib.toFile().listFiles((directory, name) -> name.endsWith(".jar"));
        return jars == null ? List.of() : List.of(jars);
    }

    /** Returns the JVM flags that use the archive. A JVM that cannot starts without it, and says so on standard error. */
    String flags() {
        return "-XX:SharedArchiveFile=" + archive + " -Xlog:disable -Xlog:all=warning:stderr";
    }

    /** Creates the archive unless it is up to date, or waits for the process that does. Needs the loopback interface. */
    public void update() {
        final Path keyFile = Path.of(archive + ".key");
        IoUtil.ensureDirectoryExists(archive.getParent().toFile(), "class data");
        // A file lock keeps out only other processes.
        synchronized (ClassData.class) {
            try (FileChannel lock =
                    FileChannel.open(Path.of(archive + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock.lock();
                final String key = key();
                if (Files.notExists(keyFile) || !Files.readString(keyFile).equals(key)) {
                    create();
                    Files.writeString(keyFile, key);
                }
            } catch (final IOException failed) {
                throw new UncheckedIOException("cannot create the class data archive " + archive, failed);
            }
        }
    }

    /** What a JVM compares before it uses an archive. */
    private String key() {
        return Stream.concat(Stream.of(new File(Shell.JAVA)), jars().stream())
                .map(file -> file + " " + file.length() + " " + file.lastModified())
                .collect(Collectors.joining("\n"));
    }

    /** The archive appears in one step, because a truncated one would crash a JVM. */
    private void create() throws IOException {
        final Path work = Files.createTempDirectory(archive.getParent(), "class-data-");
        try {
            final Path draft = work.resolve("archive");
            final List<String> dump =
                    java("-Xshare:dump", "-XX:SharedClassListFile=" + train(work), "-XX:SharedArchiveFile=" + draft);
            if (Shell.tryRun(dump.toArray(String[]::new))) {
                Files.move(draft, archive, StandardCopyOption.ATOMIC_MOVE);
            }
        } finally {
            FileTree.tryDelete(work);
        }
    }

    /** Returns a file that lists the classes that {@code up} and a client load. */
    private Path train(final Path work) throws IOException {
        final String system = "--dir=" + work.resolve("system");
        final List<Path> lists = List.of(work.resolve("up.list"), work.resolve("read.list"));
        final List<String> up = recording(
                lists.get(0),
                "up",
                "--attached",
                "--nodes=1",
                system,
                "--set=gateway.warmup=100",
                "--set=journal.segment.length=1m");
        try (ChildProcess server = ChildProcess.startCommand("up", work, up)) {
            server.await(TIMEOUT_MS);
            // The name is unknown, so the read is refused.
            Shell.tryRun(
                    recording(lists.get(1), "read", "any", "--json", system).toArray(String[]::new));
        }
        return merge(lists, work.resolve("all.list"));
    }

    private List<String> recording(final Path list, final String... args) {
        final List<String> command = java("-XX:DumpLoadedClassList=" + list, "-Djava.io.tmpdir=" + list.getParent());
        command.add(Fencegate.class.getName());
        command.addAll(List.of(args));
        return command;
    }

    private List<String> java(final String... flags) {
        final List<String> command = new ArrayList<>(List.of(
                Shell.JAVA,
                "@" + home.resolve("tuning/jvm/required.args"),
                "@" + home.resolve("tuning/jvm/command.args"),
                "-Dfencegate.home=" + home));
        command.addAll(List.of(flags));
        command.addAll(List.of("-cp", lib + "/*"));
        return command;
    }

    /** Newer JVMs number the classes of each list, and the numbers would collide. */
    private static Path merge(final List<Path> lists, final Path merged) throws IOException {
        final Set<String> lines = new LinkedHashSet<>();
        for (final Path list : lists) {
            Files.readAllLines(list).stream()
                    .filter(line -> !line.contains(" source: "))
                    .forEach(line -> lines.add(line.replaceFirst(" id: \\d+$", "")));
        }
        return Files.write(merged, lines);
    }
}
