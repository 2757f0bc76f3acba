package io.fencegate.verification.pods;

import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.verification.harness.Checks;
import java.io.File;
import java.util.List;

/** Measures how far the sequencer nodes' volumes grow from its creation on. Not thread-safe. */
final class VolumeGrowth {
    /** The log may exceed its budget by two segments. The rest is for snapshots, and for the delay until a purge. */
    static final long LIMIT = Chart.LOG_BUDGET + 2L * StorageConfig.SEGMENT_LENGTH_MIN + (4 << 20);

    private final List<File> volumes;
    private final long[] usedBefore;
    private long highest;

    VolumeGrowth(final List<File> volumes) {
        this.volumes = volumes;
        usedBefore = volumes.stream().mapToLong(VolumeGrowth::used).toArray();
    }

    /** Looks at each volume once. */
    void sample() {
        for (int i = 0; i < usedBefore.length; i++) {
            highest = Math.max(highest, used(volumes.get(i)) - usedBefore[i]);
        }
    }

    /** Returns the most bytes by which a volume had grown in any sample. */
    long highest() {
        return highest;
    }

    /** Fails the run if a volume has grown by more than {@code limit} bytes. */
    void requireAtMost(final long limit) {
        if (highest > limit) {
            throw Checks.violation("a node's volume grew by " + highest + " bytes, more than " + limit);
        }
    }

    private static long used(final File volume) {
        return volume.getTotalSpace() - volume.getFreeSpace();
    }
}
