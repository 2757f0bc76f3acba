package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Measure.Names;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.client.MeasuredSystem.Sample;
import io.fencegate.benchmarks.peers.client.MembersPeer;
import io.fencegate.benchmarks.peers.server.FencegateCluster;
import io.fencegate.benchmarks.peers.server.Programs;
import io.fencegate.benchmarks.peers.server.ServerGroup;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.harness.Paired;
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

    /** The names of the other clusters. */
    public static final List<String> NAMES = List.of("echo", "etcd", "zookeeper");

    /** The eight new JVMs may warm up for this many times as long as a row is measured. */
    private static final int WARM_UP_FACTOR = 20;

    private static final String PIPELINE = "pipeline";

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

    /** A cluster that is missing or fails gets a row that says so, and the others are still measured. */
    @Override
    public List<Measure> run(final Run run) throws Exception {
        final List<Measure> rows = new ArrayList<>();
        for (final ReplicatedSystem system : systems) {
            if (size.names().contains(system.name())) {
                final String what = "replicated writes against " + system.title();
                final String missing = missing(system);
                rows.addAll(
                        missing == null
                                ? run.attempt(what, () -> measure(run, system))
                                : List.of(Measure.skipped("", what, Goal.reported(), missing)));
            }
        }
        return rows;
    }

    private String missing(final ReplicatedSystem system) {
        return system.isBaseline()
                ? null
                : installation.missing(system.name(), system.cluster().missing());
    }

    private List<Measure> measure(final Run run, final ReplicatedSystem system) throws Exception {
        try (Testbed testbed = new Testbed(installation, run)) {
            final ServerGroup theirs = testbed.add(system.cluster().start(testbed.scratch()));
            final ServerGroup ours =
                    testbed.add(new FencegateCluster(installation.launcher()).start(testbed.newDirectory()));
            final MeasuredSystem peer = new MeasuredSystem(
                    system.title(),
                    theirs.handles(),
                    testbed.startLoads(system.load().apply(theirs.ports()), 1));
            final MeasuredSystem own = new MeasuredSystem(
                    "Fencegate",
                    ours.handles(),
                    testbed.startLoads(Programs.ownJava(MembersPeer.class, ours.ports()), 1));
            final List<MeasuredSystem> fenced = system.isBaseline() ? List.of(own) : List.of(own, peer);
            callAll(fenced, "prove");
            callAll(List.of(own, peer), "open 1 " + size.length());
            final List<Measure> rows = measure(run, system, own, peer);
            callAll(fenced, "fence-pipeline");
            if (!theirs.isAlive() || !ours.isAlive()) {
                throw new IOException(
                        "a member of " + (ours.isAlive() ? system.title() : "Fencegate") + " ended during the run");
            }
            return rows;
        }
    }

    private List<Measure> measure(
            final Run run, final ReplicatedSystem system, final MeasuredSystem own, final MeasuredSystem peer)
            throws Exception {
        final List<WarmUp> warmUps = WarmUp.inTurns(
                List.of(peer, own),
                size.rowTime().multipliedBy(WARM_UP_FACTOR),
                run::isStopped,
                (subject, durationNs) -> subject.measure(PIPELINE, durationNs, windows.getFirst()));
        final String peerName = peer.name() + " " + peer.load().call("version");
        final List<Measure> rows = new ArrayList<>();
        for (final int window : windows) {
            run.reportProgress(system.title() + ", window=" + window);
            final Paired<Sample> pairs = run.rounds(size.rounds(), size.rounds())
                    .compare(
                            () -> own.measure(PIPELINE, size.blockNs(), window),
                            () -> peer.measure(PIPELINE, size.blockNs(), window));
            run.save(
                    "replicated-" + system.name() + "-" + window,
                    new Names("fencegate", system.name()),
                    pairs,
                    sample -> sample.block().histogram());
            rows.add(row(system, window, pairs)
                    .withNote(Sample.cpuNote(own.name(), pairs.subjects()) + "; warm-up " + warmUps.get(1))
                    .withNote(Sample.cpuNote(peerName, pairs.baselines()) + "; warm-up " + warmUps.get(0)));
        }
        return rows;
    }

    private static Measure row(final ReplicatedSystem system, final int window, final Paired<Sample> pairs) {
        final Metric metric = window == 1 ? Metric.P50 : Metric.RATE;
        return Measure.ratio(
                "",
                "replicated writes, " + window + " pending: " + metric.title() + " against " + system.title(),
                system.goal(window),
                pairs,
                sample -> metric.of(sample.block()),
                new Names("Fencegate", system.title()),
                metric.unit());
    }

    private static void callAll(final List<MeasuredSystem> systems, final String command) throws IOException {
        for (final MeasuredSystem system : systems) {
            system.load().call(command);
        }
    }
}
