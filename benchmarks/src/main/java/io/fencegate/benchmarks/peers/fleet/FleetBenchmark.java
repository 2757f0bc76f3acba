package io.fencegate.benchmarks.peers.fleet;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.server.Hosts;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Build;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.harness.SelfSigned;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * Runs the steps of the fleet job on a cluster of Fencegate, and then on one of ZooKeeper.
 *
 * @param systems some of {@link #SYSTEMS}
 * @param logs the directory in which to keep the processes' logs, or null
 * @param output takes each phase and result as soon as it is known
 */
public record FleetBenchmark(
        Installation installation, List<String> systems, List<FleetStep> steps, Path logs, Consumer<String> output)
        implements Benchmark {
    static final String FENCEGATE = "fencegate";
    static final String ZOOKEEPER = "zookeeper";

    /** The names of the systems. */
    public static final List<String> SYSTEMS = List.of(FENCEGATE, ZOOKEEPER);

    @Override
    public List<Measure> run(final Run run) {
        final List<FleetStep> ofPeer = systems.contains(ZOOKEEPER) ? FleetStep.ofPeer(steps) : List.of();
        final String missing = ofPeer.isEmpty() ? null : installation.missing(ZOOKEEPER, null);
        final FleetResults ours = measure(run, FENCEGATE, systems.contains(FENCEGATE) ? steps : List.of());
        final List<Measure> rows = ours.rowsBeside(measure(run, ZOOKEEPER, missing == null ? ofPeer : List.of()));
        if (missing != null) {
            rows.add(Measure.skipped("", ZOOKEEPER, Goal.reported(), missing));
        }
        return rows;
    }

    private FleetResults measure(final Run run, final String system, final List<FleetStep> plan) {
        final FleetResults results = new FleetResults(system, output);
        if (plan.isEmpty() || run.isStopped()) {
            return results;
        }
        try (Testbed testbed = new Testbed(installation, run)) {
            final Path directory = testbed.scratch().directory().toAbsolutePath();
            if (logs != null) {
                testbed.keepLogs(logs.resolve(system));
            }
            results.print("starting in " + directory);
            final SelfSigned tls = SelfSigned.create(directory, "IP:127.0.0.1,DNS:localhost");
            final Hosts.Launch launch = new Hosts.Launch(List.of(), ServerMemory.JVM_FLAG);
            final FleetCluster cluster = system.equals(FENCEGATE)
                    ? new FencegateHosts(
                            testbed,
                            Build.own(installation),
                            tls,
                            testbed.add(run.buffers()).directory().toAbsolutePath(),
                            launch)
                    : new ZooKeeperHosts(testbed, tls, launch);
            runSteps(plan, cluster, testbed, run, results);
        } catch (final Exception failure) {
            fail("the cluster", failure, run, results);
        }
        return results;
    }

    /** A failed load leaves the later steps to run. A failure of the connected clients does not. */
    private static void runSteps(
            final List<FleetStep> plan,
            final FleetCluster cluster,
            final Testbed testbed,
            final Run run,
            final FleetResults results)
            throws Exception {
        final Fleet fleet = new Fleet(cluster, run, results);
        final boolean hasIdle = plan.stream().anyMatch(step -> step.kind() == FleetStep.Kind.IDLE);
        fleet.awaitReady();
        for (final FleetStep step : plan) {
            results.print("step " + step);
            try {
                if (step.kind().addsClients()) {
                    fleet.connect(new ClientGroup(step, cluster, testbed, run, results), step.size(), hasIdle);
                } else if (step.kind().needsClients()) {
                    fleet.run(step);
                } else {
                    try (ClientGroup group = new ClientGroup(step, cluster, testbed, run, results)) {
                        new LoadSteps((FencegateHosts) cluster, group, results).run(step);
                    } catch (final Exception failure) {
                        fail(step.toString(), failure, run, results);
                    }
                    fleet.checkAfter(step);
                }
            } catch (final Exception failure) {
                fail(step.toString(), failure, run, results);
                return;
            }
        }
    }

    private static void fail(final String what, final Exception failure, final Run run, final FleetResults results) {
        if (!run.isStopped()) {
            results.fail(what, (failure instanceof ExecutionException ? failure.getCause() : failure).toString());
        }
    }
}
