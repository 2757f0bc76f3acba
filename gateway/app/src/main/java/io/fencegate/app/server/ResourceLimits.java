package io.fencegate.app.server;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.ThreadsIdle;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.plan.Role;
import io.fencegate.cluster.config.IdlePolicy;
import io.fencegate.tuning.cpu.ControlGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Checks a server's configuration against the memory and CPU limits of its cgroup. The kernel would otherwise kill or
 * throttle the process without a message.
 *
 * <p>Runs on the main thread.
 */
final class ResourceLimits {
    private static final long MIB = 1L << 20;

    private static final long LIMIT_MIN = 128 * MIB;

    /** What an idle server takes, with its JVM and its media driver's files. It is less if shared memory is small. */
    private static final long SERVER_LENGTH = 192 * MIB;

    private static final long UP_LENGTH = 320 * MIB;

    /** The JVM's classes, code and stacks. */
    private static final long NATIVE_LENGTH = 96 * MIB;

    private static final long FENCE_LENGTH = 64;

    /** A core for the spinning thread, and one for the others. */
    private static final int SPINNING_QUOTA_MIN = 2;

    private ResourceLimits() {}

    /**
     * Returns warnings about limits that the server may run into.
     *
     * @param heapLength the JVM's maximum heap, in bytes
     * @throws CommandException USAGE if the memory limit is too small to start
     */
    static List<String> check(
            final Configuration configuration, final Preset preset, final ControlGroup group, final long heapLength) {
        final List<String> warnings = new ArrayList<>();
        final boolean hasGateway = preset.has(Role.GATEWAY);
        final boolean hasSequencer = preset.has(Role.SEQUENCER);
        final long tableLength = hasGateway
                ? FENCE_LENGTH * configuration.get(Settings.FENCES_CAPACITY).orElse(0)
                        + configuration.get(Settings.FENCES_NAMES_LENGTH).orElse(0L)
                : 0;
        final long needed = (hasGateway && hasSequencer ? UP_LENGTH : SERVER_LENGTH) + tableLength;
        final long limit = group.memoryLimit().orElse(Long.MAX_VALUE);
        if (limit < needed) {
            final String message = "the memory limit is too small: role=" + preset.command() + " limit=" + limit / MIB
                    + "m needed=" + needed / MIB
                    + "m; raise it (docker run --memory, resources.limits.memory, or MemoryMax=)"
                    + (hasGateway ? ", or lower fences.capacity and fences.names.length" : "");
            if (limit < LIMIT_MIN + tableLength) {
                throw new CommandException(ExitCode.USAGE, message);
            }
            warnings.add(message);
        } else if (heapLength > limit - NATIVE_LENGTH - tableLength) {
            warnings.add(
                    "the kernel may kill this process, because a full heap does not fit into the memory limit: limit="
                            + limit / MIB + "m heap=" + heapLength / MIB + "m; raise the limit, or lower -Xmx");
        }
        final boolean spins = hasGateway && configuration.get(Settings.THREADS_IDLE) == ThreadsIdle.SPIN
                || hasSequencer && configuration.get(Settings.SEQUENCER_IDLE) == IdlePolicy.SPIN;
        final double quota = group.quota().orElse(Double.MAX_VALUE);
        if (spins && quota < SPINNING_QUOTA_MIN) {
            warnings.add(String.format(
                    Locale.ROOT,
                    "a spinning thread uses up the CPU limit, and the kernel then pauses the whole process: limit=%.2f"
                            + " cores; allow %d cores or more, or use --profile laptop",
                    quota,
                    SPINNING_QUOTA_MIN));
        }
        return warnings;
    }
}
