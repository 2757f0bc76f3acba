package io.fencegate.app.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Chooses where jffi, JNA and Netty unpack their native libraries when the temporary directory is {@code noexec} or read-only.
 *
 * <p>Runs on the main thread, before any of them is loaded.
 */
public final class NativeDirectory {
    /** The system property that names jffi's directory. */
    private static final String JFFI_PROPERTY = "jffi.extract.dir";

    /** The advice to print if no directory is usable. */
    public static final String REMEDY = "set FENCEGATE_CACHE to a writable directory that is not mounted noexec";

    private NativeDirectory() {}

    /**
     * Chooses the first usable directory, unless one is chosen already.
     *
     * @param dataDirectories tried last, each by its nearest existing ancestor
     */
    public static void choose(final Map<String, String> environment, final Path... dataDirectories) {
        chooseIfTemporaryIsUnusable(environment, dataDirectories);
        // JNA prefers the home directory, which is the relative path "?" for a user without an entry in /etc/passwd.
        if (!System.getProperty("user.home").startsWith("/") && System.getProperty("jna.tmpdir") == null) {
            final String temporary = System.getProperty("java.io.tmpdir");
            if (allowsExecution(Path.of(temporary))) {
                System.setProperty("jna.tmpdir", temporary);
            }
        }
    }

    private static void chooseIfTemporaryIsUnusable(
            final Map<String, String> environment, final Path... dataDirectories) {
        if (System.getProperty(JFFI_PROPERTY) != null
                || allowsExecution(Path.of(System.getProperty("java.io.tmpdir")))) {
            return;
        }
        final Stream<Path> usual = Stream.of(
                        environment.get("FENCEGATE_CACHE"),
                        environment.get("TMPDIR"),
                        environment.get("XDG_RUNTIME_DIR"),
                        environment.get("HOME"),
                        "/var/tmp",
                        "/dev/shm")
                .filter(name -> name != null && !name.isEmpty())
                .map(Path::of);
        Stream.concat(usual, Stream.of(dataDirectories).map(NativeDirectory::nearestExisting))
                .filter(NativeDirectory::allowsExecution)
                .findFirst()
                .map(directory -> directory.toAbsolutePath().toString())
                .ifPresent(directory -> {
                    System.setProperty(JFFI_PROPERTY, directory);
                    System.getProperties().putIfAbsent("jna.tmpdir", directory);
                    System.getProperties().putIfAbsent("io.netty.native.workdir", directory);
                });
    }

    private static Path nearestExisting(final Path path) {
        return Files.exists(path) || path.getParent() == null ? path : nearestExisting(path.getParent());
    }

    private static boolean allowsExecution(final Path directory) {
        try {
            final Path probe = Files.createFile(
                    directory.resolve(".fencegate-".concat(Long.toHexString(System.nanoTime()))),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            final boolean isExecutable = Files.isExecutable(probe);
            Files.delete(probe);
            return isExecutable;
        } catch (final IOException unwritable) {
            return false;
        }
    }
}
