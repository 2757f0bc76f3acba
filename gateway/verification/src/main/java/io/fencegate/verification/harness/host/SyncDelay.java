package io.fencegate.verification.harness.host;

import io.fencegate.harness.SlowDisk;
import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Makes a disk slow, through a library that its server preloads. A disk is named by its mount point. */
public final class SyncDelay {
    private static final Path LIBRARY = MountNamespace.ROOT.resolve("sync-delay.so");

    private SyncDelay() {}

    /** Returns why the library cannot be built here, or null if it can. */
    public static String obstacle() {
        return Shell.tryRun("cc", "--version") ? null : "slow and hung disks need a C compiler";
    }

    /** Builds the library. Servers that are created from now on preload it. */
    public static void build() {
        Shell.run(SlowDisk.compileLibrary(Installation.checkout(), LIBRARY));
    }

    /** Returns the environment variables that put a process on a disk; none unless the library is built. */
    public static List<String> environment(final Path disk) {
        return Files.exists(LIBRARY) ? of(disk).environment(LIBRARY) : List.of();
    }

    /** Sets how long each sync takes, including those in progress. */
    public static void set(final Path disk, final Duration delay) {
        of(disk).set(delay);
    }

    private static SlowDisk of(final Path disk) {
        return new SlowDisk(Path.of(disk + ".sync-delay"));
    }
}
