package io.fencegate.verification.network;

import io.fencegate.verification.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Gives sessions a larger share of the CPU, through the nice value of their autogroups. It changes nothing if the
 * kernel has no autogroups, or if the caller may not raise priorities.
 */
final class SessionPriority {
    /** About four times the default share, which leaves the other servers enough to keep their leaders. */
    private static final int RAISED = -6;

    private static final int DEFAULT = 0;

    private SessionPriority() {}

    /**
     * Runs an action while sessions have the larger share.
     *
     * @param leaders the IDs of processes that were started through {@code setsid}
     */
    static void whileRaised(final List<Long> leaders, final Runnable action) {
        try {
            leaders.forEach(pid -> setNice(pid, RAISED));
            action.run();
        } finally {
            leaders.forEach(pid -> setNice(pid, DEFAULT));
        }
    }

    private static void setNice(final long pid, final int nice) {
        final Path group = Path.of("/proc", Long.toString(pid), "autogroup");
        Await.system(() -> !isOwn(group), "process " + pid + " to start its session");
        try {
            Files.writeString(group, Integer.toString(nice));
        } catch (final IOException endedOrRefused) {
            // The session keeps the share that it has.
        }
    }

    /** Until it has called {@code setsid}, a new process is in the group of this one. */
    private static boolean isOwn(final Path group) {
        try {
            return Files.readString(group).equals(Files.readString(Path.of("/proc/self/autogroup")));
        } catch (final IOException endedOrUnsupported) {
            return false;
        }
    }
}
