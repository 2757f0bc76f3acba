package io.fencegate.verification.pods;

import io.fencegate.verification.harness.server.Role;
import io.fencegate.verification.harness.workload.ClusterRun;
import io.fencegate.verification.harness.workload.LeaseFlood;
import io.fencegate.verification.pods.kubernetes.Workload;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.MutableLong;

/** The faults of pods and their volumes. Each returns once all pods are available again. Not thread-safe. */
final class PodFaults {
    private static final int BUDGETS = 10;
    private static final long BURST_MS = 20_000;
    private static final long SAMPLE_INTERVAL_MS = 250;
    private static final long LIMIT_NS = TimeUnit.MINUTES.toNanos(5);
    /** Nodes keep the log since their second-newest snapshot, and take snapshots and purge once a second. */
    private static final long PURGE_DELAY_MS = 3000;

    private final Pods pods;
    private final ClusterRun run;

    PodFaults(final Pods pods, final ClusterRun run) {
        this.pods = pods;
        this.run = run;
    }

    void inject(final Step step) {
        switch (step) {
            case LOSE_MEMBER -> {
                run.replicas().beforeDestroying("member0", pods.journal(0));
                loseWithVolume(pods.of(Role.GATEWAY), 0);
            }
            case LOSE_NODE -> loseWithVolume(pods.of(Role.SEQUENCER), run.leaderOf(Role.SEQUENCER));
            case NODE_DOWN -> {
                keepFollowerDown(LeaseFlood.Pace.STEADY);
                pods.awaitHealthy();
                keepFollowerDown(LeaseFlood.Pace.UNLIMITED);
            }
            case KILL_ALL -> pods.killPods();
            default -> throw new IllegalArgumentException("not a fault: step=" + step);
        }
        pods.awaitHealthy();
    }

    /** The others must serve without it. */
    private void loseWithVolume(final Workload workload, final int ordinal) {
        workload.schedule(ordinal, false);
        workload.pod(ordinal).kill();
        workload.deleteClaims(ordinal);
        run.workload().awaitProgress();
        workload.schedule(ordinal, true);
    }

    private void keepFollowerDown(final LeaseFlood.Pace pace) {
        final Workload sequencer = pods.of(Role.SEQUENCER);
        final int ordinal = (run.leaderOf(Role.SEQUENCER) + 1) % sequencer.size();
        sequencer.schedule(ordinal, false);
        sequencer.pod(ordinal).kill();
        final long from = run.committed(Role.SEQUENCER);
        run.workload().leases().renewAt(pace);
        measureGrowth(from, pace == LeaseFlood.Pace.UNLIMITED);
        run.workload().leases().renewAt(LeaseFlood.Pace.IDLE);
        run.awaitPurged(Role.SEQUENCER, from);
        run.workload().awaitProgress();
        sequencer.schedule(ordinal, true);
    }

    /** In a burst, the log that waits for its purge can exceed the budget, so the limit follows from the highest rate. */
    private void measureGrowth(final long from, final boolean isBurst) {
        final VolumeGrowth growth = new VolumeGrowth(pods.volumes(Role.SEQUENCER));
        final long startNs = System.nanoTime();
        final NavigableMap<Long, Long> committedAtMs = new TreeMap<>(Map.of(Long.MIN_VALUE, from));
        final MutableLong unpurgedMax = new MutableLong();
        run.supervisor().await("ten budgets of log", LIMIT_NS, () -> {
            run.supervisor().sleep(SAMPLE_INTERVAL_MS);
            growth.sample();
            final long committed = Math.max(committedAtMs.lastEntry().getValue(), run.committed(Role.SEQUENCER));
            final long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
            committedAtMs.put(nowMs, committed);
            unpurgedMax.set(Math.max(
                    unpurgedMax.get(),
                    committed - committedAtMs.floorEntry(nowMs - PURGE_DELAY_MS).getValue()));
            return (!isBurst || nowMs >= BURST_MS) && committed >= from + BUDGETS * Chart.LOG_BUDGET;
        });
        run.summary()
                .with(
                        isBurst ? "burstLogMissed" : "logMissed",
                        committedAtMs.lastEntry().getValue() - from)
                .with(isBurst ? "burstDiskGrowthMax" : "diskGrowthMax", growth.highest());
        growth.requireAtMost(VolumeGrowth.LIMIT + (isBurst ? unpurgedMax.get() : 0));
    }
}
