package io.fencegate.verification.combined;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Terminal;
import io.fencegate.verification.combined.client.ContentCheck;
import io.fencegate.verification.combined.model.PartitionModel;
import io.fencegate.verification.combined.system.Product;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Runs one plan on a new deployment, and compares it with the model after every step. Not thread-safe. */
final class Round {
    private static final int WRITES_BETWEEN_STEPS_MAX = 150;

    private final List<PartitionRun> partitions = new ArrayList<>();
    private final List<ServerSteps> servers = new ArrayList<>();
    private final List<BackupSteps> backups = new ArrayList<>();
    private final Terminal terminal;
    private final Product product;
    private final Plan plan;
    private final Random random;
    private String current = "start";

    Round(
            final Terminal terminal,
            final Product product,
            final ContentCheck contents,
            final Plan plan,
            final Random random) {
        this.terminal = terminal;
        this.product = product;
        this.plan = plan;
        this.random = random;
        for (int index = 0; index < PartitionModel.COUNT; index++) {
            partitions.add(new PartitionRun(product, contents, index, plan.settings(), new Random(random.nextLong())));
            servers.add(new ServerSteps(partitions.get(index), random));
            backups.add(new BackupSteps(partitions.get(index), servers.get(index), random));
        }
    }

    /**
     * Runs the plan. After a failure the servers are killed, and their files stay.
     *
     * @throws CommandException VIOLATION with the step that failed
     */
    void run(final Totals totals) {
        try {
            final SupervisedServer sequencer = product.startSequencer();
            product.await("the sequencer to be ready", sequencer::isReady);
            partitions.forEach(partition -> partition.switchTo(partition.newGateway(1, true)));
            for (int i = 0; i < plan.entries().size(); i++) {
                current = "step " + (i + 1) + "/" + plan.entries().size() + " "
                        + plan.entries().get(i);
                run(plan.entries().get(i));
                totals.onStep();
            }
            current = "end";
            for (int index = 0; index < partitions.size(); index++) {
                finish(partitions.get(index), backups.get(index), totals);
            }
            sequencer.stop();
        } catch (final CommandException failed) {
            throw new CommandException(ExitCode.VIOLATION, current + ": " + failed.getMessage());
        } finally {
            product.supervisor().killAll();
        }
    }

    private void run(final Plan.Entry entry) {
        final long fromNs = System.nanoTime();
        final PartitionRun partition = partitions.get(entry.partition());
        partition.awaitWrites(1 + random.nextInt(WRITES_BETWEEN_STEPS_MAX));
        entry.step().run(servers.get(entry.partition()), backups.get(entry.partition()));
        if (random.nextBoolean()) {
            partition.check();
        }
        partition.awaitWrites(1);
        partition.check();
        terminal.printNotice(current + ": tookMs=" + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs));
    }

    private static void finish(final PartitionRun partition, final BackupSteps backups, final Totals totals) {
        partition.stopAndVerify();
        backups.verifyAll();
        final ContentCheck.Range range =
                ContentCheck.checkJournal(partition.gateway().nodes().get(0).journal(), partition.model());
        partition.close();
        totals.add(partition, backups.count(), range);
    }
}
