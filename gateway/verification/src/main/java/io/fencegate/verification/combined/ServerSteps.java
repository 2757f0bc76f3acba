package io.fencegate.verification.combined;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.fencelog.StoredCeiling;
import io.fencegate.verification.combined.client.Count;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.deployment.Gateway;
import io.fencegate.verification.harness.deployment.Invocation;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.host.SyncDelay;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** What operators and faults do to a running gateway. Each step leaves it running. Not thread-safe. */
final class ServerSteps {
    /** The gateway looks for space ten times a second. */
    static final long SPACE_NOTICED_MS = 1_000;

    private static final int MEMBERS = 3;

    /** An open or a write waits for two syncs at most, which is within the timeout of the load. */
    private static final Duration SYNC_SLOW = Duration.ofSeconds(1);

    /** Long enough for a slow leader to hand over. */
    private static final long SLOW_MS = 6_000;

    private final PartitionRun partition;
    private final PackagedDeployment deployment;
    private final Random random;

    ServerSteps(final PartitionRun partition, final Random random) {
        this.partition = partition;
        this.random = random;
        deployment = partition.deployment();
    }

    /** Returns the single gateway's node, or any member. */
    Member anyNode() {
        final List<Member> nodes = partition.gateway().nodes();
        return nodes.get(random.nextInt(nodes.size()));
    }

    private List<Member> oneOrAllNodes() {
        return random.nextBoolean() ? List.of(anyNode()) : partition.gateway().nodes();
    }

    /** Starts a checkpoint of a journal. */
    Invocation startCheckpoint(final Path journal) {
        return deployment.start("journal", "checkpoint", journal);
    }

    void checkpoint() {
        checkpoint(anyNode());
    }

    void checkpoint(final Member node) {
        deployment.run("journal", "checkpoint", node.journal());
    }

    /** Starts to remove the history before a position. */
    Invocation startRetention(final Path journal, final long before) {
        partition.model().allowTrim(before);
        return deployment.start("journal", "retain", journal, "--before", before);
    }

    void retain() {
        retain(oneOrAllNodes(), 1 + random.nextLong(partition.model().positionLast()));
    }

    void retain(final List<Member> nodes, final long before) {
        partition.model().allowTrim(before);
        for (final Member node : nodes) {
            deployment.run("journal", "retain", node.journal(), "--before", before);
        }
    }

    /** Stops one or all nodes, with SIGTERM or SIGKILL, and starts them again. */
    void restart(final boolean isClean) {
        restart(oneOrAllNodes(), isClean);
    }

    void restart(final List<Member> nodes, final boolean isClean) {
        if (random.nextInt(4) == 0) {
            partition.pauseLoad();
        }
        partition.gateway().stop(nodes, isClean);
        partition.gateway().start();
    }

    /** Stops the proxy, with SIGTERM or SIGKILL, and starts it again. */
    void restartProxy() {
        partition.proxy().stop(random.nextBoolean());
        partition.proxy().start();
    }

    /** Kills a node and deletes its witness, as a new container does. Its start must then apply a token ceiling. */
    void loseWitness() {
        final Member node = anyNode();
        final JournalDirectory journal = new JournalDirectory(node.journal());
        partition.gateway().stop(List.of(node), false);
        final StoredCeiling ceiling = StoredCeiling.read(journal);
        ceiling.removeWitness(journal);
        partition.gateway().start();
        if (ceiling.token() > 0) {
            try (FenceLogFiles files = FenceLogFiles.open(journal)) {
                final long floor = files.checkpoint().floor();
                if (floor <= ceiling.token()) {
                    throw Checks.violation("the token floor " + floor + " is not above " + ceiling);
                }
            }
            partition.counts().add(Count.CEILINGS_APPLIED);
        }
    }

    /** Restarts every node while its disk is below the reserve and nobody writes, and then frees space. */
    void restartOnFullDisk() {
        final Gateway gateway = partition.gateway();
        partition.pauseLoad();
        gateway.nodes().forEach(node -> node.disk().shrink(Gateway.LOW_SPACE_BYTES));
        for (int restarts = random.nextInt(4) == 0 ? 2 : 1; restarts > 0; restarts--) {
            gateway.stop(gateway.nodes(), random.nextBoolean());
            gateway.start();
        }
        freeDisks();
        // An open before that would use the segment of its start.
        deployment.supervisor().sleep(SPACE_NOTICED_MS);
    }

    /** Keeps every disk below the reserve until a write is refused. */
    void exhaustReserve() {
        shrinkDisks();
        if (random.nextBoolean()) {
            restart(random.nextBoolean());
        }
        freeDisks();
    }

    /** Takes every disk below the reserve, and returns once a write is refused. */
    void shrinkDisks() {
        final long refused = refusedAsFull();
        partition.gateway().nodes().forEach(node -> node.disk().shrink(Gateway.LOW_SPACE_BYTES));
        partition.awaitUnderFullLoad("a write to be refused", () -> refusedAsFull() > refused);
    }

    private long refusedAsFull() {
        return partition.counts().count(Count.REFUSED_AS_FULL);
    }

    void freeDisks() {
        partition.gateway().nodes().forEach(node -> node.disk().free());
    }

    /** Leaves one disk no byte. A single gateway must keep running, and a member may stop. */
    void fillDisk() {
        final Gateway gateway = partition.gateway();
        final Member node = anyNode();
        final long refused = refusedAsFull();
        // Sealing a segment frees space, so the disk is filled repeatedly.
        partition.awaitUnderFullLoad("the full disk to take effect", () -> {
            node.disk().fill();
            return !node.isAlive() || refusedAsFull() > refused;
        });
        node.disk().free();
        if (gateway.isReplicated()) {
            // It may be about to exit.
            gateway.stop(List.of(node), false);
            gateway.start();
        }
    }

    /** Slows each node's syncs in turn, and so a leader's too. Writes must go on meanwhile. */
    void slowDisks() {
        for (final Member node : partition.gateway().nodes()) {
            SyncDelay.set(node.disk().root(), SYNC_SLOW);
            deployment.supervisor().sleep(SLOW_MS);
            partition.awaitWrites(1);
            SyncDelay.set(node.disk().root(), Duration.ZERO);
        }
    }

    /** Imports a single gateway into a replicated one, or moves a replicated one to new members. */
    void importJournal() {
        final Gateway source = partition.gateway();
        partition.stopAndVerify();
        final Gateway target = partition.newGateway(MEMBERS, false);
        importInto(target, anyNode().journal(), source.isReplicated() ? List.of("--floor", "0") : List.of());
        partition.switchTo(target);
    }

    /** Imports a journal into any member of an empty gateway. */
    void importInto(final Gateway target, final Path journal, final List<String> floor) {
        final int member = random.nextInt(MEMBERS);
        final Member node = target.nodes().get(member);
        deployment.run(
                "journal",
                "import",
                journal,
                "--node",
                member,
                "--dir",
                node.disk().root(),
                floor,
                target.options());
    }
}
