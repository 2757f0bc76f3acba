package io.fencegate.verification.combined;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Partition;
import io.fencegate.verification.checker.model.PartitionModel;
import io.fencegate.verification.combined.client.ContentCheck;
import io.fencegate.verification.combined.client.Count;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.deployment.Gateway;
import io.fencegate.verification.harness.deployment.Invocation;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Backs up a partition and restores it. Every backup is restored and compared with the model. Not thread-safe. */
final class BackupSteps {
    /** More than a segment. */
    static final int WRITES_PER_SEGMENT = 350;

    /** A command may wait for the backup that is paused. */
    private static final long PAUSE_MS = 10_000;

    /** A trial gateway's settings name no sequencer. */
    private static final List<String> FROM_SEQUENCER =
            List.of("--sequencer", PackagedDeployment.SEQUENCER.sequencerEndpoints());

    private final List<Path> all = new ArrayList<>();
    private final PartitionRun partition;
    private final PackagedDeployment deployment;
    private final ServerSteps servers;
    private final Random random;
    private int targets;
    private Backup newest;

    private record Backup(Path directory, ContentCheck.Range range) {}

    BackupSteps(final PartitionRun partition, final ServerSteps servers, final Random random) {
        this.partition = partition;
        this.servers = servers;
        this.random = random;
        deployment = partition.deployment();
    }

    /** A backup while the load runs, and nothing else happens. */
    void backUp() {
        final long acknowledged = partition.model().positionLast();
        compare(start(servers.anyNode()), acknowledged);
    }

    /** A backup that is paused before it copies segments, while a checkpoint and retention remove those it chose. */
    void backUpAcrossRetention() {
        final Member node = servers.anyNode();
        servers.checkpoint(node);
        partition.awaitWrites(2 * WRITES_PER_SEGMENT);
        final long acknowledged = partition.model().positionLast();
        final Invocation backup = start(node);
        final BackupPause pause = pause(backup, "fence-");
        finishBeside(pause, servers.startRetention(node.journal(), acknowledged));
        compare(backup, acknowledged);
    }

    /** A backup that is paused at any step, while its gateway is restarted, checkpointed or trimmed. */
    void backUpInterrupted() {
        final Member node = servers.anyNode();
        final long acknowledged = partition.model().positionLast();
        final Invocation backup = start(node);
        final BackupPause pause = pause(backup, BackupPause.STEPS.get(random.nextInt(BackupPause.STEPS.size())));
        if (random.nextBoolean()) {
            servers.restart(List.of(node), random.nextBoolean());
        }
        partition.awaitWrites(1 + random.nextInt(WRITES_PER_SEGMENT));
        finishBeside(
                pause,
                random.nextBoolean()
                        ? servers.startCheckpoint(node.journal())
                        : servers.startRetention(
                                node.journal(), partition.model().positionLast()));
        compare(backup, acknowledged);
    }

    private void finishBeside(final BackupPause pause, final Invocation command) {
        deployment.supervisor().awaitAtMost(PAUSE_MS, command::hasEnded);
        pause.resume();
        deployment.finish(command).requireSuccess();
    }

    /** A backup of a node that is stopped. The other members acknowledge more writes meanwhile. */
    void backUpStopped() {
        final Gateway gateway = partition.gateway();
        final Member node = servers.anyNode();
        gateway.stop(List.of(node), random.nextBoolean());
        if (gateway.isReplicated()) {
            partition.awaitWrites(1);
        }
        final long acknowledged = partition.model().positionLast();
        final Invocation backup = deployment.finish(start(node, gateway.isReplicated()));
        gateway.start();
        final boolean hasWarned = gateway.isReplicated() && backup.out().contains("\"complete\":false");
        compare(backup, hasWarned ? 0 : acknowledged);
    }

    /** Loses every disk, and restores the newest backup. The load keeps its connection. */
    void restore() {
        if (newest == null) {
            backUp();
            partition.awaitWrites(1);
        }
        partition.pauseLoad();
        final Gateway lost = partition.gateway();
        final Grant stale = partition.probe().fence(lost);
        partition.followers().close();
        lost.stop(lost.nodes(), false);
        restoreOnStandIn();
        final Gateway restored = partition.newGateway(lost.nodes().size(), false);
        if (restored.isReplicated()) {
            try (Gateway single = partition.newTrialGateway()) {
                restoreInto(single, newest.directory, FROM_SEQUENCER);
                servers.importInto(restored, single.nodes().get(0).journal(), List.of());
            }
        } else {
            restoreInto(restored, target(), List.of());
        }
        continueFrom(restored, newest.range, stale);
    }

