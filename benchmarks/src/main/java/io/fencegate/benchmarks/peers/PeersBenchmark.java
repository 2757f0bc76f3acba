package io.fencegate.benchmarks.peers;

import io.aeron.CommonContext;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.client.ConnectionPeer;
import io.fencegate.benchmarks.peers.client.FencegatePeer;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares fenced writes with each peer. A peer's server and its client library each run in their own process on this
 * machine, in turns with the packaged server over loopback UDP and over IPC. Payload, writers and durability class are
 * the same. A peer's lock is compared with a lease of a one-node sequencer.
 *
 * <p>Before it is measured, each system must refuse a write under a stale token. Afterwards it must refuse the measured
 * writers once a newer holder has opened. One peer's server runs at a time. The figures include no network and no
 * replication, and the peers have their default cache sizes.
 */
public final class PeersBenchmark implements Benchmark {
    /** Name of the table that it leaves, and of its chart. */
    public static final String CHART = "peers";

    private final Installation installation;
    private final PeersSize size;
    private final List<PeerSystem> systems;

    /** Compares with all peers, for as long as the run's effort says. */
    public PeersBenchmark(final Installation installation) {
        this(installation, null);
    }

    public PeersBenchmark(final Installation installation, final PeersSize size) {
        this(installation, size, PeerSystems.all(installation.programs(), installation.libraries()));
    }

    PeersBenchmark(final Installation installation, final PeersSize size, final List<PeerSystem> systems) {
        this.installation = installation;
        this.size = size;
        this.systems = List.copyOf(systems);
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final PeersSize wanted = size == null ? PeersSize.of(run) : size;
        final List<Measure> rows = new ArrayList<>();
        final PeersTable table = new PeersTable(PeersTable.SINGLE);
        for (final PeerSystem system : systems) {
            if (!wanted.names().contains(system.name())) {
                continue;
            }
            final String missing = run.isStopped() ? Run.NOT_STARTED : missing(system, wanted);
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
        return system.missing(installation);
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
            try (Testbed testbed = new Testbed(installation, run)) {
                run.reportProgress("starting " + what);
                final List<MeasuredSystem> measured = new ArrayList<>(List.of(system.start(testbed, durability, 1)));
                final List<FencegateServer> servers = new ArrayList<>();
                for (final String profile : wanted.profiles()) {
                    final FencegateServer server = testbed.startServer(profile, durability.isSynced());
                    servers.add(server);
                    measured.addAll(startClients(testbed, "Fencegate " + profile, server));
                }
                new PeerRun(run, wanted, system, durability, measured, servers).measure(line -> add(line, rows, table));
            } catch (final IOException | RuntimeException failure) {
                rows.add(table.fail(what, failure));
            }
        }
    }

    private static List<MeasuredSystem> startClients(
            final Testbed testbed, final String name, final FencegateServer server) throws IOException {
        return List.of(
                testbed.startClients(name + " UDP", server, FencegatePeer.class, server.udpChannel(), 1),
                testbed.startClients(name + " IPC", server, FencegatePeer.class, CommonContext.IPC_CHANNEL, 1),
                testbed.startClients(name + " IPC, FencedLock", server, ConnectionPeer.class, server.localUrl(), 1));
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
}
