package io.fencegate.tuning;

import java.nio.file.Path;
import java.util.Optional;

/** Reads the state of a machine and its JVM for the host checks. Tests substitute a fake host. */
public interface HostInfo {
    /** Returns the number of processors that this process may use. */
    int processors();

    /** Returns the stripped text of a small file below {@code /proc} or {@code /sys}; empty if it cannot be read. */
    Optional<String> text(String path);

    /** Returns the file system that holds a path, or would hold it once it is created; empty if that is unknown. */
    Optional<Volume> volume(Path path);

    /** Returns the JDK's feature version, such as 25. */
    int jdkFeature();

    /**
     * Returns whether code on the class path may access a package of {@code java.base}.
     *
     * @param isReflective true for reflection on private members ({@code --add-opens}), false for public members
     *     ({@code --add-exports})
     */
    boolean isAccessible(String packageName, boolean isReflective);

    /** Returns a system property of this JVM. */
    Optional<String> property(String name);

    /**
     * A mounted file system.
     *
     * @param type such as {@code ext4}
     * @param usableBytes the free space that is available to this process
     */
    record Volume(String type, long totalBytes, long usableBytes) {}

    /**
     * Runs a program that reports on the host and changes nothing.
     *
     * @param command the program and its arguments
     * @return its standard output; empty if it is missing, fails or takes too long
     */
    default Optional<String> output(final String... command) {
        return Optional.empty();
    }
}
