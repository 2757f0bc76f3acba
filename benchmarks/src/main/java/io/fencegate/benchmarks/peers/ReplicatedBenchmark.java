package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.client.LoadProcess;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.client.MembersPeer;
import io.fencegate.benchmarks.peers.server.FencegateCluster;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.ServerGroup;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares a replicated gateway with an echoing Aeron Cluster, etcd and ZooKeeper: three processes each, on this machine
 * and one disk. One other cluster runs at a time, beside a new gateway, and the two are loaded in turns.
 */
public final class ReplicatedBenchmark implements Benchmark {
    /** The largest window: the client's default limit of pending writes. */
    public static final int WINDOW_MAX = 1024;

    private final PeersSize size;
    private final List<Integer> windows;
    private final List<ReplicatedSystem> systems;
    private final Installation installation;

    /** Each of the {@code windows} is the number of pending writes of one pipelined workload. */
    public ReplicatedBenchmark(final Installation installation, final PeersSize size, final List<Integer> windows) {
        this(installation, size, windows, ReplicatedSystem.all(installation.programs(), installation.libraries()));
    }

    ReplicatedBenchmark(
            final Installation installation,
            final PeersSize size,
            final List<Integer> windows,
            final List<ReplicatedSystem> systems) {
        this.installation = installation;
        this.size = size;
        this.windows = List.copyOf(windows);
        this.systems = List.copyOf(systems);
    }

    /** {@return the names of the other clusters, in the order of the table} */
    public static List<String> names() {
        return ReplicatedSystem.all(new Programs(List.of()), peer -> null).stream()
                .map(ReplicatedSystem::name)
                .toList();
    }

    /** A cluster that is missing or fails gets a row that says so, and the others are still measured. */
    @Override
    public List<Measure> run(final Run run) throws Exception {
        final List<Measure> rows = new ArrayList<>();
        final PeersTable table = new PeersTable(PeersTable.REPLICATED);
        for (final ReplicatedSystem system : systems) {
            if (!size.names().contains(system.name())) {
                continue;
            }
            final String missing = run.isStopped() ? Run.NOT_STARTED : missing(system);
            if (missing != null) {
                rows.add(Measure.skipped("", "replicated write against " + system.title(), Goal.reported(), missing));
                table.skip(system.title(), missing);
            } else {
                report(run, system, rows, table);
            }
            run.results().table(PeersBenchmark.CHART, table.markdown());
        }
        return rows;
    }

    private String missing(final ReplicatedSystem system) {
        return system.isBaseline()
                ? null
                : installation.missing(system.name(), system.cluster().missing());
    }

    private void report(final Run run, final ReplicatedSystem system, final List<Measure> rows, final PeersTable table)
            throws Exception {
        try {
            for (final PeerLine line : measure(run, system)) {
                rows.add(line.rowAgainst(system.goal(line.workload())));
                if (!line.peer().samples().isEmpty()) {
                    table.add(line);
                }
            }
        } catch (final IOException | RuntimeException failure) {
            rows.add(table.fail(system.title(), failure));
        }
    }

    private List<PeerLine> measure(final Run run, final ReplicatedSystem system) throws Exception {
        run.reportProgress("starting " + system.title());
        try (Testbed testbed = new Testbed(installation, run)) {
            final ServerGroup theirs = testbed.add(system.cluster().start(testbed.scratch()));
            final ServerGroup ours =
                    testbed.add(new FencegateCluster(installation.launcher()).start(testbed.newDirectory()));
            final List<LoadProcess> theirLoad = testbed.startLoads(system.load().apply(theirs.ports()), 1);
            final List<LoadProcess> ourLoad = testbed.startLoads(Programs.ownJava(MembersPeer.class, ours.ports()), 1);
            final List<PeerLine> lines = new ReplicatedRun(
                            run,
                            size,
                            system,
                            new MeasuredSystem(system.title(), theirs.handles(), theirLoad),
                            new MeasuredSystem("Fencegate", ours.handles(), ourLoad))
                    .measure(windows);
            if (!theirs.isAlive() || !ours.isAlive()) {
                throw new IOException(
                        "a member of " + (ours.isAlive() ? system.title() : "Fencegate") + " ended during the run");
            }
            return lines;
        }
    }
}
