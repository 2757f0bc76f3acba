package io.fencegate.benchmarks;

import io.fencegate.benchmarks.epsilon.EpsilonRig;
import io.fencegate.benchmarks.latency.DisturbedRig;
import io.fencegate.benchmarks.latency.FirstWritesRig;
import io.fencegate.benchmarks.latency.MatrixRig;
import io.fencegate.benchmarks.latency.MemberAllocationRig;
import io.fencegate.benchmarks.latency.OfferedLoadRig;
import io.fencegate.benchmarks.latency.RoundTripRig;
import io.fencegate.benchmarks.latency.SessionsRig;
import io.fencegate.benchmarks.latency.TailRig;
import io.fencegate.benchmarks.logs.LogRig;
import io.fencegate.benchmarks.peers.PeersRig;
import io.fencegate.benchmarks.proxy.ProxyRig;
import io.fencegate.benchmarks.recovery.RecoveryRig;
import io.fencegate.benchmarks.recovery.RestartRig;
import io.fencegate.benchmarks.rig.Rig;
import io.fencegate.benchmarks.sequencer.AcquireRig;
import io.fencegate.benchmarks.steps.LockMemoryRig;
import io.fencegate.benchmarks.steps.MemoryRig;
import io.fencegate.benchmarks.steps.TableRig;
import io.fencegate.benchmarks.steps.write.StepsRig;
import io.fencegate.benchmarks.throughput.DiskRig;
import io.fencegate.benchmarks.throughput.ThroughputRig;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Every instrument, in the order of the table. */
final class Rigs {
    private static final Path HOME = Path.of(System.getProperty("fencegate.home", "."));
    private static final List<Rig> GENERAL = List.of(
            RoundTripRig.ipc(),
            RoundTripRig.udp(),
            new ThroughputRig(),
            new SessionsRig(),
            new DisturbedRig(),
            new TableRig(),
            new EpsilonRig(),
            new DiskRig(),
            new MemberAllocationRig(),
            new AcquireRig(),
            new MemoryRig(),
            new LockMemoryRig(HOME),
            new RecoveryRig(),
            new RestartRig(),
            new FirstWritesRig(),
            new StepsRig(),
            new MatrixRig(),
            new OfferedLoadRig(HOME),
            new TailRig(HOME),
            new ProxyRig(HOME),
            PeersRig.of(HOME));

    private Rigs() {}

    static List<Rig> all() {
        return Stream.concat(GENERAL.stream(), LogRig.all(HOME).stream()).toList();
    }
}
