package io.fencegate.verification.harness.server;

import io.aeron.AeronCounters;
import io.aeron.CncFileDescriptor;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.fencegate.cluster.maintenance.MaintenanceCounters;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;

/**
 * A cluster member's state, read from the counters of its media driver.
 *
 * @param leads whether it considers itself the leader
 * @param isElecting whether it is in an election, or not running
 * @param commitPosition its commit position
 * @param logStart the position below which it has purged its log
 */
public record RaftStatus(boolean leads, boolean isElecting, long commitPosition, long logStart) {
    /** The status of a member whose counters cannot be read. */
    static final RaftStatus UNKNOWN = new RaftStatus(false, true, 0, 0);

    /** Reads the counters of a process. Those that an earlier process left behind are ignored. */
    static RaftStatus read(final Path aeronDirectory, final long pid) {
        final MappedByteBuffer cnc;
        try (FileChannel file = FileChannel.open(aeronDirectory.resolve(CncFileDescriptor.CNC_FILE))) {
            cnc = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size());
        } catch (final IOException notStarted) {
            return UNKNOWN;
        }
        try {
            if (cnc.capacity() < CncFileDescriptor.META_DATA_LENGTH) {
                return UNKNOWN;
            }
            final UnsafeBuffer metaData = CncFileDescriptor.createMetaDataBuffer(cnc);
            if (metaData.getIntVolatile(CncFileDescriptor.cncVersionOffset(0)) == 0
                    || CncFileDescriptor.pid(metaData) != pid
                    || !CncFileDescriptor.isCncFileLengthSufficient(metaData, cnc.capacity())) {
                return UNKNOWN;
            }
            return of(new CountersReader(
                    CncFileDescriptor.createCountersMetaDataBuffer(cnc, metaData),
                    CncFileDescriptor.createCountersValuesBuffer(cnc, metaData)));
        } finally {
            IoUtil.unmap(cnc);
        }
    }

    private static RaftStatus of(final CountersReader counters) {
        return new RaftStatus(
                value(counters, AeronCounters.CLUSTER_NODE_ROLE_TYPE_ID) == Cluster.Role.LEADER.code(),
                value(counters, AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID) != ElectionState.CLOSED.code(),
                value(counters, AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID),
                value(counters, MaintenanceCounters.LOG_START_TYPE_ID));
    }

    private static long value(final CountersReader counters, final int typeId) {
        for (int id = 0;
                id <= counters.maxCounterId() && counters.getCounterState(id) != CountersReader.RECORD_UNUSED;
                id++) {
            if (counters.getCounterState(id) == CountersReader.RECORD_ALLOCATED
                    && counters.getCounterTypeId(id) == typeId) {
                return counters.getCounterValue(id);
            }
        }
        return -1;
    }
}
