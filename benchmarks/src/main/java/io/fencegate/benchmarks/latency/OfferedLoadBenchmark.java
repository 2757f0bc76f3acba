package io.fencegate.benchmarks.latency;

import io.fencegate.benchmarks.latency.loop.LoopResult;
import io.fencegate.benchmarks.latency.loop.OpenLoop;
import io.fencegate.benchmarks.latency.system.PackagedWriter;
import io.fencegate.benchmarks.local.SystemUnderTest;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.PinnedLayout;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.storage.durability.Durability;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Open-loop latency of {@code up --profile pinned} at rising rates, until a rate cannot be sustained. */
public final class OfferedLoadBenchmark implements Benchmark {
    private static final List<Long> RATES = List.of(
            10_000L, 30_000L, 100_000L, 200_000L, 500_000L, 1_000_000L, 1_500_000L, 2_000_000L, 3_000_000L, 5_000_000L);
    private static final long WARMUP_RATE = 100_000;
    private static final int WARMUP_PERIODS = 8;

    private final Installation installation;

    public OfferedLoadBenchmark(final Installation installation) {
        this.installation = installation;
    }

    @Override
    public List<Measure> run(final Run run) throws IOException {
        final String profile = Runtime.getRuntime().availableProcessors() < 2 ? "laptop" : "pinned";
        final List<Measure> rows = new ArrayList<>();
        for (final Transport transport : Transport.values()) {
            if (run.isStopped()) {
                break;
            }
            try (Testbed testbed = new Testbed(installation, run)) {
                final FencegateServer server = testbed.startServer(profile, false);
                final SystemUnderTest subject = testbed.add(new PackagedWriter(
                        testbed.client(server, transport), transport, RoundTripBenchmark.MESSAGE_LENGTH));
                testbed.add(new PinnedLayout(run)).apply();
                rows.addAll(sweep(
                        run, subject, new Load(transport, RoundTripBenchmark.MESSAGE_LENGTH, 1, Durability.PROCESS)));
            }
        }
        return rows;
    }

    private static List<Measure> sweep(final Run run, final SystemUnderTest subject, final Load load) {
        final long periodNs = TimeUnit.MILLISECONDS.toNanos(run.byEffort(20, 500, 2_000));
        final List<Measure> rows = new ArrayList<>();
        final Map<String, SortedMap<Long, Long>> curves = new LinkedHashMap<>();
        for (int i = 0; i < WARMUP_PERIODS; i++) {
            offer(run, subject, WARMUP_RATE, periodNs);
        }
        for (final long rate : run.effort() == Effort.SMOKE ? RATES.subList(0, 2) : RATES) {
            run.reportProgress(load.what(rate));
            final LoopResult result = offer(run, subject, rate, periodNs);
            final Measure row = LoadRun.evaluate(load, rate, result, run.isStopped());
            for (final String percentile : List.of("50", "99", "99.9")) {
                curves.computeIfAbsent("p" + percentile, name -> new TreeMap<>())
                        .put(rate, result.histogram().getValueAtPercentile(Double.parseDouble(percentile)));
            }
            rows.add(row.outcome() == Outcome.FAILED ? saturated(load, rate, result) : row);
            if (row.outcome() != Outcome.REPORTED) {
                break;
            }
        }
        run.results().curves("load-" + load.transport(), curves);
        return rows;
    }

    /** A missed rate is this benchmark's expected end, not a failure. */
    private static Measure saturated(final Load load, final long rate, final LoopResult result) {
        return Measure.value("", load.what(rate), Goal.reported(), new Figure("achieved", result.rate(), "writes/s"))
                .withNote("saturated");
    }

    private static LoopResult offer(
            final Run run, final SystemUnderTest subject, final long rate, final long durationNs) {
        final OpenLoop loop = new OpenLoop(rate, run.idling().strategy(), run::isStopped);
        loop.run(subject, durationNs);
        return loop.result();
    }
}
