package io.fencegate.benchmarks.latency;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.driver.Pace;
import io.fencegate.benchmarks.driver.SystemUnderTest;
import io.fencegate.benchmarks.local.WriteStream;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Effort;
import io.fencegate.benchmarks.run.PinnedLayout;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    public List<Measure> run(final Run run) throws Exception {
        final String profile = Runtime.getRuntime().availableProcessors() < 2 ? "laptop" : "pinned";
        final List<Measure> rows = new ArrayList<>();
        for (final Transport transport : Transport.values()) {
            if (run.isStopped()) {
                break;
            }
            try (Testbed testbed = new Testbed(installation, run)) {
                final FencegateServer server = testbed.startServer(profile, false);
                final SystemUnderTest subject = testbed.add(WriteStream.leased(
                        testbed.client(server, transport), "benchmarks/load", RoundTripBenchmark.MESSAGE_LENGTH));
                testbed.add(new PinnedLayout(run)).apply();
                rows.addAll(sweep(run, subject, transport));
            }
        }
        return rows;
    }

    private static List<Measure> sweep(final Run run, final SystemUnderTest subject, final Transport transport)
            throws Exception {
        final List<Measure> rows = new ArrayList<>();
        final Map<String, SortedMap<Long, Long>> curves = new LinkedHashMap<>();
        for (int i = 0; i < WARMUP_PERIODS; i++) {
            offer(run, subject, WARMUP_RATE);
        }
        for (final long rate : run.effort() == Effort.SMOKE ? RATES.subList(0, 2) : RATES) {
            final String what = "write round trip, " + transport.name() + ", 64 B, open loop at " + rate + "/s";
            run.reportProgress(what);
            final Block block = offer(run, subject, rate);
            for (final String percentile : List.of("50", "99", "99.9")) {
                curves.computeIfAbsent("p" + percentile, name -> new TreeMap<>())
                        .put(rate, (long) block.nanosAt(Double.parseDouble(percentile)));
            }
            rows.add(row(what, rate, block, run.isStopped()));
            if (run.isStopped() || block.missed(rate).isPresent()) {
                break;
            }
        }
        run.results().curves("load-" + transport, curves);
        return rows;
    }

    private static Block offer(final Run run, final SystemUnderTest subject, final long rate) throws Exception {
        final LoadDriver driver = run.idling().driver(subject, new Pace.Open(rate), run.stopped());
        driver.run(Long.MAX_VALUE, TimeUnit.MILLISECONDS.toNanos(run.byEffort(20, 500, 2_000)));
        return driver.result();
    }

    /** A missed rate is this benchmark's expected end. Its row has no latencies, because they depend on the duration. */
    static Measure row(final String what, final long rate, final Block block, final boolean isStopped) {
        final List<Figure> figures = new ArrayList<>();
        final Optional<String> missed = block.missed(rate);
        if (missed.isEmpty()) {
            figures.addAll(Figure.percentiles(block::nanosAt));
        }
        figures.add(new Figure("achieved", block.rate(), "writes/s"));
        final Measure row = Measure.value("", what, Goal.reported(), figures.toArray(Figure[]::new));
        if (isStopped) {
            return row.partial("stopped after messages=" + block.exchanges());
        }
        return missed.map(reason -> row.withNote("saturated; " + reason)).orElse(row);
    }
}
