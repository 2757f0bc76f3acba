package io.fencegate.verification.hosts;

import io.fencegate.verification.harness.MountNamespace;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.host.Installation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Makes a host's disk slow, through a library that its server preloads. */
final class SyncDelay {
    private static final String SOURCE = "gateway/verification/src/main/c/sync-delay.c";
    private static final Path LIBRARY = MountNamespace.ROOT.resolve("sync-delay.so");

    private SyncDelay() {}

    /** Returns why the library cannot be built here, or null if it can. */
    static String obstacle() {
        return Shell.tryRun("cc", "--version") ? null : "slow and hung disks need a C compiler";
    }

    static void build() {
        Shell.run(
                "cc",
                "-shared",
                "-fPIC",
                "-o",
                LIBRARY.toString(),
                Installation.checkout().resolve(SOURCE).toString());
    }

    /** Returns the environment variables that put a process on a host's disk. */
    static List<String> environment(final int host) {
        return List.of("LD_PRELOAD=" + LIBRARY, "SYNC_DELAY=" + file(host));
    }

    /** Sets how long each sync takes, including those in progress. */
    static void set(final int host, final Duration delay) {
        Shell.run("truncate", "--size=" + delay.toMillis(), file(host).toString());
    }

    private static Path file(final int host) {
        return MountNamespace.ROOT.resolve("sync-delay" + host);
    }
}
