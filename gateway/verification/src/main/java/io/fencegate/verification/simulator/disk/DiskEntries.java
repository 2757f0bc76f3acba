package io.fencegate.verification.simulator.disk;

import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.EntrySource;
import io.fencegate.journal.recovery.EntryView;
import io.fencegate.journal.recovery.FenceState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Gives the fence log to recovery, as it is found on the simulated disk: a file ends behind its last entry that is there,
 * and the next file goes on from that offset, whatever its entries say. One thread.
 */
final class DiskEntries implements EntrySource {
    private final SimulatedDisk disk;
    private int nextResource;
    private int next;
    private long offset;

    DiskEntries(final SimulatedDisk disk) {
        this.disk = disk;
        next = disk.firstEntry();
        offset = disk.offsetOf(next);
    }

    @Override
    public String file() {
        return "simulated/fence.log";
    }

    @Override
    public long fileNumber() {
        return disk.fileOf(Math.max(next - 1, disk.firstEntry()));
    }

    @Override
    public Checkpoint checkpoint() {
        return disk.checkpoint.checkpoint();
    }

    @Override
    public boolean isNumbered() {
        return disk.checkpoint.isNumbered();
    }

    @Override
    public boolean nextResource(final FenceState resource) {
        if (nextResource == disk.checkpoint.resources().size()) {
            return false;
        }
        disk.checkpoint.fill(nextResource++, resource);
        return true;
    }

    @Override
    public long syncedOffset() {
        return disk.slotOffset;
    }

    @Override
    public boolean next(final EntryView view) {
        while (next < disk.entries.size()) {
            final int index = next;
            final DiskEntry entry = disk.entries.get(next++);
            if (entry.isGone && isLastOfItsFile(index)) {
                continue;
            }
            final long found = offset;
            offset += SimulatedDisk.ENTRY_LENGTH;
            if (entry.isGone || entry.isTorn) {
                view.defect(found, "torn");
                return true;
            }
            if (entry.isReclaim()) {
                view.found(found, offset, disk.offsetOf(index), entry.syncedOffset)
                        .reclaim(entry.handle, entry.token);
                return true;
            }
            final byte[] name = entry.name.getBytes(StandardCharsets.UTF_8);
            view.found(found, offset, disk.offsetOf(index), entry.syncedOffset)
                    .fence(
                            entry.handle,
                            entry.token,
                            entry.clientId,
                            entry.seal,
                            new UnsafeBuffer(name),
                            0,
                            name.length);
            return true;
        }
        return false;
    }

    private boolean isLastOfItsFile(final int index) {
        final List<DiskEntry> behind = disk.entries.subList(index, disk.endOfFile(index));
        return behind.stream().allMatch(entry -> entry.isGone);
    }
}
