package io.fencegate.app.launch;

import io.aeron.CncFileDescriptor;
import io.fencegate.app.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Stops a server whose media driver's files have been deleted. The driver would go on with its mappings and report nothing,
 * but no client could find it, and it could not create the buffers of a new connection.
 *
 * <p>The main thread.
 */
public final class DriverFiles {
    private static final List<String> REQUIRED = List.of(CncFileDescriptor.CNC_FILE, "publications", "images");
    private static final Object MISSING = new Object();

    private final Map<Path, Object> fileKeys = new LinkedHashMap<>();
    private final String cause;

    private DriverFiles(final Path aeronDirectory, final String cause) {
        this.cause = cause;
        for (final String name : REQUIRED) {
            final Path file = aeronDirectory.resolve(name);
            fileKeys.put(file, fileKey(file, MISSING));
        }
    }

    /** Watches a driver that this process has just launched. */
    static void watchOwn(final Path aeronDirectory, final Assembly assembly) {
        assembly.addCheck(new DriverFiles(aeronDirectory, "the media driver's shared memory was deleted")::check);
    }

    /**
     * Watches the driver of another process, which also deletes its files when it stops.
     *
     * @param aeronDirectory of a driver that this process has just connected to
     * @param assembly that runs the check
     */
    public static void watchShared(final Path aeronDirectory, final Assembly assembly) {
        assembly.addCheck(
                new DriverFiles(aeronDirectory, "the media driver stopped, or its shared memory was deleted")::check);
    }

    /** An orderly close would need the driver, so the process halts, and the next start recovers. */
    private void check() {
        fileKeys.forEach((file, expected) -> {
            final Object found = fileKey(file, expected);
            if (found == MISSING || !Objects.equals(found, expected)) {
                FailStop.stop(
                        ExitCode.LOST,
                        cause + ": file=" + file + "; restart the server. If this followed a logout, run it as a"
                                + " system user, set RemoveIPC=no in logind.conf, or change memory.directory;",
                        null);
            }
        });
    }

    private static Object fileKey(final Path file, final Object ifUnknown) {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        } catch (final NoSuchFileException deleted) {
            return MISSING;
        } catch (final IOException unknown) {
            return ifUnknown;
        }
    }
}
