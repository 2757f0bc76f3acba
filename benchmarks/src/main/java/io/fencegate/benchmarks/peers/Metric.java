package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.driver.Block;
import java.util.Locale;

/** The figure of a block that a comparison with a peer reports. */
public enum Metric {
    P50,
    P99,
    RATE;

    public double of(final Block block) {
        return switch (this) {
            case P50 -> block.p50Us();
            case P99 -> block.p99Us();
            case RATE -> block.rate();
        };
    }

    public String title() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String unit() {
        return this == RATE ? "/s" : "us";
    }
}
