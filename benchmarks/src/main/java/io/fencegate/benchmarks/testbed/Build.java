package io.fencegate.benchmarks.testbed;

import io.fencegate.benchmarks.peers.server.Programs;
import java.io.File;
import java.nio.file.Path;
import java.util.List;

/**
 * The server and the client library of one commit of Fencegate.
 *
 * @param name in reports
 * @param launcher the command that stands for {@code fencegate}
 * @param classPath of its load processes
 */
public record Build(String name, List<String> launcher, String classPath) {
    /** Returns the build that runs this benchmark. */
    public static Build own(final Installation installation) {
        return new Build("Fencegate", installation.launcher(), Programs.OWN_CLASS_PATH);
    }

    /** Returns that of another checkout. Its jars come first, so only the load's code is from this one. */
    public static Build of(final Path checkout) {
        final Path home = checkout.toAbsolutePath().normalize();
        return new Build(
                "Fencegate in " + home.getFileName(),
                List.of(home.resolve("fencegate").toString()),
                jarsOf(home).resolve("*") + File.pathSeparator + Programs.OWN_CLASS_PATH);
    }

    /** Returns the directory in which a checkout has its jars once it is built. */
    public static Path jarsOf(final Path checkout) {
        return checkout.resolve("gateway/app/target/lib");
    }
}
