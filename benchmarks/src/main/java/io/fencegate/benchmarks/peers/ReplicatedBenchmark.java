package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.client.LoadProcess;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.client.MembersPeer;
import io.fencegate.benchmarks.peers.server.FencegateCluster;
import io.fencegate.benchmarks.peers.server.Libraries;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.ServerGroup;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.benchmarks.run.WrongResponseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares a replicated gateway with an echoing Aeron Cluster, etcd and ZooKeeper: three processes each, on this machine
 * and one disk. One other cluster runs at a time, beside a new gateway, and the two are loaded in turns.
 */
public final class ReplicatedBenchmark {
    /** The largest window: the client's default limit of pending writes. */
    public static final int WINDOW_MAX = 1024;

    private final PeersSize size;
    private final List<Integer> windows;
    private final List<ReplicatedSystem> systems;
    private final Libraries libraries;
    private final FencegateCluster fencegate;

    ReplicatedBenchmark(
            final PeersSize size,
            final List<Integer> windows,
            final List<ReplicatedSystem> systems,
            final Libraries libraries,
            final List<String> launcher) {
        this.size = size;
        this.windows = List.copyOf(windows);
        this.systems = List.copyOf(systems);
        this.libraries = libraries;
        fencegate = new FencegateCluster(launcher);
    }

    /**
     * Creates a rig.
     *
     * @param home of the sources, where the peers' libraries are below {@code benchmarks/target/peers}
     * @param size what is measured
     * @param windows pending writes of a pipelined writer, one line each
     * @return the rig
     */
    public static ReplicatedBenchmark of(final Path home, final PeersSize size, final List<Integer> windows) {
        final Libraries libraries =
                Libraries.under(home.resolve("benchmarks/target/peers").toAbsolutePath());
        return new ReplicatedBenchmark(
                size,
                windows,
                ReplicatedSystem.all(Programs.ofMachine(), libraries),
                libraries,
                List.of(home.resolve("fencegate").toAbsolutePath().toString()));
    }

    /** {@return the names of the other clusters, in the order of the table} */
    public static List<String> names() {
        return ReplicatedSystem.all(new Programs(List.of()), peer -> null).stream()
                .map(ReplicatedSystem::name)
                .toList();
    }

    /**
     * Measures. A cluster that is missing or fails gets a row that says so, and the others are still measured.
     *
     * @param run where and for whom
     * @return one row for each cluster and workload
     * @throws Exception if the run is interrupted
     */
    public List<Measure> run(final Run run) throws Exception {
        final List<Measure> rows = new ArrayList<>();
        final PeersTable table = new PeersTable(PeersTable.REPLICATED);
        for (final ReplicatedSystem system : systems) {
            if (!size.names().contains(system.name())) {
                continue;
            }
            final String missing = run.isStopped() ? "stopped before it began" : missing(system);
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
        final String server = system.cluster().missing();
        if (server == null && (system.isBaseline() || libraries.classPathOf(system.name()) != null)) {
            return null;
        }
        return (server == null ? "no client library in benchmarks/target/peers/" + system.name() : server)
                + "; install: benchmarks/peers/install " + system.name();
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
        } catch (final WrongResponseException wrong) {
            PeersBenchmark.broken(system.title(), wrong.getMessage(), rows, table);
        } catch (final IOException | RuntimeException broken) {
            PeersBenchmark.broken(system.title(), "broke: " + broken, rows, table);
        }
    }

    private List<PeerLine> measure(final Run run, final ReplicatedSystem system) throws Exception {
        run.reportProgress("starting " + system.title());
        try (Scratch scratch = run.scratch();
                ServerGroup theirs = system.cluster().start(scratch);
                ServerGroup ours = fencegate.start(scratch.directory().resolve("fencegate"));
                LoadProcess theirLoad = load(system.load().apply(theirs.ports()), scratch, "clients");
                LoadProcess ourLoad =
                        load(Programs.ownJava(MembersPeer.class, ours.ports()), scratch, "fencegate-clients")) {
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

    private static LoadProcess load(final List<String> command, final Scratch scratch, final String name)
            throws IOException {
        return new LoadProcess(
                command, Files.createDirectories(scratch.directory().resolve(name)));
    }
}
