package io.fencegate.tuning;

import java.nio.file.Path;
import java.util.List;

/** The host check: tests whether the machine and the JVM suit a profile. It changes nothing. Thread-safe. */
public final class Doctor {
    private Doctor() {}

    /** Checks this machine for a number of pinned event loops. The journal directory need not exist yet. */
    public static List<Finding> run(final Profile profile, final int eventLoops, final Path journalDirectory) {
        return run(new LinuxHost(), profile, eventLoops, false, journalDirectory);
    }

    /** Like {@link #run(Profile, int, Path)}, for the event loops of a replicated gateway's members. */
    public static List<Finding> runForMembers(final Profile profile, final int members, final Path journalDirectory) {
        return run(new LinuxHost(), profile, members, true, journalDirectory);
    }

    static List<Finding> run(
            final HostInfo host,
            final Profile profile,
            final int eventLoops,
            final boolean areMembers,
            final Path journalDirectory) {
        final ProcessorChecks processor = new ProcessorChecks(host, profile);
        final MemoryChecks memory = new MemoryChecks(host, profile);
        final VolumeChecks volume = new VolumeChecks(host, profile);
        return List.of(
                new JvmCheck(host).jvm(),
                processor.cores(eventLoops, areMembers),
                processor.governor(),
                processor.clockSource(),
                memory.hugePages(),
                memory.swap(),
                memory.writeBack(),
                volume.sharedMemory(),
                volume.socketBuffers(),
                volume.journal(journalDirectory),
                processor.cpuQuota(),
                new TimeSourceCheck(host).timeSources());
    }
}
