package io.fencegate.verification.harness.deployment;

import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.host.Disk;
import io.fencegate.verification.harness.server.SupervisedServer;
import io.fencegate.verification.harness.server.Supervisor;
import java.nio.file.Path;
import java.util.List;

/** A member of a cluster, or a single gateway, with a disk of its own. Not thread-safe. */
public final class Member extends SupervisedServer {
    private final int id;
    private final Disk disk;
    private final Path directory;

    /**
     * Creates a stopped member that has the name of its disk's mount point.
     *
     * @param directory the directory on the disk that holds its journal
     * @param logs the directory for its log
     * @param firstStartOptions added to the command at the first start only
     */
    public Member(
            final int id,
            final Disk disk,
            final Path directory,
            final Path logs,
            final List<String> command,
            final List<String> firstStartOptions) {
        super(disk.root().getFileName().toString(), logs, command, firstStartOptions);
        this.id = id;
        this.disk = disk;
        this.directory = directory;
    }

    /** Returns its ID in the cluster, or 0 for a single gateway. */
    public int id() {
        return id;
    }

    /** Returns the disk, whose root is its data directory. */
    public Disk disk() {
        return disk;
    }

    /** Fills the disk of a node or member under load. It must exit, and name the disk in its last line. */
    public void fillDiskUntilExit(final Supervisor supervisor) {
        // It frees space when it truncates a finished segment, so the disk is filled repeatedly.
        supervisor.await(this + " to stop with a full disk", () -> {
            disk.fill();
            return !isAlive();
        });
        final List<String> tail = logTail();
        if (!tail.get(tail.size() - 1).contains("the disk is full: dir=" + disk.root())) {
            throw Checks.violation(this + " did not name its full disk; its log ends: " + tail);
        }
    }

    /** Returns a gateway's journal. */
    public Path journal() {
        return DataDirectory.journal(directory);
    }
}
