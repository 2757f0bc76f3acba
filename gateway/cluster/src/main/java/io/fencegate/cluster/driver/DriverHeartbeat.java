package io.fencegate.cluster.driver;

import io.aeron.CncFileDescriptor;
import java.io.File;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.BufferUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;

/**
 * Distinguishes a running media driver from the files of one that was just killed. Both have a recent heartbeat, and a process
 * with the driver's ID can exist in both cases, because a restarted container reuses its IDs. Only a running driver's
 * heartbeat advances.
 *
 * <p>Thread-safe.
 */
public final class DriverHeartbeat {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private DriverHeartbeat() {}

    /**
     * Watches the heartbeat in a driver's directory until it advances, or has been still for {@code silenceMs}.
     *
     * @return whether it advanced; false at once if there is no driver, or it was killed before its first heartbeat
     */
    public static boolean advances(final Path aeronDirectory, final long silenceMs) {
        final File file = aeronDirectory.resolve(CncFileDescriptor.CNC_FILE).toFile();
        if (file.length() <= CncFileDescriptor.META_DATA_LENGTH) {
            return false;
        }
        final MappedByteBuffer cnc = IoUtil.mapExistingFile(file, "CnC file");
        try {
            final UnsafeBuffer metaData = CncFileDescriptor.createMetaDataBuffer(cnc);
            final int version = metaData.getIntVolatile(CncFileDescriptor.cncVersionOffset(0));
            if (version == 0) {
                return false;
            }
            CncFileDescriptor.checkVersion(version);
            return advances(new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(cnc, metaData)), silenceMs);
        } finally {
            BufferUtil.free(cnc);
        }
    }

    private static boolean advances(final ManyToOneRingBuffer commands, final long silenceMs) {
        final long lastMs = commands.consumerHeartbeatTime();
        final long ageMs = Math.max(0, System.currentTimeMillis() - lastMs);
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.max(0, silenceMs - ageMs + 1));
        while (commands.consumerHeartbeatTime() == lastMs) {
            if (System.nanoTime() - deadlineNs >= 0) {
                return false;
            }
            LockSupport.parkNanos(POLL_NS);
        }
        return commands.consumerHeartbeatTime() > 0;
    }
}