    /** A first attempt without the sequencer. Its record makes the real restore estimate a floor, and bind seals to it. */
    private void restoreOnStandIn() {
        final Path directory = Path.of(target() + "-stand-in");
        Shell.run("mkdir", directory.toString());
        deployment.run("keygen", directory.resolve("seal.key"));
        deployment.run(
                "restore",
                newest.directory,
                "--dir",
                directory,
                "--set=journal.segment.length=1m",
                "--set=journal.free.floor=0");
    }

    /** Starts a gateway that has a new token floor and only a range of the records. It must refuse the stale grant. */
    void continueFrom(final Gateway gateway, final ContentCheck.Range range, final Grant stale) {
        partition.model().restore(range.positionFirst(), range.positionLast());
        partition.switchTo(gateway);
        partition.probe().requireRefused(gateway, stale);
        deployment.await("a standby to notice the restore", partition.load().logs()::hasNoticedRestore);
        partition.load().expectRestore();
        newest = null;
        targets++;
    }

    /** Restores a new backup and splits it in two. Each child moves to a gateway of its own, and is compared. */
    void split() {
        backUp();
        final int count = 2 * PartitionModel.COUNT;
        try (Gateway parent = partition.newTrialGateway()) {
            final Path directory = parent.nodes().get(0).disk().root();
            restoreInto(parent, newest.directory, FROM_SEQUENCER);
            deployment.run("journal", "split", "--partitions", count, "--dir", directory, parent.options());
            for (int index = partition.model().index(); index < count; index += PartitionModel.COUNT) {
                try (Gateway child = partition.newTrialGateway(new Partition(index, count))) {
                    final Path journal = child.nodes().get(0).journal();
                    Shell.run("cp", "-a", directory + "/partition" + index + "/journal", journal.toString());
                    child.start();
                    partition.contents().checkGateway(child, partition.model(), newest.range.positionLast());
                    deployment.verify(List.of(journal));
                }
            }
        }
    }

    /** Points the commands that change a journal at a backup. They must refuse, and every backup must still verify. */
    void verifyAll() {
        if (all.isEmpty()) {
            return;
        }
        final Path any = all.get(random.nextInt(all.size()));
        for (final Invocation change : List.of(
                servers.startCheckpoint(any), deployment.start("journal", "retain", any, "--before", Long.MAX_VALUE))) {
            if (deployment.finish(change).process().exitCode() != ExitCode.USAGE.code()) {
                throw Checks.violation(change + " did not refuse a backup: " + change.out() + " " + change.err());
            }
        }
        deployment.verify(all);
    }

    /** After a restore, the journal may be behind the newest backup, and so needs another target. */
    private Path target() {
        return deployment.root().resolve("backups" + partition.model().index() + "-" + targets);
    }

    private Invocation start(final Member node) {
        return start(node, false);
    }

    private Invocation start(final Member node, final boolean mayBeIncomplete) {
        return deployment.start(
                "backup",
                node.disk().root(),
                target(),
                "--json",
                mayBeIncomplete ? List.of("--allow-incomplete") : List.of());
    }

    private BackupPause pause(final Invocation backup, final String step) {
        return new BackupPause(backup, target(), step, deployment.logs());
    }

    /** Waits for a backup that must reach a position, restores it to a gateway of its own, and compares that. */
    private void compare(final Invocation backup, final long acknowledged) {
        final Path directory = Path.of(
                Invocation.field(deployment.finish(backup).requireSuccess().out(), "backup"));
        partition.pauseLoad();
        final ContentCheck.Range range = ContentCheck.checkJournal(directory.resolve("journal"), partition.model());
        if (range.positionLast() < acknowledged) {
            throw Checks.violation(backup + " ends at position " + range.positionLast() + ", but " + acknowledged
                    + " was acknowledged before it began: " + backup.out());
        }
        partition.checkRetained(range.positionFirst());
        try (Gateway trial = partition.newTrialGateway()) {
            restoreInto(trial, directory, List.of("--drill"));
            trial.start();
            partition.contents().checkGateway(trial, partition.model(), range.positionLast());
        }
        all.add(directory);
        partition.counts().add(Count.BACKUPS_RESTORED);
        newest = new Backup(directory, range);
    }

    private void restoreInto(final Gateway gateway, final Path backup, final List<String> floor) {
        deployment.run(
                "restore",
                backup,
                List.of("--timeout", "1m"),
                floor,
                List.of("--dir", gateway.nodes().get(0).disk().root()),
                gateway.options());
    }
}
