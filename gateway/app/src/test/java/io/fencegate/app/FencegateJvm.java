package io.fencegate.app;

import io.fencegate.testsupport.Jvm;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * The command line of {@code fencegate} in a child JVM. The tests start more than a hundred, so they share a class data
 * archive, which saves a quarter of each start. The first test that needs the archive creates it in {@code target}.
 */
public final class FencegateJvm {
    private static final Path DIRECTORY = Path.of("target", "test-class-data").toAbsolutePath();
    private static final Path ARCHIVE = DIRECTORY.resolve("archive");

    /** An archive covers only jars, and they must come first on the class path. */
    private static final String JARS = classPath(true);

    private static final String CLASS_PATH = JARS + File.pathSeparator + classPath(false);

    /** The JVM ignores an archive that does not fit. Start-up code runs too briefly to repay its compilation. */
    private static final List<String> FLAGS =
            List.of("-XX:SharedArchiveFile=" + ARCHIVE, "-Xshare:auto", "-XX:CompileThresholdScaling=4");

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
                Stream.concat(FLAGS.stream(), Stream.of(flags)).toList());
    }

    /** The file lock keeps out the other test JVMs. */
    private static void updateArchive() {
        final Path keyFile = DIRECTORY.resolve("key");
        try (FileChannel lock =
                FileChannel.open(Path.of(DIRECTORY + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            if (Files.notExists(keyFile) || !Files.readString(keyFile).equals(key())) {
                IoUtil.delete(DIRECTORY.toFile(), false);
                createArchive(Files.createDirectory(DIRECTORY).resolve("classes"));
                Files.writeString(keyFile, key());
            }
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while creating " + ARCHIVE, interrupted);
        }
    }

    /** Archives the classes that {@code up} loads. */
    private static void createArchive(final Path classList) throws IOException, InterruptedException {
        final Path state = DIRECTORY.resolve("state");
        final List<String> up =
                Jvm.command(CLASS_PATH, Fencegate.class, List.of("-XX:DumpLoadedClassList=" + classList));
        up.addAll(List.of("up", "--nodes=1", "--attached", "--dir=" + state));
        final Process process = new ProcessBuilder(up)
                .redirectError(DIRECTORY.resolve("up.log").toFile())
                .start();
        process.inputReader().readLine();
        process.getOutputStream().close();
        process.waitFor();
        IoUtil.delete(state.toFile(), false);

        final List<String> dump =
                List.of("-Xshare:dump", "-XX:SharedClassListFile=" + classList, "-XX:SharedArchiveFile=" + ARCHIVE);
        new ProcessBuilder(Jvm.command(JARS, Fencegate.class, dump))
                .redirectErrorStream(true)
                .redirectOutput(DIRECTORY.resolve("dump.log").toFile())
                .start()
                .waitFor();
    }

    /** What the JVM compares before it uses an archive. */
    private static String key() {
        return Stream.of((Jvm.JAVA + File.pathSeparator + JARS).split(File.pathSeparator))
                .map(File::new)
                .map(file -> file + " " + file.length() + " " + file.lastModified())
                .collect(Collectors.joining("\n"));
    }

    private static String classPath(final boolean jars) {
        return Stream.of(Jvm.CLASS_PATH.split(File.pathSeparator))
                .filter(entry -> entry.endsWith(".jar") == jars)
                .collect(Collectors.joining(File.pathSeparator));
    }
}
