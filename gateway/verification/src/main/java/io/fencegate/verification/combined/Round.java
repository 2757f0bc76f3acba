package io.fencegate.verification.combined;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.output.Terminal;
import io.fencegate.verification.checker.model.PartitionModel;
import io.fencegate.verification.combined.client.Count;
import io.fencegate.verification.combined.client.Logins;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.LangUtil;

/** Runs one plan on a new deployment. The partitions take their steps at the same time, each on a thread of its own. */
final class Round {
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final List<PackagedDeployment> deployments = new ArrayList<>();
    private final List<PartitionSteps> partitions = new ArrayList<>();
    private final PackagedDeployment deployment;
    private final SharedSequencer sequencer;

    Round(
            final Terminal terminal,
            final PackagedDeployment deployment,
            final String aeronDirectory,
            final Plan plan,
            final Random random) {
        this.deployment = deployment;
        new Logins(deployment).create();
        deployments.add(deployment.forOtherThread());
        sequencer = new SharedSequencer(deployments.get(0));
        deployment.supervisor().whileWaiting(sequencer::supervise);
        for (int index = 0; index < PartitionModel.COUNT; index++) {
            final PackagedDeployment own = deployment.forOtherThread();
            own.supervisor().whileWaiting(this::checkNotFailed);
            deployments.add(own);
            final PartitionRun partition =
                    new PartitionRun(own, aeronDirectory, index, plan, new Random(random.nextLong()));
            partitions.add(new PartitionSteps(terminal, partition, sequencer, plan, new Random(random.nextLong())));
        }
    }

    /**
     * Runs the plan. The first failure ends both partitions; then the servers are killed, and their files stay.
     *
     * @throws CommandException VIOLATION with the step that failed
     */
    void run(final Coverage<Count> totals) {
        final List<Thread> threads = new ArrayList<>();
        try {
            sequencer.start();
            partitions.forEach(partition -> threads.add(start(partition, totals)));
            // Every wait of a partition has a time limit of its own.
            deployment
                    .supervisor()
                    .await(
                            "the partitions",
                            Long.MAX_VALUE,
                            () -> threads.stream().noneMatch(Thread::isAlive));
            if (failure.get() == null) {
                sequencer.stop(true);
            }
        } catch (final CommandException failed) {
            failure.compareAndSet(null, Checks.violation("sequencer: " + failed.getMessage()));
        } finally {
            Await.until(
                    "the partitions to end",
                    Long.MAX_VALUE,
                    () -> threads.stream().noneMatch(Thread::isAlive));
            deployments.forEach(each -> each.supervisor().killAll());
        }
        if (failure.get() != null) {
            LangUtil.rethrowUnchecked(failure.get());
        }
    }

    private Thread start(final PartitionSteps partition, final Coverage<Count> totals) {
        final Thread thread = new Thread(() -> partition.run(totals), partition.toString());
        thread.setUncaughtExceptionHandler((source, thrown) -> failure.compareAndSet(null, thrown));
        thread.start();
        return thread;
    }

    private void checkNotFailed() {
        if (failure.get() != null) {
            throw new CancellationException("the round has failed elsewhere");
        }
    }
}
