package io.fencegate.benchmarks.peers;

import io.fencegate.assembly.process.Components;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.client.LoadProcess;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.server.Libraries;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.ServerProcess;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.benchmarks.run.WrongResponseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What others pay for a fenced write, beside ours: each peer's server on this machine, its own client library in a process
 * of its own, the same payload, as many writers as ours, in turns with the packaged server over UDP on the loopback interface
 * and over IPC; and what they pay for a lock whose grants are numbered, in turns with a lease of a sequencer of one node.
 * Durability classes are never mixed.
 *
 * <p>Before any figure is taken each subject must refuse a write under a stale token, and afterwards the very writers that
 * were measured must be refused when a newer holder has come. One peer's server runs at a time; what is not measured
 * sleeps. Not in these figures: a network, replication, other sizes of a peer's caches than its defaults.
 */
public final class PeersBenchmark implements Benchmark {
    /** Name of the table that it leaves, and of its chart. */
    public static final String CHART = "peers";

    private final PeersSize size;
    private final List<PeerSystem> systems;
    private final Libraries libraries;
    private final List<String> launcher;

    /**
     * A rig for all peers.
     *
     * @param home of the sources, where the peers' libraries are below {@code benchmarks/target/peers}
     * @return the rig, whose effort decides how much it measures
     */
    public static PeersBenchmark of(final Path home) {
        return of(home, null);
    }

    /**
     * A rig for some.
     *
     * @param home of the sources
     * @param size what is measured, or null: as the effort says
     * @return the rig
     */
    public static PeersBenchmark of(final Path home, final PeersSize size) {
        final Libraries libraries =
                Libraries.under(home.resolve("benchmarks/target/peers").toAbsolutePath());
        return new PeersBenchmark(
                size,
                PeerSystems.all(Programs.ofCheckout(home), libraries),
                libraries,
                List.of(home.resolve("fencegate").toAbsolutePath().toString()));
    }

    PeersBenchmark(
            final PeersSize size,
            final List<PeerSystem> systems,
            final Libraries libraries,
            final List<String> launcher) {
        this.launcher = launcher;
        this.size = size;
        this.systems = List.copyOf(systems);
        this.libraries = libraries;
    }

    @Override
    public String name() {
        return "others";
    }

    @Override
    public String description() {
        return "fenced writes and locks of Redis, PostgreSQL and others beside ours";
    }

    @Override
    public List<String> goals() {
        return List.of();
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final PeersSize wanted = size == null ? PeersSize.of(run.effort()) : size;
        final List<Measure> rows = new ArrayList<>();
        final PeersTable table = new PeersTable(PeersTable.SINGLE);
        for (final PeerSystem system : systems) {
            if (!wanted.names().contains(system.name())) {
                continue;
            }
            final String missing = run.isStopped() ? "stopped before it began" : missing(system, wanted);
            if (missing != null) {
                rows.add(Measure.skipped("", "a fenced write of " + system.title(), Goal.reported(), missing));
                table.skip(system.title(), missing);
            } else {
                measure(run, wanted, system, rows, table);
            }
            run.results().table(CHART, table.markdown());
        }
        return rows;
    }

    private String missing(final PeerSystem system, final PeersSize wanted) {
        if (wanted.isQuickStartsOnly() && !system.isQuickStart()) {
            return "its server takes too long to start for a smoke run; measure: ./fencegate bench peers "
                    + system.name();
        }
        return system.missing(libraries);
    }

    private void measure(
            final Run run,
            final PeersSize wanted,
            final PeerSystem system,
            final List<Measure> rows,
            final PeersTable table)
            throws Exception {
        for (final DurabilityClass durability : system.classes()) {
            final String what = system.title() + ", " + durability;
            try (Scratch scratch = run.scratch()) {
                run.reportProgress("starting " + what);
                final Path data = Files.createDirectories(scratch.directory().resolve("server"));
                final Path clients = Files.createDirectories(scratch.directory().resolve("clients"));
                try (ServerProcess server = system.server().start(data, durability.isSynced());
                        LoadProcess load = new LoadProcess(command(system, server.port()), clients);
                        Components deployments = new Components(() -> false)) {
                    final List<Deployment> ours = new ArrayList<>();
                    for (final String profile : wanted.profiles()) {
                        ours.add(deployments.add(
                                new Deployment(launcher, profile, scratch.directory(), durability.isSynced())));
                    }
                    final MeasuredSystem peer = new MeasuredSystem(system.title(), List.of(server.handle()), load);
                    new PeerRun(run, wanted, system, durability, peer, ours).measure(line -> add(line, rows, table));
                }
            } catch (final WrongResponseException wrong) {
                broken(what, wrong.getMessage(), rows, table);
            } catch (final IOException | RuntimeException broken) {
                broken(what, "broke: " + broken, rows, table);
            }
        }
    }

    private static void add(final PeerLine line, final List<Measure> rows, final PeersTable table) {
        if (line.peer().samples().isEmpty()) {
            final String reason = "stopped before one round was whole";
            rows.add(Measure.skipped("", line.title() + ", " + line.what(), Goal.reported(), reason));
            table.skip(line.title() + ", " + line.what(), reason);
        } else {
            rows.addAll(line.rows());
            table.add(line);
        }
    }

    /** The others are measured all the same; a failed row makes the run a failed one. */
    static void broken(final String what, final String reason, final List<Measure> rows, final PeersTable table) {
        rows.add(Measure.failed("", what, Goal.reported(), reason));
        table.fail(what, reason);
    }

    private List<String> command(final PeerSystem system, final int port) {
        return Programs.java(libraries.classPathOf(system.name()), system.adapter(), Integer.toString(port));
    }
}
