package io.fencegate.benchmarks.latency;

import io.fencegate.benchmarks.latency.loop.ClosedLoop;
import io.fencegate.benchmarks.latency.loop.LoopResult;
import io.fencegate.benchmarks.latency.loop.OpenLoop;
import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.benchmarks.local.SystemConfig;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/**
 * Measures the latencies of one gateway under one load, without a baseline. Each rate has a warm-up, whose responses
 * are checked but not counted.
 *
 * <p>Each writer is a client with its own session and resource. The calling thread drives them all, so its work for one
 * delays the others, and that is part of the figures. A rate is the total of all writers.
 */
public final class LoadRun {
    /** More writers than these have term buffers that take memory only as they are written to. */
    private static final int WRITERS_TOUCHED_MAX = 64;

    private final Run run;
    private final long warmupNs;
    private final long durationNs;

    /** Creates one that warms up, and then measures, for these times at each rate. */
    public LoadRun(final Run run, final long warmupNs, final long durationNs) {
        this.run = run;
        this.warmupNs = warmupNs;
        this.durationNs = durationNs;
    }

    /** Returns a row for each rate, which may be {@link Load#CLOSED}. A failure gives failed rows. */
    public List<Measure> measure(final Load load, final List<Long> rates) {
        final List<Measure> rows = new ArrayList<>();
        try (Scratch scratch = run.scratch();
                InProcessDriver driver = load.writers() > WRITERS_TOUCHED_MAX
                        ? InProcessDriver.sparse(load.transport())
                        : InProcessDriver.launch(load.transport())) {
            final SystemConfig config = SystemConfig.of(driver, scratch.directory(), load.messageLength(), run.idling())
                    .withWriters(load.writers(), load.durability());
            try (InProcessGateway gateway = InProcessGateway.withOwnSessions(config)) {
                driver.take();
                gateway.resume();
                for (final long rate : rates) {
                    run.reportProgress(load.what(rate));
                    rows.add(row(load, rate, measure(gateway, rate)));
                }
            }
        } catch (final Exception failure) {
            for (int i = rows.size(); i < rates.size(); i++) {
                rows.add(Measure.failed("", load.what(rates.get(i)), Goal.reported(), Run.reasonOf(failure)));
            }
        }
        return rows;
    }

    private LoopResult measure(final InProcessGateway gateway, final long rate) {
        if (rate == Load.CLOSED) {
            final ClosedLoop loop = new ClosedLoop(run.idling().strategy(), run::isStopped);
            loop.run(gateway, Long.MAX_VALUE, warmupNs);
            loop.run(gateway, Long.MAX_VALUE, run.isStopped() ? 0 : durationNs);
            return loop.result();
        }
        final OpenLoop loop = new OpenLoop(rate, run.idling().strategy(), run::isStopped);
        loop.run(gateway, warmupNs);
        loop.run(gateway, run.isStopped() ? 0 : durationNs);
        return loop.result();
    }

    private Measure row(final Load load, final long rate, final LoopResult result) {
        final Measure row = evaluate(load, rate, result, run.isStopped());
        if (result.sent() > 0) {
            final String failed = row.outcome() == Outcome.FAILED ? "-failed" : "";
            run.results().histogram(load.chart(), load.line(rate) + failed, result.histogram());
        }
        return row.withNote("idle=" + run.idling() + ", one thread is the client of all writers");
    }

    /** Returns the row of a result. If the stated rate was missed, its figures appear only in a note. */
    static Measure evaluate(final Load load, final long rate, final LoopResult result, final boolean isStopped) {
        final List<Figure> figures = figures(result);
        final String what = load.what(rate);
        if (isStopped || !result.isComplete()) {
            return new Measure("", what, Goal.reported(), Outcome.PARTIAL, figures, List.of())
                    .withNote("stopped after messages=" + result.sent());
        }
        final String missed = rate == Load.CLOSED ? "" : result.missed(rate);
        if (!missed.isEmpty()) {
            return Measure.failed("", what, Goal.reported(), missed)
                    .withNote("seen all the same: "
                            + figures.stream().map(LoadRun::text).collect(Collectors.joining(" ")));
        }
        return Measure.value("", what, Goal.reported(), figures.toArray(Figure[]::new));
    }

    private static String text(final Figure figure) {
        return String.format(
                Locale.ROOT, "%s=%.0f%s", figure.name(), figure.spread().median(), figure.unit());
    }

    private static List<Figure> figures(final LoopResult result) {
        final Histogram histogram = result.histogram();
        final List<Figure> figures = new ArrayList<>();
        figures.add(new Figure("p50", histogram.getValueAtPercentile(50), "ns"));
        figures.add(new Figure("p90", histogram.getValueAtPercentile(90), "ns"));
        figures.add(new Figure("p99", histogram.getValueAtPercentile(99), "ns"));
        figures.add(new Figure("p99.9", histogram.getValueAtPercentile(99.9), "ns"));
        figures.add(new Figure("p99.99", histogram.getValueAtPercentile(99.99), "ns"));
        figures.add(new Figure("max", histogram.getMaxValue(), "ns"));
        figures.add(new Figure("achieved", result.rate(), "writes/s"));
        return figures;
    }
}
