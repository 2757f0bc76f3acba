package io.fencegate.verification.simulator.disk;

import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** A checkpoint as it stands on the simulated disk: there, whole, or not. Immutable. */
record DiskCheckpoint(Checkpoint checkpoint, List<Resource> resources, boolean isNumbered) {
    static final DiskCheckpoint NONE = new DiskCheckpoint(Checkpoint.NONE, List.of(), false);

    /** A resource; the fields of its last record are kept as they are told. */
    record Resource(
            String name,
            long[] fence,
            boolean isJournaled,
            boolean isReclaimJournaled,
            long[] last,
            int[] crcs,
            Offsets offsets) {}

    /** What a checkpoint holds of a resource as a log. */
    record Offsets(long trimmed, long next, long incarnation, int kept) {}

    static DiskCheckpoint of(final Checkpoint checkpoint, final FenceLedger ledger) {
        final List<Resource> resources = new ArrayList<>();
        final FenceState state = new FenceState();
        for (int handle = 0; handle < ledger.size(); handle++) {
            ledger.read(handle, state);
            resources.add(new Resource(
                    state.nameText(),
                    new long[] {state.token(), state.clientId(), state.seal(), state.reclaimedToken()},
                    state.isJournaled(),
                    state.isReclaimJournaled(),
                    new long[] {
                        state.lastToken(),
                        state.lastSequence(),
                        state.lastGeneration(),
                        state.lastPosition(),
                        state.lastLocator()
                    },
                    new int[] {state.lastPayloadCrc(), state.runningCrc()},
                    new Offsets(state.offsetTrimmed(), state.offsetNext(), state.incarnation(), state.kept())));
        }
        return new DiskCheckpoint(checkpoint, resources, ledger.isNumbered());
    }

    void fill(final int handle, final FenceState state) {
        final Resource resource = resources.get(handle);
        final byte[] name = resource.name.getBytes(StandardCharsets.UTF_8);
        final long[] fence = resource.fence;
        final long[] last = resource.last;
        final Offsets offsets = resource.offsets;
        state.named(handle, new UnsafeBuffer(name), 0, name.length)
                .fence(fence[0], fence[1], fence[2], resource.isJournaled)
                .reclaimed(fence[3], resource.isReclaimJournaled)
                .last(last[0], last[1], resource.crcs[0], resource.crcs[1])
                .lastRecord(last[2], last[3], last[4])
                .offsets(offsets.trimmed, offsets.next, offsets.incarnation, false)
                .kept(offsets.kept);
    }
}
