package io.fencegate.app.server;

import io.aeron.archive.Archive;
import io.fencegate.app.lifecycle.DataDisk;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Role;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The free space that each kind of Raft node needs in a data directory. */
final class DataDisks {
    /** For the files that a start creates, and the first entries of the log. */
    private static final long START_LENGTH = 32 << 20;

    private DataDisks() {}

    /** Returns the disks of a host's nodes. A single gateway serves on a full disk. */
    static List<DataDisk> of(final Plan plan) {
        final List<DataDisk> disks = new ArrayList<>();
        if (plan.runs(Role.GATEWAY) && plan.node().isPresent()) {
            disks.add(
                    ofMember(plan.configuration(), plan.directory(), plan.node().getAsInt()));
        }
        if (plan.runs(Role.SEQUENCER)) {
            disks.add(new DataDisk(DataDirectory.sequencer(plan.directory()), raftMin(), raftMin() + START_LENGTH));
        }
        return disks;
    }

    /** A member stops when its journal's next segment would leave less than half of the disk reserve. */
    private static DataDisk ofMember(final Configuration configuration, final Path directory, final int node) {
        final long journalMin =
                configuration.get(Settings.JOURNAL_FREE_FLOOR) / 2 + configuration.get(Settings.JOURNAL_SEGMENT_LENGTH);
        return new DataDisk(
                GatewayDirectory.member(directory, node), raftMin(), Math.max(raftMin(), journalMin) + START_LENGTH);
    }

    /** For {@code init}, which waits only while the member could not start at all. */
    static DataDisk beforeMember(final Path directory, final int node) {
        return new DataDisk(GatewayDirectory.member(directory, node), raftMin(), raftMin());
    }

    /** With less, Aeron's archive records neither the log of a new term nor a snapshot. */
    private static long raftMin() {
        return Archive.Configuration.lowStorageSpaceThreshold();
    }
}
