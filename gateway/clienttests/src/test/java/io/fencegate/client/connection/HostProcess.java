package io.fencegate.client.connection;

import io.fencegate.testsupport.Jvm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs an application in a JVM of its own, with the one flag that the manual asks for. */
final class HostProcess {
    private HostProcess() {}

    /** Passes {@code main} one argument, and fails with its output unless it exits with 0. */
    static void run(final Path directory, final Class<?> main, final String argument, final String... flags)
            throws Exception {
        final List<String> command = new ArrayList<>(List.of(
                Jvm.JAVA,
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Daeron.dir=" + directory.resolve("aeron"),
                "-cp",
                Jvm.CLASS_PATH));
        command.addAll(List.of(flags));
        command.addAll(List.of(main.getName(), argument));
        Jvm.assertSucceeds(command, directory.resolve("output"));
    }
}
