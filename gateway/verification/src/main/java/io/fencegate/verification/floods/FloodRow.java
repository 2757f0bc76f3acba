package io.fencegate.verification.floods;

import io.fencegate.core.grant.Verdict;
import io.fencegate.harness.Paired;
import io.fencegate.verification.harness.ResultLine;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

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
    /** Returns the medians over the blocks, and the range of the ratio between a flooded block and the quiet one before it. */
    ResultLine line() {
        final ResultLine line = new ResultLine().with("flood", flood.toString()).with("sent", sent);
        for (final int percentile : List.of(50, 99)) {
            line.with(
                            "p" + percentile + "AloneNs",
                            Math.round(roundTrips
                                    .baseline(block -> block.getValueAtPercentile(percentile))
                                    .median()))
                    .with(
                            "p" + percentile + "BesideNs",
                            Math.round(roundTrips
                                    .subject(block -> block.getValueAtPercentile(percentile))
                                    .median()));
        }
        final var ratio = roundTrips.ratio(block -> block.getValueAtPercentile(99));
        line.with("p99RatioPercent", Math.round(100 * ratio.median()))
                .with("p99RatioMinPercent", Math.round(100 * ratio.min()))
                .with("p99RatioMaxPercent", Math.round(100 * ratio.max()))
                .with("journaled", journaled)
                .with("memoryBytes", memoryBytes);
        refused.forEach((verdict, count) -> line.with(verdict.name(), count));
        return line;
    }
}
