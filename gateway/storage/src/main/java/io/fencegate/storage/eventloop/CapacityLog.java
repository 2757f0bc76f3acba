package io.fencegate.storage.eventloop;

import io.fencegate.core.grant.Verdict;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs which limit of the fence table is nearly reached, once an hour, or has refused names, once a minute. It reads
 * only counters, and allocates only when it logs. Any thread but the event loop's.
 */
final class CapacityLog {
    private static final Logger LOGGER = LoggerFactory.getLogger(CapacityLog.class);
    private static final double NEARLY_FULL = 0.8;

    private final GatewayCounters counters;
    private long refusalsLogged;
    private long nextRefusalNs = System.nanoTime();
    private long nextWarningNs = nextRefusalNs;

    CapacityLog(final GatewayCounters counters) {
        this.counters = counters;
    }

    synchronized void poll() {
        final long nowNs = System.nanoTime();
        final long refusals = counters.responses(Verdict.TABLE_FULL);
        if (refusals > refusalsLogged && nowNs - nextRefusalNs >= 0) {
            nextRefusalNs = nowNs + TimeUnit.MINUTES.toNanos(1);
            log("the fence table is full, and has refused " + (refusals - refusalsLogged) + " new names");
            refusalsLogged = refusals;
        } else if (Math.max(resourcesShare(), namesShare()) >= NEARLY_FULL && nowNs - nextWarningNs >= 0) {
            nextWarningNs = nowNs + TimeUnit.HOURS.toNanos(1);
            log("the fence table is nearly full");
        }
    }

    private void log(final String event) {
        LOGGER.warn(
                "{}: limit={} fences={} fencesMax={} nameBytes={} nameBytesMax={}; delete resources, or raise that"
                        + " setting, for a replicated gateway on every member",
                event,
                namesShare() > resourcesShare() ? "fences.names.length" : "fences.capacity",
                counters.get(GatewayCounter.FENCES),
                counters.get(GatewayCounter.FENCES_MAX),
                counters.get(GatewayCounter.NAME_BYTES),
                counters.get(GatewayCounter.NAME_BYTES_MAX));
    }

    private double resourcesShare() {
        return share(GatewayCounter.FENCES, GatewayCounter.FENCES_MAX);
    }

    private double namesShare() {
        return share(GatewayCounter.NAME_BYTES, GatewayCounter.NAME_BYTES_MAX);
    }

    /** The limit is 0 until the journal is recovered. */
    private double share(final GatewayCounter used, final GatewayCounter limit) {
        final long max = counters.get(limit);
        return max == 0 ? 0 : (double) counters.get(used) / max;
    }
}
