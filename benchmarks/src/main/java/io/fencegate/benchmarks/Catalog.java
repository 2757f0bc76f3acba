package io.fencegate.benchmarks;

import io.fencegate.benchmarks.epsilon.EpsilonBenchmark;
import io.fencegate.benchmarks.latency.DisturbedBenchmark;
import io.fencegate.benchmarks.latency.JmhBenchmark;
import io.fencegate.benchmarks.latency.MemberAllocationBenchmark;
import io.fencegate.benchmarks.latency.OfferedLoadBenchmark;
import io.fencegate.benchmarks.latency.RoundTripBenchmark;
import io.fencegate.benchmarks.latency.SessionsBenchmark;
import io.fencegate.benchmarks.latency.TailBenchmark;
import io.fencegate.benchmarks.logs.CatchUpBenchmark;
import io.fencegate.benchmarks.logs.DiskUseBenchmark;
import io.fencegate.benchmarks.logs.FeedBenchmark;
import io.fencegate.benchmarks.logs.FirstTakeOverBenchmark;
import io.fencegate.benchmarks.logs.FollowBenchmark;
import io.fencegate.benchmarks.logs.FollowedWriterBenchmark;
import io.fencegate.benchmarks.logs.SmallReadBenchmark;
import io.fencegate.benchmarks.logs.TakeOverBenchmark;
import io.fencegate.benchmarks.proxy.ProxyBenchmark;
import io.fencegate.benchmarks.recovery.RecoveryBenchmark;
import io.fencegate.benchmarks.recovery.RestartBenchmark;
import io.fencegate.benchmarks.sequencer.AcquireBenchmark;
import io.fencegate.benchmarks.steps.LockMemoryBenchmark;
import io.fencegate.benchmarks.steps.MemoryBenchmark;
import io.fencegate.benchmarks.steps.TableBenchmark;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.throughput.DiskBenchmark;
import io.fencegate.benchmarks.throughput.ThroughputBenchmark;
import java.util.List;
import java.util.stream.Stream;

/** The benchmarks of {@code bench --list}. */
final class Catalog {
    private Catalog() {}

    /** Returns all of them, in the order in which they run. With 0 seconds, the effort decides for logs-disk. */
    static List<NamedBenchmark> all(final int diskSeconds) {
        final Installation checkout = Installation.ofCheckout();
        return Stream.of(writes(), components(checkout), servers(checkout), logs(diskSeconds))
                .flatMap(List::stream)
                .toList();
    }

    private static List<NamedBenchmark> writes() {
        return List.of(
                new NamedBenchmark(
                        "ipc",
                        List.of("P1", "P5"),
                        "round trip of a write over IPC, closed loop, compared with a ping-pong plus one raw append",
                        RoundTripBenchmark.ipc()),
                new NamedBenchmark(
                        "udp",
                        List.of("P2"),
                        "round trip of a write over UDP, closed loop, compared with a ping-pong plus one raw append",
                        RoundTripBenchmark.udp()),
                new NamedBenchmark(
                        "throughput",
                        List.of("P3"),
                        "pipelined writes per second over IPC, compared with appends to a raw queue",
                        new ThroughputBenchmark()),
                new NamedBenchmark(
                        "sessions",
                        List.of("P13"),
                        "round trip of one writer over IPC, with and without 1,000 idle sessions",
                        new SessionsBenchmark()),
                new NamedBenchmark(
                        "disturbed",
                        List.of("P12"),
                        "tail latency at a fixed rate, with and without syncs, audits, replays, checkpoints and segment rolls",
                        new DisturbedBenchmark()),
                new NamedBenchmark(
                        "table",
                        List.of("P4"),
                        "random fence checks at several table sizes, compared with dependent memory reads",
                        new TableBenchmark()),
                new NamedBenchmark(
                        "epsilon",
                        List.of("P6"),
                        "writes accepted by a gateway with a 128 MiB heap and no garbage collection",
                        new EpsilonBenchmark()),
                new NamedBenchmark(
                        "disk",
                        List.of("P7"),
                        "durability=disk: latency compared with append plus fdatasync, and writes per sync",
                        new DiskBenchmark()),
                new NamedBenchmark(
                        "members",
                        List.of("P5"),
                        "allocation per write on the service threads of a replicated gateway",
                        new MemberAllocationBenchmark()));
    }

    private static List<NamedBenchmark> components(final Installation checkout) {
        return List.of(
                new NamedBenchmark(
                        "acquire",
                        List.of("P8"),
                        "lease command latency on 3 nodes, compared with an echo-only cluster",
                        new AcquireBenchmark()),
                new NamedBenchmark(
                        "memory",
                        List.of("P11"),
                        "off-heap and heap memory per resource in a full fence table",
                        new MemoryBenchmark()),
                new NamedBenchmark(
                        "locks",
                        List.of("P11"),
                        "allocation per lock cycle, and heap per held lock, in the thread-safe API",
                        new LockMemoryBenchmark(checkout)),
                new NamedBenchmark(
                        "recovery",
                        List.of("P9"),
                        "records replayed and verified per second, compared with a raw tailer that computes the same CRCs",
                        new RecoveryBenchmark()),
                new NamedBenchmark(
                        "restart",
                        List.of("P10"),
                        "time from gateway start to first response, with short and long journals and with many resources",
                        new RestartBenchmark()),
                new NamedBenchmark(
                        "jmh",
                        "percentiles and allocation of a round trip over IPC and UDP, under JMH",
                        new JmhBenchmark()));
    }

    private static List<NamedBenchmark> servers(final Installation checkout) {
        return List.of(
                new NamedBenchmark(
                        "load",
                        "write latency of a pinned server at rising rates, up to saturation (no baseline)",
                        new OfferedLoadBenchmark(checkout)),
                new NamedBenchmark(
                        "tail",
                        "p99 and p99.9 of a pinned server at fixed rates, against an Aeron echo in its own process",
                        new TailBenchmark(checkout)),
                new NamedBenchmark(
                        "proxy",
                        "redis-benchmark through the proxy against Redis, and the proxy's heap with 5,000 locks",
                        new ProxyBenchmark(checkout)));
    }

    private static List<NamedBenchmark> logs(final int diskSeconds) {
        return List.of(
                new NamedBenchmark(
                        "logs-read",
                        "read of 10 records among 10 million, against an empty journal",
                        new SmallReadBenchmark()),
                new NamedBenchmark(
                        "logs-catchup", "read of a million records, against Redis XRANGE", new CatchUpBenchmark()),
                new NamedBenchmark(
                        "logs-follow",
                        "latency from write to follower, against Redis XREAD BLOCK",
                        new FollowBenchmark()),
                new NamedBenchmark(
                        "logs-writer",
                        "a writer beside 1,000 followers of other resources, against alone",
                        new FollowedWriterBenchmark()),
                new NamedBenchmark(
                        "logs-feed",
                        "a pipelining writer beside a feed of its records, against alone, on one host and on three",
                        new FeedBenchmark()),
                new NamedBenchmark(
                        "logs-standby",
                        "a standby's take-over with 10 million records of history, against 10",
                        new TakeOverBenchmark()),
                new NamedBenchmark(
                        "logs-first",
                        "a new standby's first take-over, against a warm one",
                        new FirstTakeOverBenchmark()),
                new NamedBenchmark(
                        "logs-disk",
                        "disk use under snapshots and trims, against the retention limit plus live data",
                        new DiskUseBenchmark(diskSeconds)));
    }
}
