package io.fencegate.proxy.metrics;

import java.util.concurrent.atomic.AtomicLongArray;

/** The values of a proxy's counters. Each has one writing thread, and any thread may read them. */
public final class ProxyCounters {
    private final AtomicLongArray values = new AtomicLongArray(ProxyCounter.values().length);

    public long get(final ProxyCounter counter) {
        return values.get(counter.ordinal());
    }

    public void set(final ProxyCounter counter, final long value) {
        values.setRelease(counter.ordinal(), value);
    }

    public void increment(final ProxyCounter counter) {
        set(counter, get(counter) + 1);
    }
}
