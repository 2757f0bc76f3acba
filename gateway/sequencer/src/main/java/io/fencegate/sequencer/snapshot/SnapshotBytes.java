package io.fencegate.sequencer.snapshot;

import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.Consumer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A snapshot as one array, in which each record follows its length of two little-endian bytes.
 *
 * <p>Runs on the service thread.
 */
public final class SnapshotBytes {
    private SnapshotBytes() {}

    /** Collects the records that a writer produces. The idle strategy is the cluster's. */
    public static byte[] write(final IdleStrategy idleStrategy, final Consumer<RecordSink> writer) {
        final KeepAlive keepAlive = new KeepAlive(idleStrategy);
        final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
        final int[] end = {0};
        writer.accept((buffer, offset, length) -> {
            keepAlive.onRecords(1);
            bytes.putShort(end[0], (short) length, ByteOrder.LITTLE_ENDIAN);
            bytes.putBytes(end[0] + Short.BYTES, buffer, offset, length);
            end[0] += Short.BYTES + length;
        });
        return Arrays.copyOf(bytes.byteArray(), end[0]);
    }

    /**
     * Passes the records to an adapter. The idle strategy is the cluster's.
     *
     * @throws SnapshotException if the snapshot is truncated or invalid
     */
    public static void load(final byte[] snapshot, final IdleStrategy idleStrategy, final SnapshotAdapter adapter) {
        final KeepAlive keepAlive = new KeepAlive(idleStrategy);
        final UnsafeBuffer bytes = new UnsafeBuffer(snapshot);
        int offset = 0;
        while (offset + Short.BYTES <= snapshot.length) {
            final int length = bytes.getShort(offset, ByteOrder.LITTLE_ENDIAN);
            adapter.onRecord(bytes, offset + Short.BYTES, Math.min(length, snapshot.length - offset - Short.BYTES));
            keepAlive.onRecords(1);
            offset += Short.BYTES + length;
        }
        if (!adapter.isComplete()) {
            throw new SnapshotException("snapshot is truncated: length=" + snapshot.length);
        }
    }
}
