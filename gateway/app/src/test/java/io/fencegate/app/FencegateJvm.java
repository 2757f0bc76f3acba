package io.fencegate.app;

import io.fencegate.testsupport.Jvm;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * The command line of {@code fencegate} in a child JVM. The tests start more than a hundred, so they share a class data
 * archive, which saves almost half of each start. The first test that needs the archive creates it in {@code target}.
 */
public final class FencegateJvm {
    private static final Path DIRECTORY = Path.of("target", "test-class-data").toAbsolutePath();
    private static final Path ARCHIVE = DIRECTORY.resolve("archive");

    /** An archive covers only jars, so this one holds the product's classes that the build has not packaged yet. */
    private static final Path UNPACKAGED = DIRECTORY.resolve("unpackaged.jar");

    private static final String JARS = UNPACKAGED + File.pathSeparator + classPath(true);

    /** The archived jars must come first. */
    private static final String CLASS_PATH = JARS + File.pathSeparator + classPath(false);

    /** The JVM ignores an archive that does not fit. Start-up code runs too briefly to repay its compilation. */
    private static final List<String> FLAGS =
            List.of("-XX:SharedArchiveFile=" + ARCHIVE, "-Xshare:auto", "-XX:CompileThresholdScaling=4");

    /** At their defaults, a gateway's two preallocated segments and its warm-up each take a fifth of its start-up. */
    private static final List<String> SETTINGS = Boolean.getBoolean("tests.full")
            ? List.of()
            : List.of("-Dfencegate.journal.segment.length=4m", "-Dfencegate.gateway.warmup=100");

    private static boolean hasArchive;

    private FencegateJvm() {}

    /** Returns a modifiable command line, with more JVM flags. The caller adds the arguments. */
    public static synchronized List<String> command(final String... flags) {
        if (!hasArchive) {
            updateArchive();
            hasArchive = true;
        }
        return Jvm.command(
                CLASS_PATH,
                Fencegate.class,
                Stream.of(FLAGS, SETTINGS, List.of(flags)).flatMap(List::stream).toList());
    }

    /** The file lock keeps out the other test JVMs. */
    private static void updateArchive() {
        final Path keyFile = DIRECTORY.resolve("key");
        try (FileChannel lock =
                FileChannel.open(Path.of(DIRECTORY + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            final Map<String, Path> classes = unpackagedClasses();
            final String key = key(classes.values());
            if (Files.notExists(keyFile) || !Files.readString(keyFile).equals(key)) {
                IoUtil.delete(DIRECTORY.toFile(), false);
                Files.createDirectory(DIRECTORY);
                pack(classes);
                createArchive(train());
                Files.writeString(keyFile, key);
            }
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while creating " + ARCHIVE, interrupted);
        }
    }

    /** Returns the product's class files in directories of the class path, by their names in a jar. */
    private static Map<String, Path> unpackagedClasses() throws IOException {
        final Map<String, Path> classes = new TreeMap<>();
        for (final String entry : classPath(false).split(File.pathSeparator)) {
            final Path root = Path.of(entry);
            if (root.endsWith("classes")) {
                try (Stream<Path> files = Files.walk(root)) {
                    files.filter(file -> file.toString().endsWith(".class"))
                            .forEach(file ->
                                    classes.putIfAbsent(root.relativize(file).toString(), file));
                }
            }
        }
        return classes;
    }

    private static void pack(final Map<String, Path> classes) throws IOException {
        try (JarOutputStream jar =
                new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(UNPACKAGED)), new Manifest())) {
            for (final Map.Entry<String, Path> entry : classes.entrySet()) {
                jar.putNextEntry(new JarEntry(entry.getKey()));
                Files.copy(entry.getValue(), jar);
            }
        }
    }

    /** Returns a file that lists the classes that {@code up} and {@code lock} load. */
    private static Path train() throws IOException, InterruptedException {
        final Path state = DIRECTORY.resolve("state");
        final Process up =
                startRecording("up", "--nodes=1", "--attached", "--dir=" + state, "--set=journal.segment.length=1m");
        up.inputReader().readLine();
        startRecording("lock", "any", "--dir=" + state, "--", "true").waitFor();
        up.getOutputStream().close();
        up.waitFor();
        IoUtil.delete(state.toFile(), false);

        // Newer JVMs number the classes of each list, and the numbers would collide.
        final Set<String> classes = new LinkedHashSet<>();
        for (final String list : List.of("up.list", "lock.list")) {
            Files.readAllLines(DIRECTORY.resolve(list)).stream()
                    .filter(line -> !line.contains(" source: "))
                    .forEach(line -> classes.add(line.replaceFirst(" id: \\d+$", "")));
        }
        return Files.write(DIRECTORY.resolve("classes"), classes);
    }

    private static Process startRecording(final String... args) throws IOException {
        final List<String> command = Jvm.command(
                CLASS_PATH,
                Fencegate.class,
                List.of("-XX:DumpLoadedClassList=" + DIRECTORY.resolve(args[0] + ".list")));
        command.addAll(List.of(args));
        return new ProcessBuilder(command)
                .redirectError(DIRECTORY.resolve(args[0] + ".log").toFile())
                .start();
    }

    private static void createArchive(final Path classList) throws IOException, InterruptedException {
        final List<String> dump =
                List.of("-Xshare:dump", "-XX:SharedClassListFile=" + classList, "-XX:SharedArchiveFile=" + ARCHIVE);
        new ProcessBuilder(Jvm.command(JARS, Fencegate.class, dump))
                .redirectErrorStream(true)
                .redirectOutput(DIRECTORY.resolve("dump.log").toFile())
                .start()
                .waitFor();
    }

    /** Changes with the class path, and with any file that the archive is made of. */
    private static String key(final Collection<Path> classes) {
        final Stream<String> jars =
                Stream.of((Jvm.JAVA + File.pathSeparator + classPath(true)).split(File.pathSeparator));
        return Stream.concat(jars.map(File::new), classes.stream().map(Path::toFile))
                .map(file -> file + " " + file.length() + " " + file.lastModified())
                .collect(Collectors.joining("\n", JARS + "\n", ""));
    }

    private static String classPath(final boolean jars) {
        return Stream.of(Jvm.CLASS_PATH.split(File.pathSeparator))
                .filter(entry -> entry.endsWith(".jar") == jars)
                .collect(Collectors.joining(File.pathSeparator));
    }
}
