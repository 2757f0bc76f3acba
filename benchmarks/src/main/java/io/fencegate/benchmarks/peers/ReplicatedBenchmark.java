package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Measure.Names;
import io.fencegate.benchmarks.peers.client.EchoPeer;
import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.client.MeasuredSystem.Sample;
import io.fencegate.benchmarks.peers.client.MembersPeer;
import io.fencegate.benchmarks.peers.server.EchoCluster;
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
 * Compares a replicated gateway with an echoing Aeron Cluster: three processes each, on this machine and one disk. The
 * two are loaded in turns.
 */
public final class ReplicatedBenchmark implements Benchmark {
    /** The largest window: the client's default limit of pending writes. */
    public static final int WINDOW_MAX = 1024;

    /** The name by which the other cluster may be chosen. */
    public static final List<String> NAMES = List.of("echo");

    private static final String ECHO = "Aeron Cluster echo";

    /** The eight new JVMs may warm up for this many times as long as a row is measured. */
    private static final int WARM_UP_FACTOR = 20;

    private static final String PIPELINE = "pipeline";

    private final PeersSize size;
    private final List<Integer> windows;
    private final Installation installation;

    /** Each of the {@code windows} is the number of pending writes of one pipelined workload. */
    public ReplicatedBenchmark(final Installation installation, final PeersSize size, final List<Integer> windows) {
        this.installation = installation;
        this.size = size;
        this.windows = List.copyOf(windows);
    }

    @Override
    public List<Measure> run(final Run run) throws Exception {
        try (Testbed testbed = new Testbed(installation, run)) {
            final ServerGroup theirs = testbed.add(EchoCluster.start(testbed.scratch()));
            final ServerGroup ours =
                    testbed.add(new FencegateCluster(installation.launcher()).start(testbed.newDirectory()));
            final MeasuredSystem peer = new MeasuredSystem(
                    ECHO, theirs.handles(), testbed.startLoads(Programs.ownJava(EchoPeer.class, theirs.ports()), 1));
            final MeasuredSystem own = new MeasuredSystem(
                    "Fencegate",
                    ours.handles(),
                    testbed.startLoads(Programs.ownJava(MembersPeer.class, ours.ports()), 1));
            own.load().call("prove");
            own.load().call("open 1 " + size.length());
            peer.load().call("open 1 " + size.length());
            final List<Measure> rows = measure(run, own, peer);
            own.load().call("fence-pipeline");
            if (!theirs.isAlive() || !ours.isAlive()) {
                throw new IOException("a member of " + (ours.isAlive() ? ECHO : "Fencegate") + " ended during the run");
            }
            return rows;
        }
    }

    private List<Measure> measure(final Run run, final MeasuredSystem own, final MeasuredSystem peer) throws Exception {
        final List<WarmUp> warmUps = WarmUp.inTurns(
                List.of(peer, own),
                size.rowTime().multipliedBy(WARM_UP_FACTOR),
                run::isStopped,
                (subject, durationNs) -> subject.measure(PIPELINE, durationNs, windows.getFirst()));
        final String peerName = peer.name() + " " + peer.load().call("version");
        final List<Measure> rows = new ArrayList<>();
        for (final int window : windows) {
            run.reportProgress(ECHO + ", window=" + window);
            final Paired<Sample> pairs = run.rounds(size.rounds(), size.rounds())
                    .compare(
                            () -> own.measure(PIPELINE, size.blockNs(), window),
                            () -> peer.measure(PIPELINE, size.blockNs(), window));
            run.save(
                    "replicated-echo-" + window,
                    new Names("fencegate", "echo"),
                    pairs,
                    sample -> sample.block().histogram());
            rows.add(row(window, pairs)
                    .withNote(Sample.cpuNote(own.name(), pairs.subjects()) + "; warm-up " + warmUps.get(1))
                    .withNote(Sample.cpuNote(peerName, pairs.baselines()) + "; warm-up " + warmUps.get(0)));
        }
        return rows;
    }

    private static Measure row(final int window, final Paired<Sample> pairs) {
        final Metric metric = window == 1 ? Metric.P50 : Metric.RATE;
        return Measure.ratio(
                "",
                "replicated writes, " + window + " pending: " + metric.title() + " against " + ECHO,
                window == 1 ? Goal.atMost(1.3) : Goal.atLeast(0.7),
                pairs,
                sample -> metric.of(sample.block()),
                new Names("Fencegate", ECHO),
                metric.unit());
    }
}
