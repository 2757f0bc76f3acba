package io.fencegate.cluster.aeron.files;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import java.nio.file.Path;

/**
 * A catalog entry: the log, or one part of a snapshot. Immutable.
 *
 * @param entryOffset where the entry begins in the catalog
 * @param stop the stop position, or -1 if the node was killed while recording
 * @param isStopVerified whether the entry's checksum covers a stop position; if not, the recording may be longer
 */
record Recording(
        long id,
        int entryOffset,
        long start,
        long stop,
        boolean isStopVerified,
        int initialTermId,
        int segmentLength,
        int termLength,
        int mtu,
        int streamId) {
    boolean isLog() {
        return streamId == ConsensusModule.Configuration.logStreamId();
    }

    boolean isOpen() {
        return stop == Aeron.NULL_VALUE;
    }

    long segmentBase(final long position) {
        return AeronArchive.segmentFileBasePosition(start, position, termLength, segmentLength);
    }

    Path segment(final Path archive, final long position) {
        return archive.resolve(id + "-" + segmentBase(position) + ".rec");
    }
}
