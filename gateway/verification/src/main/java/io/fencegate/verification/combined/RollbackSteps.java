package io.fencegate.verification.combined;

import io.fencegate.core.grant.Grant;
import io.fencegate.verification.combined.client.ContentCheck;
import io.fencegate.verification.combined.client.Count;
import io.fencegate.verification.harness.deployment.Gateway;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.deployment.Refusals;
import io.fencegate.verification.harness.host.DirectorySnapshot;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A gateway's directories are rolled back, copied, or return after their replacement. The operator does only what a
 * refusal says, and a token that was fenced meanwhile must stay refused. Not thread-safe.
 */
final class RollbackSteps {
    private static final int WRITES_LOST = 50;

    private final PartitionRun partition;
    private final ServerSteps servers;
    private final BackupSteps backups;
    private final Refusals refusals;
    private final Random random;

    RollbackSteps(
            final PartitionRun partition, final ServerSteps servers, final BackupSteps backups, final Random random) {
        this.partition = partition;
        this.servers = servers;
        this.backups = backups;
        this.random = random;
        refusals = new Refusals(partition.deployment(), () -> partition.counts().add(Count.DIRECTORIES_REFUSED));
    }

    /** One member's directory is put back. It must copy what it lacks, and nothing is lost. */
    void rollBackMember() {
        final Gateway gateway = partition.gateway();
        if (!gateway.isReplicated()) {
            rollBack();
            return;
        }
        final List<Member> member = List.of(servers.anyNode());
        final List<DirectorySnapshot> snapshots = takeSnapshots(member);
        final Grant stale = moveOn();
        // If all stop, the member may be among the first two to come back.
        gateway.stop(random.nextBoolean() ? member : gateway.nodes(), random.nextBoolean());
        snapshots.get(0).rollBack(random.nextBoolean());
        gateway.start();
        partition.probe().requireRefused(gateway, stale);
        partition.awaitCaughtUp();
    }

    /** Every node's directory is put back to one moment. */
    void rollBack() {
        final Gateway gateway = partition.gateway();
        partition.awaitCaughtUp();
        final List<DirectorySnapshot> snapshots = takeSnapshots(gateway.nodes());
        final Grant stale = moveOn();
        partition.followers().close();
        gateway.stop(gateway.nodes(), random.nextBoolean());
        final boolean keepsInodes = random.nextInt(4) > 0;
        snapshots.forEach(snapshot -> snapshot.rollBack(keepsInodes));

        final Member chosen = servers.anyNode();
        final Refusals.Advice advice = gateway.isReplicated() || random.nextBoolean()
                ? refusals.ofStart(gateway).get(chosen.id())
                : refusals.ofInit(gateway, chosen);
        final ContentCheck.Range left = ContentCheck.checkJournal(chosen.journal(), partition.model());
        refusals.follow(advice);
        gateway.nodes().stream()
                .filter(node -> node != chosen)
                .forEach(node -> refusals.follow(refusals.ofInit(gateway, node)));
        backups.continueFrom(gateway, left, stale);
    }

    /** A copy of a serving gateway is refused. It then replaces the original by mistake, and that is undone. */
    void copy() {
        final Gateway original = partition.gateway();
        if (original.isReplicated()) {
            rollBackMember();
            return;
        }
        final Member node = original.nodes().get(0);
        try (Gateway second = partition.newSecondGateway()) {
            final Member copy = second.nodes().get(0);
            SupervisedServer.whilePaused(List.of(node), () -> DirectorySnapshot.copy(node.journal(), copy.journal()));
            final Refusals.Advice takeOver = refusals.ofStart(second).get(0);
            final Grant stale = moveOn();
            partition.followers().close();
            final Refusals.Advice undo = refusals.ofReplaced(original, () -> refusals.follow(takeOver));
            final ContentCheck.Range left = ContentCheck.checkJournal(node.journal(), partition.model());
            refusals.follow(undo);
            refusals.ofInit(second, copy);
            backups.continueFrom(original, left, stale);
        }
    }

    /** After a restore, the lost disks return at the same addresses, while clients go on trying to write. */
    void resurrect() {
        backups.restore();
        partition.awaitWrites(1);
        final Gateway current = partition.gateway();
        final Gateway lost = partition.previous();
        current.stop(current.nodes(), random.nextBoolean());
        if (random.nextBoolean()) {
            refusals.ofStart(lost);
            lost.shutDown();
        } else {
            lost.nodes().forEach(node -> refusals.ofInit(lost, node));
        }
        current.start();
    }

    private List<DirectorySnapshot> takeSnapshots(final List<Member> nodes) {
        final Gateway gateway = partition.gateway();
        final List<DirectorySnapshot> snapshots = new ArrayList<>();
        SupervisedServer.whilePaused(
                nodes, () -> nodes.forEach(node -> snapshots.add(new DirectorySnapshot(gateway.dataOf(node)))));
        return snapshots;
    }

    /** Makes an earlier state out of date, and returns a grant that is fenced only in the current one. */
    private Grant moveOn() {
        partition.awaitWrites(WRITES_LOST);
        if (random.nextBoolean()) {
            servers.checkpoint();
        }
        return partition.fenceAndReport();
    }
}
