package io.fencegate.cluster.progress;

import io.fencegate.cluster.rules.Progress;
import io.fencegate.cluster.rules.Progress.Memory;
import io.fencegate.cluster.rules.Progress.Run;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * A member's progress as it is sent and stored, little-endian. It fits in one frame. Bytes after it are ignored.
 * <pre>
 *   0        4          6       8         10     12          20            28      36
 *  +--------+----------+-------+---------+------+-----------+-------------+-------+
 *  | format | memberId | flags | members | runs | clusterId | incarnation | count |
 *  +--------+----------+-------+---------+------+-----------+-------------+-------+
 *  for each member, 56 bytes: | incarnation | count | nonce | replaced incarnations (4), or 0 |
 *  for each run, 16 bytes:    | first count | nonce |
 * </pre>
 *
 * <p>Immutable.
 *
 * @param isStarting whether the member waits for the others' announcements before it starts Raft; flag 1
 */
record Announcement(long clusterId, int memberId, boolean isStarting, Progress progress) {
    private static final int FORMAT = 0x4647_0701;
    private static final int STARTING = 1;
    private static final int HEADER_LENGTH = 36;
    private static final int MEMORY_LENGTH = (3 + Progress.REPLACED_MAX) * Long.BYTES;
    private static final int RUN_LENGTH = 2 * Long.BYTES;

    byte[] encode() {
        final int members = progress.memories().size();
        final int runs = progress.runs().size();
        final ByteBuffer bytes = ByteBuffer.allocate(HEADER_LENGTH + members * MEMORY_LENGTH + runs * RUN_LENGTH)
                .order(ByteOrder.LITTLE_ENDIAN);
        bytes.putInt(FORMAT).putShort((short) memberId).putShort((short) (isStarting ? STARTING : 0));
        bytes.putShort((short) members).putShort((short) runs);
        bytes.putLong(clusterId).putLong(progress.incarnation()).putLong(progress.count());
        for (final Memory memory : progress.memories()) {
            bytes.putLong(memory.incarnation()).putLong(memory.count()).putLong(memory.nonce());
            for (int i = 0; i < Progress.REPLACED_MAX; i++) {
                bytes.putLong(i < memory.replaced().size() ? memory.replaced().get(i) : 0);
            }
        }
        for (final Run run : progress.runs()) {
            bytes.putLong(run.countFirst()).putLong(run.nonce());
        }
        return bytes.array();
    }

    /** Decodes untrusted bytes. Returns null unless they are an announcement from a cluster of this size. */
    static Announcement decode(final byte[] encoded, final int members) {
        final ByteBuffer bytes = ByteBuffer.wrap(encoded).order(ByteOrder.LITTLE_ENDIAN);
        if (bytes.remaining() < HEADER_LENGTH || bytes.getInt() != FORMAT) {
            return null;
        }
        final int memberId = Short.toUnsignedInt(bytes.getShort());
        final boolean isStarting = (bytes.getShort() & STARTING) != 0;
        final int size = bytes.getShort();
        final int runCount = Short.toUnsignedInt(bytes.getShort());
        final long clusterId = bytes.getLong();
        final long incarnation = bytes.getLong();
        final long count = bytes.getLong();
        if (size != members
                || memberId >= members
                || runCount > Progress.RUNS_MAX
                || count < runCount
                || count > 0 && runCount == 0
                || bytes.remaining() < members * MEMORY_LENGTH + runCount * RUN_LENGTH) {
            return null;
        }
        final List<Memory> memories = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            memories.add(new Memory(bytes.getLong(), bytes.getLong(), bytes.getLong(), decodeReplaced(bytes)));
        }
        final List<Run> runs = new ArrayList<>();
        for (int i = 0; i < runCount; i++) {
            runs.add(new Run(bytes.getLong(), bytes.getLong()));
        }
        return new Announcement(clusterId, memberId, isStarting, new Progress(incarnation, count, runs, memories));
    }

    private static List<Long> decodeReplaced(final ByteBuffer bytes) {
        final List<Long> replaced = new ArrayList<>();
        for (int i = 0; i < Progress.REPLACED_MAX; i++) {
            final long incarnation = bytes.getLong();
            if (incarnation != 0) {
                replaced.add(incarnation);
            }
        }
        return replaced;
    }
}
