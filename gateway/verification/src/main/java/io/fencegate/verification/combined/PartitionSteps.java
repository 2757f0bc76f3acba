package io.fencegate.verification.combined;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.output.Terminal;
import io.fencegate.verification.combined.client.ContentCheck;
import io.fencegate.verification.combined.client.Count;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Takes one partition through its steps of a plan, and compares it with the model after each. Not thread-safe. */
final class PartitionSteps {
    private static final int WRITES_BETWEEN_STEPS_MAX = 150;

    private final Terminal terminal;
    private final PartitionRun partition;
    private final SharedSequencer sequencer;
    private final Step.Actions actions;
    private final List<Plan.Entry> entries;
    private final Random random;

    PartitionSteps(
            final Terminal terminal,
            final PartitionRun partition,
            final SharedSequencer sequencer,
            final Plan plan,
            final Random random) {
        this.terminal = terminal;
        this.partition = partition;
        this.sequencer = sequencer;
        this.random = random;
        entries = plan.entries();
        final ServerSteps servers = new ServerSteps(partition, random);
        final BackupSteps backups = new BackupSteps(partition, servers, random);
        actions = new Step.Actions(
                servers,
                backups,
                new RollbackSteps(partition, servers, backups, random),
                new SequencerSteps(partition, sequencer, random),
                new ClientSteps(partition, servers, random),
                new RelayedSteps(partition, servers));
    }

    /**
     * Starts the partition's gateway, takes the steps, and verifies its journals and backups.
     *
     * @throws CommandException VIOLATION with the step that failed
     */
    void run(final Coverage<Count> totals) {
        String current = "start of " + this;
        try {
            sequencer.runStep(false, this::begin);
            for (int i = 0; i < entries.size(); i++) {
                if (entries.get(i).partition() == partition.model().index()) {
                    current = "step " + (i + 1) + "/" + entries.size() + " " + entries.get(i);
                    final long fromNs = System.nanoTime();
                    final Step step = entries.get(i).step();
                    sequencer.runStep(step.runsAlone(), () -> take(step));
                    terminal.printNotice(
                            current + ": tookMs=" + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs));
                    totals.add(Count.STEPS);
                }
            }
            current = "end of " + this;
            finish(totals);
        } catch (final CommandException failed) {
            throw Checks.violation(current + ": " + failed.getMessage());
        }
    }

    /** Like a step, this leaves the load paused. */
    private void begin() {
        partition.switchTo(partition.newGateway(1, true));
        actions.clients().awaitQuietTurn();
        partition.pauseLoad();
    }

    private void take(final Step step) {
        partition.awaitWrites(1 + random.nextInt(WRITES_BETWEEN_STEPS_MAX));
        partition.awaitTurns();
        step.run(actions);
        if (random.nextInt(6) == 0) {
            actions.clients().writeQuietResources();
        }
        if (random.nextBoolean()) {
            partition.check();
        }
        partition.awaitWrites(1);
        partition.awaitTurns();
        partition.check();
    }

    private void finish(final Coverage<Count> totals) {
        partition.stopAndVerify();
        actions.backups().verifyAll();
        final ContentCheck.Range range =
                ContentCheck.checkJournal(partition.gateway().nodes().get(0).journal(), partition.model());
        partition.close();
        totals.add(Count.RECLAIMS_RETAINED, range.reclaims());
        for (final Count each : Count.values()) {
            totals.add(each, partition.counts().count(each));
        }
    }

    @Override
    public String toString() {
        return "partition " + partition.model().index();
    }
}
