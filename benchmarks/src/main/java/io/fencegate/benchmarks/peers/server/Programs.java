package io.fencegate.benchmarks.peers.server;

import io.fencegate.app.process.ChildProcess;
import io.fencegate.tuning.Profile;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds programs, and builds the commands that start JVMs. Immutable.
 *
 * @param directories that are searched, in this order
 */
public record Programs(List<Path> directories) {
    /** The class path of this JVM. */
    public static final String OWN_CLASS_PATH = System.getProperty("java.class.path");

    private static final String HEAP = "512m";

    /** Freezes the list. */
    public Programs {
        directories = List.copyOf(directories);
    }

    /** Searches the PATH. */
    public static Programs ofMachine() {
        return new Programs(Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(Path::of)
                .toList());
    }

    /** Returns the directory to which a checkout's install script adds programs, and then those of this machine. */
    public static Programs ofCheckout(final Path home) {
        final List<Path> found = new ArrayList<>(ofMachine().directories);
        found.add(0, home.resolve("benchmarks/peers/target/bin").toAbsolutePath());
        return new Programs(found);
    }

    /** Returns the path of a program, or null if there is none. */
    public Path find(final String name) {
        for (final Path directory : directories) {
            final Path file = directory.resolve(name);
            if (Files.isExecutable(file) && Files.isRegularFile(file)) {
                return file;
            }
        }
        return null;
    }

    /** Returns the command that runs a class in this JDK, with only the given class path. */
    public static List<String> java(final String classPath, final String mainClass, final String... args) {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx" + HEAP, "-cp", classPath, mainClass));
        command.addAll(List.of(args));
        return command;
    }

    /** Returns a JVM's command with more flags, which override the earlier ones. */
    public static List<String> withFlags(final List<String> java, final String... flags) {
        final List<String> command = new ArrayList<>(java);
        command.addAll(command.indexOf("-cp"), List.of(flags));
        return command;
    }

    /** Returns the command in its own session if possible, so that Ctrl-C does not reach it before its owner. */
    public static List<String> apart(final List<String> command) {
        final Path setsid = ofMachine().find("setsid");
        if (setsid == null) {
            return command;
        }
        final List<String> apart = new ArrayList<>();
        apart.add(setsid.toString());
        apart.addAll(command);
        return apart;
    }

    /** Returns the command of a JVM with this one's class path, and the flags that Aeron and Chronicle need. */
    public static List<String> ownJava(final Class<?> main, final String... args) {
        return ownJava(OWN_CLASS_PATH, main, args);
    }

    /** Like {@link #ownJava(Class, String...)}, with another class path. */
    public static List<String> ownJava(final String classPath, final Class<?> main, final String... args) {
        final List<String> command = java(classPath, main.getName(), args);
        command.addAll(
                1,
                ChildProcess.flags().stream()
                        .filter(flag -> flag.startsWith("--add-") || flag.startsWith("-Dchronicle."))
                        .toList());
        return command;
    }

    /** Returns a profile's Aeron settings as JVM flags. */
    static List<String> aeronFlags(final Profile profile) {
        return profile.settings().stream()
                .filter(setting -> setting.key().startsWith("aeron."))
                .map(setting -> "-D" + setting.key() + "=" + setting.value())
                .toList();
    }
}
