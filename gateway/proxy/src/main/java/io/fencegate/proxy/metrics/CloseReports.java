package io.fencegate.proxy.metrics;

import io.netty.handler.codec.DecoderException;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and logs why connections are closed. Only the event loop uses it. */
public final class CloseReports {
    private static final Logger LOG = LoggerFactory.getLogger(CloseReports.class);
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final Map<ProxyCounter, Long> loggedNs = new EnumMap<>(ProxyCounter.class);
    private final ProxyCounters counters;
    private final NanoClock clock;
    private Error fatal;

    public CloseReports(final ProxyCounters counters, final NanoClock clock) {
        this.counters = counters;
        this.clock = clock;
    }

    /** Counts an event, and logs it unless the same kind of event was logged recently. */
    public void report(final ProxyCounter event, final SocketAddress peer, final String reason) {
        counters.increment(event);
        final long nowNs = clock.nanoTime();
        final Long lastNs = loggedNs.get(event);
        if (lastNs == null || nowNs - lastNs >= LOG_INTERVAL_NS) {
            loggedNs.put(event, nowNs);
            // Not a warning, because those are written synchronously.
            LOG.info(
                    "closing a connection: {}: peer={} counter={} count={}",
                    reason,
                    peer,
                    event.metricName(),
                    counters.get(event));
        }
    }

    /** Reports an unexpected exception, and keeps an {@link Error} for {@link #throwIfFatal()}. */
    public void onException(final SocketAddress peer, final Throwable failure) {
        final Throwable cause =
                failure instanceof DecoderException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof Error error) {
            fatal = error;
        } else if (!(cause instanceof IOException)) {
            // The message is left out, because it may quote a request.
            final StackTraceElement[] stack = cause.getStackTrace();
            final String place = stack.length == 0 ? "" : " at " + stack[0];
            report(ProxyCounter.CONNECTIONS_FAILED, peer, cause.getClass().getName() + place);
        }
    }

    /** Stops the proxy if a connection has had an {@link Error}, which Netty only passes to its handlers. */
    public void throwIfFatal() {
        if (fatal != null) {
            throw fatal;
        }
    }
}
