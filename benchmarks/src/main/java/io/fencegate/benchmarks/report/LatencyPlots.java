package io.fencegate.benchmarks.report;

import java.awt.Color;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import javax.imageio.ImageIO;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import org.knowm.xchart.BitmapEncoder;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.style.Styler.LegendPosition;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** Draws latencies as PNG files, with two logarithmic axes. */
final class LatencyPlots {
    private static final int WIDTH = 1_000;
    private static final int HEIGHT = 600;
    private static final int TICKS_PER_HALF = 5;
    private static final double NANOS_PER_MICRO = 1_000.0;

    private LatencyPlots() {}

    /** Draws named distributions of nanoseconds, and replaces the file if it exists. */
    static void drawPercentiles(final Path file, final String title, final Map<String, Histogram> lines) {
        final XYChart chart = chart(title, "one message in so many took at least this long");
        lines.forEach((name, histogram) -> {
            final List<Double> oneIn = new ArrayList<>();
            final List<Double> micros = new ArrayList<>();
            for (final HistogramIterationValue value : histogram.percentiles(TICKS_PER_HALF)) {
                // The last step is "all of them", which is nowhere on a logarithmic axis; the one before is the
                // greatest.
                if (value.getPercentileLevelIteratedTo() < 100 && value.getValueIteratedTo() > 0) {
                    oneIn.add(100 / (100 - value.getPercentileLevelIteratedTo()));
                    micros.add(value.getValueIteratedTo() / NANOS_PER_MICRO);
                }
            }
            if (!oneIn.isEmpty()) {
                chart.addSeries(name, oneIn, micros).setMarker(SeriesMarkers.NONE);
            }
        });
        save(chart, file);
    }

    /** Draws latency against load; each curve maps writes per second to nanoseconds. */
    static void drawCurves(final Path file, final String title, final Map<String, SortedMap<Long, Long>> curves) {
        final XYChart chart = chart(title, "offered writes per second");
        curves.forEach((name, curve) -> chart.addSeries(
                name,
                List.copyOf(curve.keySet()),
                curve.values().stream().map(nanos -> nanos / NANOS_PER_MICRO).toList()));
        save(chart, file);
    }

    private static XYChart chart(final String title, final String xTitle) {
        System.setProperty("java.awt.headless", "true");
        final XYChart chart = new XYChartBuilder()
                .width(WIDTH)
                .height(HEIGHT)
                .title(title)
                .xAxisTitle(xTitle)
                .yAxisTitle("microseconds")
                .build();
        chart.getStyler().setXAxisLogarithmic(true);
        chart.getStyler().setYAxisLogarithmic(true);
        chart.getStyler().setXAxisDecimalPattern("#,###");
        chart.getStyler().setChartBackgroundColor(Color.WHITE);
        chart.getStyler().setLegendPosition(LegendPosition.OutsideE);
        return chart;
    }

    private static void save(final XYChart chart, final Path file) {
        if (chart.getSeriesCollection().isEmpty()) {
            return;
        }
        try {
            ImageIO.write(BitmapEncoder.getBufferedImage(chart), "png", file.toFile());
        } catch (final IOException e) {
            throw new UncheckedIOException("the plot cannot be written: file=" + file, e);
        }
    }
}
