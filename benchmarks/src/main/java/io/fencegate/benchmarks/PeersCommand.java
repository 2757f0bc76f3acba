package io.fencegate.benchmarks;

import io.fencegate.app.output.Terminal;
import io.fencegate.benchmarks.peers.PeerSystem;
import io.fencegate.benchmarks.peers.PeersSize;
import io.fencegate.benchmarks.peers.ReplicatedBenchmark;
import io.fencegate.benchmarks.peers.fleet.FleetBenchmark;
import io.fencegate.benchmarks.peers.fleet.FleetStep;
import io.fencegate.benchmarks.peers.jobs.ClusterBenchmark;
import io.fencegate.benchmarks.peers.jobs.JobsBenchmark;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.testbed.Installation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bench peers}: compares fenced writes and locks with other systems. */
@Command(
        name = "peers",
        description = {
            "Compare fenced writes and locks with other systems.",
            "The systems alternate in one run, with the same load and durability. A peer that benchmarks/peers/install"
                    + " has not installed is reported as skipped.",
            "With --replicated, three gateway members are compared with an Aeron Cluster that only echoes.",
            "With --jobs, whole jobs such as lock, write and unlock are compared with Redis and Valkey, and a contended"
                    + " lock and three hosts with etcd and ZooKeeper.",
            "With --fleet, thousands of clients hold locks over TLS while the three servers are killed and restarted."
        },
        footer = {
            "",
            "Exit codes: 0 measured or skipped; 2 invalid usage;"
                    + " 4 a peer failed, a response was wrong or Fencegate lost a lock; 130 stopped by Ctrl-C."
        })
final class PeersCommand implements Callable<Integer> {
    private static final double SECONDS_MIN = 0.01;
    private static final double SECONDS_MAX = 600;
    private static final int LENGTH_MIN = 16;
    private static final int LENGTH_MAX = 8192;

    private final Terminal terminal;

    @Mixin
    private final RunOptions options;

    @ArgGroup(multiplicity = "1")
    private Mode mode;

    @Parameters(
            arity = "0..*",
            paramLabel = "NAME",
            description =
                    "Systems to compare with. With --jobs: redis, valkey, etcd, zookeeper, or fencegate for no peer;"
                            + " with --replicated: echo; with --fleet: fencegate, zookeeper (default: all).")
    private List<String> names = List.of();

    @Option(
            names = "--length",
            defaultValue = "64",
            description = "Payload length in bytes (default: ${DEFAULT-VALUE}).")
    private int length;

    @Option(
            names = "--seconds",
            defaultValue = "2",
            description = "Total measurement time in seconds for each system in a result row (default:"
                    + " ${DEFAULT-VALUE}).")
    private double seconds;

    @Option(
            names = "--logs",
            paramLabel = "DIR",
            description =
                    "With --fleet or jobs on three hosts, keep the logs of servers and clients in this directory.")
    private Path logs;

    PeersCommand(final Terminal terminal, final Interruption interruption) {
        this.terminal = terminal;
        options = new RunOptions(terminal, interruption);
    }

    @Override
    public Integer call() throws IOException {
        check();
        final PeersSize size = PeersSize.of(names.isEmpty() ? known() : names, length, seconds);
        final List<NamedBenchmark> benchmarks = benchmarks(size);
        final Runner runner = options.begin("Peers");
        benchmarks.forEach(benchmark -> runner.run(benchmark, Effort.FULL));
        return runner.finish();
    }

    private List<NamedBenchmark> benchmarks(final PeersSize size) {
        final Installation checkout = Installation.ofCheckout();
        if (mode.fleet != null) {
            final Benchmark fleet =
                    new FleetBenchmark(checkout, size.names(), fleetSteps(), logs, terminal::printNotice);
            return List.of(new NamedBenchmark("fleet", "the fleet of clients", fleet));
        }
        if (mode.replicated != null) {
            final Benchmark members = new ReplicatedBenchmark(checkout, size, mode.replicated.windows);
            return List.of(new NamedBenchmark("replicated", "the replicated gateway", members));
        }
        final NamedBenchmark single =
                new NamedBenchmark("jobs", "the jobs on one host", new JobsBenchmark(checkout, mode.jobs.size(size)));
        if (!mode.jobs.hasCluster()) {
            return List.of(single);
        }
        final Benchmark hosts =
                new ClusterBenchmark(checkout, mode.jobs.clusterSize(size), logs, terminal::printNotice);
        return List.of(single, new NamedBenchmark("hosts", "the jobs on three hosts", hosts));
    }

    private List<String> known() {
        if (mode.fleet != null) {
            return FleetBenchmark.SYSTEMS;
        }
        return mode.replicated != null
                ? ReplicatedBenchmark.NAMES
                : Stream.concat(PeerSystem.NAMES.stream(), Stream.of("fencegate"))
                        .toList();
    }

    private void check() {
        options.checkAmong("peer", names, known());
        if (mode.jobs != null) {
            mode.jobs.check(options);
        }
        if (mode.replicated != null) {
            mode.replicated.windows.forEach(
                    window -> options.check("--window", window, 1, ReplicatedBenchmark.WINDOW_MAX));
        }
        if (logs != null && mode.fleet == null && (mode.jobs == null || !mode.jobs.hasCluster())) {
            throw options.wrong("--logs needs --fleet or a job on three hosts");
        }
        options.check("--length", length, LENGTH_MIN, LENGTH_MAX);
        if (!(seconds >= SECONDS_MIN && seconds <= SECONDS_MAX)) {
            throw options.wrong("--seconds=" + seconds + " is out of range: " + SECONDS_MIN + " to " + SECONDS_MAX);
        }
    }

    private List<FleetStep> fleetSteps() {
        try {
            return FleetStep.parse(mode.fleet);
        } catch (final IllegalArgumentException invalid) {
            throw options.wrong(invalid.getMessage());
        }
    }

    /** The comparisons, of which one is chosen. */
    private static final class Mode {
        @ArgGroup(exclusive = false)
        private JobOptions jobs;

        @ArgGroup(exclusive = false)
        private Replicated replicated;

        @Option(
                names = "--fleet",
                split = ",",
                paramLabel = "STEP[=N]",
                description = "Run these steps in order on one cluster. With their defaults, they are: connect=2000,"
                        + " redis=8000 and udp=20 clients; idle=10 seconds; kill=1, kill-follower=1, freeze=1 and"
                        + " restart=1 times; election=1000 candidates; semaphore=1000 waiters; churn=900 seconds;"
                        + " bulk=4 writers; burst=40000 acquires.")
        private List<String> fleet;
    }

    /** The options of {@code --replicated}. */
    private static final class Replicated {
        @Option(
                names = "--replicated",
                required = true,
                description = "Compare a replicated gateway with an echoing Aeron Cluster.")
        private boolean isChosen;

        @Option(
                names = "--window",
                split = ",",
                paramLabel = "N",
                description = "With --replicated, numbers of pending writes (default: 64,1000,1).")
        private List<Integer> windows = List.of(64, 1000, 1);
    }
}
