package io.fencegate.verification.floods;

import io.fencegate.app.output.Json;
import io.fencegate.core.grant.Verdict;
import io.fencegate.harness.Paired;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a flood did to its neighbour and to the gateway. Immutable.
 *
 * @param flood that was poured
 * @param roundTrips of the neighbour, in turns beside the flood and without it
 * @param sent requests of the flood
 * @param journaled records that the flood left in the journal
 * @param memoryBytes that the gateway holds more than before
 * @param refused answers by verdict
 */
record FloodRow(
        Flood flood,
        Paired<Histogram> roundTrips,
        long sent,
        long journaled,
        long memoryBytes,
        Map<Verdict, Long> refused) {
    /** How much longer the neighbour's p99 may be. */
    static final double GOAL = 2;

    private static final double NANOS_PER_MICRO = 1e3;

    static List<String> head() {
        return List.of(
                "| flood | requests | neighbour p50 / p99 without it | beside it | ratio of p99, least to greatest"
                        + " | journal | memory | refused |",
                "|---|---|---|---|---|---|---|---|");
    }

    private double medianNs(final boolean isBeside, final double percentile) {
        return (isBeside
                                ? roundTrips.subject(block -> block.getValueAtPercentile(percentile))
                                : roundTrips.baseline(block -> block.getValueAtPercentile(percentile)))
                        .median()
                / NANOS_PER_MICRO;
    }

    boolean isUnharmed() {
        return roundTrips.ratio(block -> block.getValueAtPercentile(99)).median() <= GOAL;
    }

    String line() {
        final var ratio = roundTrips.ratio(block -> block.getValueAtPercentile(99));
        return String.format(
                Locale.ROOT,
                "| %s: %s | %,d | %.0f / %.0f us | %.0f / %.0f us | %s%.2f%s (%.2f to %.2f) | +%,d records | %+d MB | %s |",
                flood.toString(),
                flood.description(),
                sent,
                medianNs(false, 50),
                medianNs(false, 99),
                medianNs(true, 50),
                medianNs(true, 99),
                isUnharmed() ? "" : "**",
                ratio.median(),
                isUnharmed() ? "" : "**",
                ratio.min(),
                ratio.max(),
                journaled,
                memoryBytes >> 20,
                refused.isEmpty()
                        ? "nothing"
                        : refused.entrySet().stream()
                                .map(entry -> String.format(Locale.ROOT, "%s %,d", entry.getKey(), entry.getValue()))
                                .collect(Collectors.joining(", ")));
    }

    ObjectNode json() {
        final ObjectNode refusals = Json.object();
        refused.forEach((verdict, count) -> refusals.put(verdict.name(), count));
        return Json.object()
                .put("flood", flood.toString())
                .put("sent", sent)
                .put("p50AloneNs", Math.round(medianNs(false, 50) * NANOS_PER_MICRO))
                .put("p99AloneNs", Math.round(medianNs(false, 99) * NANOS_PER_MICRO))
                .put("p50BesideNs", Math.round(medianNs(true, 50) * NANOS_PER_MICRO))
                .put("p99BesideNs", Math.round(medianNs(true, 99) * NANOS_PER_MICRO))
                .put("unharmed", isUnharmed())
                .put("journaled", journaled)
                .put("memoryBytes", memoryBytes)
                .set("refused", refusals);
    }
}
