package io.fencegate.verification.combined;

import io.fencegate.core.grant.Grant;
import io.fencegate.verification.combined.client.TokenProbe;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.host.DirectorySnapshot;
import java.time.Duration;
import java.util.Random;

/** What happens to the sequencer while a partition's gateway runs on. Not thread-safe. */
final class SequencerSteps {
    /** About as long as a failover, and well below the timeout of the load. */
    private static final long STALL_MS = 1_500;

    /** Longer than a rebuild usually takes, and than the load holds a lock. */
    private static final Duration TTL = Duration.ofSeconds(8);

    private final PartitionRun partition;
    private final SharedSequencer sequencer;
    private final TokenProbe probe;
    private final Random random;

    SequencerSteps(final PartitionRun partition, final SharedSequencer sequencer, final Random random) {
        this.partition = partition;
        this.sequencer = sequencer;
        this.random = random;
        probe = partition.probe();
    }

    /** The sequencer stalls while jobs are due. */
    void stall() {
        sequencer.pause(STALL_MS);
    }

    /** The sequencer is lost while a lease is held. The new one must wait for that to end, and issue higher tokens. */
    void rebuild() {
        if (random.nextBoolean()) {
            partition.pauseLoad();
        }
        partition.awaitReported();
        Duration ttl = TTL;
        while (!rebuildWithin(ttl)) {
            ttl = ttl.multipliedBy(2);
        }
    }

    /** Returns false if the lease ended before the new sequencer responded, so that nothing was checked. */
    private boolean rebuildWithin(final Duration ttl) {
        final long requestedNs = System.nanoTime();
        final Grant held = probe.acquire(ttl);
        sequencer.rebuild(ttl);
        final boolean wasWithheld = probe.isDenied(held.resource());
        if (wasWithheld) {
            probe.awaitSuccessor(held);
        }
        final Duration elapsed = Duration.ofNanos(System.nanoTime() - requestedNs);
        if (elapsed.compareTo(ttl) < 0) {
            throw Checks.violation(held.resource() + " has two holders: its lease of " + ttl.toMillis()
                    + " ms was granted again after " + elapsed.toMillis() + " ms");
        }
        probe.awaitTokenAbove(held);
        partition.awaitReported();
        return wasWithheld;
    }

    /** The sequencer's directory comes back after a restart or a rebuild. It must stop, and is then rebuilt. */
    void rollBack() {
        partition.pauseLoad();
        probe.awaitNoLeases();
        sequencer.stop(random.nextBoolean());
        final DirectorySnapshot snapshot = new DirectorySnapshot(sequencer.directory());
        sequencer.start();
        if (random.nextInt(3) == 0) {
            rebuild();
        }
        partition.awaitWrites(BackupSteps.WRITES_PER_SEGMENT / 4);
        final Grant fenced = partition.fenceAndReport();
        sequencer.stop(random.nextBoolean());
        snapshot.rollBack(random.nextBoolean());
        sequencer.awaitRefusal();
        sequencer.rebuild(TTL);
        probe.awaitTokenAbove(fenced);
        partition.awaitReported();
    }
}
