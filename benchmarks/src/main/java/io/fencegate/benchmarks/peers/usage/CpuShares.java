package io.fencegate.benchmarks.peers.usage;

import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.server.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives the processes that are not being measured a tenth of their scheduling weight. Suspending or starving a cluster
 * would cause an election. Each process must lead a session, because this sets its autogroup's nice value. One thread.
 */
public final class CpuShares {
    private static final String NORMAL = "0";
    private static final String LOW = "10";

    private final List<ProcessHandle> processes = new ArrayList<>();
    private boolean isAvailable = Programs.ofMachine().find("setsid") != null;

    /** Adds processes that have finished starting. */
    public void add(final List<ProcessHandle> started) {
        processes.addAll(started);
        try {
            // Without privileges, the second of two quick changes fails.
            favour(processes);
            isAvailable &= Files.readAllLines(Path.of("/proc/sys/kernel/sched_autogroup_enabled"))
                    .contains("1");
        } catch (final IOException refused) {
            isAvailable = false;
        }
    }

    /** Returns whether this user and kernel can set the weights. If not, {@link #favour} does nothing. */
    public boolean isAvailable() {
        return isAvailable;
    }

    /** Gives some processes their normal weight, and lowers that of the others. */
    public void favour(final List<ProcessHandle> measured) throws IOException {
        if (isAvailable) {
            for (final ProcessHandle process : processes) {
                Files.writeString(
                        Path.of("/proc/" + process.pid(), "autogroup"), measured.contains(process) ? NORMAL : LOW);
            }
        }
    }

    /** Gives all processes their normal weight. */
    public void reset() throws IOException {
        favour(processes);
    }

    /** Returns the CPU time that all but some processes have used so far. */
    public long othersCpuNs(final List<ProcessHandle> measured) {
        return MeasuredSystem.cpuNs(processes.stream()
                .filter(process -> !measured.contains(process))
                .toList());
    }
}
