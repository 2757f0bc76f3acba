package io.fencegate.testsupport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Builds the command lines of child JVMs, and runs them. */
public final class Jvm {
    /** The {@code java} program of this JVM. */
    public static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /** The class path of this JVM. */
    public static final String CLASS_PATH = System.getProperty("java.class.path");

    private Jvm() {}

    /** Returns a modifiable command that runs {@code main} with this JVM's class path and flags, and then the given flags. */
    public static List<String> command(final Class<?> main, final String... flags) {
        return command(CLASS_PATH, main, List.of(flags));
    }

    /** Like {@link #command(Class, String...)}, with another class path. */
    public static List<String> command(final String classPath, final Class<?> main, final List<String> flags) {
        final List<String> command = new ArrayList<>(List.of(JAVA));
        command.addAll(flags());
        command.addAll(flags);
        command.addAll(List.of("-cp", classPath, main.getName()));
        return command;
    }

    /** Runs a command with its output in a file, and fails with that output unless it exits with 0 in 100 s. */
    public static void assertSucceeds(final List<String> command, final Path output)
            throws IOException, InterruptedException {
        final Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(100, TimeUnit.SECONDS), "The process still runs.\n" + Files.readString(output));
            assertEquals(0, process.exitValue(), Files.readString(output));
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** Returns this JVM's flags without its agents: a debugger belongs to one process. */
    private static List<String> flags() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(flag -> !flag.startsWith("-javaagent") && !flag.startsWith("-agent"))
                .toList();
    }
}
