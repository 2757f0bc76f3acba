package io.fencegate.benchmarks;

import io.fencegate.benchmarks.epsilon.EpsilonBenchmark;
import io.fencegate.benchmarks.latency.DisturbedBenchmark;
import io.fencegate.benchmarks.latency.MemberAllocationBenchmark;
import io.fencegate.benchmarks.latency.OfferedLoadBenchmark;
import io.fencegate.benchmarks.latency.RoundTripBenchmark;
import io.fencegate.benchmarks.latency.SessionsBenchmark;
import io.fencegate.benchmarks.latency.TailBenchmark;
import io.fencegate.benchmarks.logs.LogBenchmark;
import io.fencegate.benchmarks.peers.PeersBenchmark;
import io.fencegate.benchmarks.proxy.ProxyBenchmark;
import io.fencegate.benchmarks.recovery.RecoveryBenchmark;
import io.fencegate.benchmarks.recovery.RestartBenchmark;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.sequencer.AcquireBenchmark;
import io.fencegate.benchmarks.steps.LockMemoryBenchmark;
import io.fencegate.benchmarks.steps.MemoryBenchmark;
import io.fencegate.benchmarks.steps.TableBenchmark;
import io.fencegate.benchmarks.steps.write.StepsBenchmark;
import io.fencegate.benchmarks.throughput.DiskBenchmark;
import io.fencegate.benchmarks.throughput.ThroughputBenchmark;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Every instrument, in the order of the table. */
final class Catalog {
    private static final Path HOME = Path.of(System.getProperty("fencegate.home", "."));
    private static final List<Benchmark> GENERAL = List.of(
            RoundTripBenchmark.ipc(),
            RoundTripBenchmark.udp(),
            new ThroughputBenchmark(),
            new SessionsBenchmark(),
            new DisturbedBenchmark(),
            new TableBenchmark(),
            new EpsilonBenchmark(),
            new DiskBenchmark(),
            new MemberAllocationBenchmark(),
            new AcquireBenchmark(),
            new MemoryBenchmark(),
            new LockMemoryBenchmark(HOME),
            new RecoveryBenchmark(),
            new RestartBenchmark(),
            new StepsBenchmark(),
            new OfferedLoadBenchmark(HOME),
            new TailBenchmark(HOME),
            new ProxyBenchmark(HOME),
            PeersBenchmark.of(HOME));

    private Catalog() {}

    static List<Benchmark> all() {
        return Stream.concat(GENERAL.stream(), LogBenchmark.all(HOME).stream()).toList();
    }
}
