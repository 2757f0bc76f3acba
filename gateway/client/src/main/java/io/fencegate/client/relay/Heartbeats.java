package io.fencegate.client.relay;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a client probes its proxy, and when the proxy counts as dead. A probe is due when a request has got no
 * response, or when nothing else was sent for long. Not thread-safe.
 */
final class Heartbeats {
    /** The time for a response, before a probe asks whether the proxy is there. */
    static final long RESPONSE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    static final long PROBE_TIMEOUT_NS = 3 * RelayProtocol.HEARTBEAT_INTERVAL_NS;
    static final long WAITING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /** The renewals of a lock with the default TTL come more often, so its holder sends no probes. */
    static final long IDLE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(12);

    private long announcedDelayNs;
    private long delayMaxNs = Long.MAX_VALUE;
    private boolean isWaiting = true;

    /** What the connection's last probe has asked for, or 0 before the first. */
    private int silenceMs;

    private boolean areProbesSupported;
    private boolean isRequestUnanswered;
    private boolean isProbeUnanswered;
    private long sentNs;
    private long requestNs;
    private long probeNs;

    /** Keeps the last proxy's delay, because its other clients are moving too. */
    void onConnected() {
        silenceMs = 0;
        areProbesSupported = false;
        onReceived();
    }

    /** Sets whether the client waits for a grant, an event or a record, so that each side must soon miss the other. */
    void setWaiting(final boolean value) {
        isWaiting = value;
    }

    boolean areProbesSupported() {
        return areProbesSupported;
    }

    void limitLoadDelay(final long maxNs) {
        delayMaxNs = maxNs;
    }

    long announcedDelayNs() {
        return announcedDelayNs;
    }

    long loadDelayNs() {
        return Math.min(announcedDelayNs, delayMaxNs);
    }

    void onRequest(final long nowNs) {
        sentNs = nowNs;
        if (!isRequestUnanswered) {
            isRequestUnanswered = true;
            requestNs = nowNs;
        }
    }

    void onReceived() {
        isRequestUnanswered = false;
        isProbeUnanswered = false;
    }

    void onLoadDelay(final int delayMs) {
        areProbesSupported = true;
        announcedDelayNs =
                TimeUnit.MILLISECONDS.toNanos(Math.max(0, Math.min(delayMs, RelayProtocol.LOAD_DELAY_MAX_MS)));
    }

    /** Adds a probe to the output if one is due. Returns false if the last one has timed out. */
    boolean check(final long nowNs, final FrameQueue output) {
        if (quietNs(nowNs) > 0) {
            return true;
        }
        if (isProbeUnanswered) {
            return false;
        }
        silenceMs = isWaiting ? RelayProtocol.SILENCE_MIN_MS : RelayProtocol.SILENCE_MAX_MS;
        output.addInt(RelayProtocol.HEARTBEAT, 0, silenceMs);
        isProbeUnanswered = true;
        probeNs = nowNs;
        sentNs = nowNs;
        return true;
    }

    /** Returns the time until {@link #check} has something to do. */
    long quietNs(final long nowNs) {
        if (isProbeUnanswered) {
            return probeNs + PROBE_TIMEOUT_NS + loadDelayNs() - nowNs;
        }
        final boolean isIdle = silenceMs == RelayProtocol.SILENCE_MAX_MS;
        if (silenceMs == 0 || isIdle && isWaiting) {
            return 0;
        }
        if (isRequestUnanswered) {
            return requestNs + RESPONSE_NS + loadDelayNs() / 2 - nowNs;
        }
        return sentNs + (isIdle && areProbesSupported ? IDLE_INTERVAL_NS : WAITING_INTERVAL_NS + loadDelayNs()) - nowNs;
    }
}
