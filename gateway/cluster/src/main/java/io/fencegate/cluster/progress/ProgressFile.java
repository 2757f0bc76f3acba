package io.fencegate.cluster.progress;

import io.fencegate.cluster.membership.Membership;
import io.fencegate.cluster.rules.Progress;
import io.fencegate.codecs.internal.Buffers;
import io.fencegate.codecs.internal.SyncedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The file {@code cluster/progress}. It has two slots, which are overwritten in turn. A write therefore changes no
 * metadata and needs no free space, and one that is torn leaves the progress that was last announced.
 *
 * <p>Format of a slot of 4096 bytes, little-endian: CRC-32C of the rest (4), sequence (8), an {@link Announcement}.
 *
 * <p>Not thread-safe.
 */
final class ProgressFile {
    static final String FILE_NAME = "progress";
    static final int SLOT_LENGTH = 4096;

    private static final int SLOTS = 2;
    private static final int SEQUENCE_OFFSET = Integer.BYTES;
    private static final int ANNOUNCEMENT_OFFSET = SEQUENCE_OFFSET + Long.BYTES;

    private final Path file;
    private final Membership membership;
    private Progress stored;

    /** Of the newest slot, or 0 if the file has to be created. */
    private long sequence;

    /**
     * Reads and syncs a member's file. Without a valid one, the progress is the initial one.
     *
     * @throws UncheckedIOException if the file cannot be read
     */
    ProgressFile(final Path cluster, final Membership membership) {
        this.membership = membership;
        file = cluster.resolve(FILE_NAME);
        stored = Progress.initial(membership.incarnation(), membership.members());
        try {
            if (Files.exists(file) && Files.size(file) == SLOTS * SLOT_LENGTH) {
                // A process that was killed may have left a stamp in the page cache, and this one will announce it.
                SyncedFile.sync(file);
                SyncedFile.sync(cluster);
                final byte[] slots = Files.readAllBytes(file);
                for (int offset = 0; offset < slots.length; offset += SLOT_LENGTH) {
                    load(Arrays.copyOfRange(slots, offset, offset + SLOT_LENGTH));
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the node's progress: file=" + file, e);
        }
    }

    /** Returns the progress that the file is known to hold. */
    Progress stored() {
        return stored;
    }

    /**
     * Durably replaces the progress.
     *
     * @throws UncheckedIOException if that fails; the file then holds the old progress or the new one
     */
    void store(final Progress progress) {
        final long next = sequence + 1;
        final ByteBuffer slot = ByteBuffer.allocate(SLOT_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
        slot.putLong(SEQUENCE_OFFSET, next);
        slot.put(
                ANNOUNCEMENT_OFFSET,
                new Announcement(membership.clusterId(), membership.memberId(), false, progress).encode());
        slot.putInt(0, checksum(slot.array()));
        try {
            if (sequence == 0) {
                final ByteBuffer both = ByteBuffer.allocate(SLOTS * SLOT_LENGTH);
                SyncedFile.replaceWithDirectory(
                        file, both.put(slot.array()).put(slot.array()).array());
            } else {
                overwrite(slot, next % SLOTS * SLOT_LENGTH);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot store the node's progress: file=" + file + " cause=" + e, e);
        }
        sequence = next;
        stored = progress;
    }

    private void overwrite(final ByteBuffer slot, final long offset) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            Buffers.write(slot, channel, offset);
            channel.force(false);
        }
    }

    private void load(final byte[] slot) {
        final ByteBuffer bytes = ByteBuffer.wrap(slot).order(ByteOrder.LITTLE_ENDIAN);
        if (bytes.getInt(0) != checksum(slot) || bytes.getLong(SEQUENCE_OFFSET) <= sequence) {
            return;
        }
        final Announcement found =
                Announcement.decode(Arrays.copyOfRange(slot, ANNOUNCEMENT_OFFSET, SLOT_LENGTH), membership.members());
        if (found != null && found.progress().incarnation() == membership.incarnation()) {
            sequence = bytes.getLong(SEQUENCE_OFFSET);
            stored = found.progress();
        }
    }

    private static int checksum(final byte[] slot) {
        final CRC32C crc = new CRC32C();
        crc.update(slot, SEQUENCE_OFFSET, SLOT_LENGTH - SEQUENCE_OFFSET);
        return (int) crc.getValue();
    }
}
