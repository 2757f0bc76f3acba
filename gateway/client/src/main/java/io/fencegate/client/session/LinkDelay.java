package io.fencegate.client.session;

import java.util.concurrent.TimeUnit;

/**
 * Measures how long the network delays a response: the shortest round trip, plus the time in the queues of a transfer.
 * A proxy's echo passes the same queues as a request. Its time counts only while bytes arrive, so a silent proxy adds
 * nothing. A direct client measures only round trips. Only the two methods that return a delay are thread-safe.
 */
public final class LinkDelay {
    /** Covers the longest exchange: a first fetch, which logs in once to find the leader and once to read. */
    static final int EXCHANGE_ROUND_TRIPS = 12;

    /** This many bytes within {@link #TRANSFER_WINDOW_NS} are a transfer. Renewals alone never are. */
    public static final int TRANSFER_LENGTH_MIN = 8 * 1024;

    private static final long TRANSFER_WINDOW_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long ECHO_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long QUEUEING_MAX_NS = TimeUnit.SECONDS.toNanos(15);

    private volatile long roundTripNs;
    private volatile long queueingNs;

    /** The part of {@link #queueingNs} without an echo's longest silence, which may have been a single pause. */
    private volatile long sustainedNs;

    private long queueingSeenNs;
    private long transferredLength;
    private long windowStartNs;
    private long echoSentNs;
    private long echoAgeNs;
    private long echoAgedNs;
    private long echoSilenceNs;
    private boolean isEchoPending;
    private boolean isEchoInTransfer;

    /** Starts again with the round trip of a new connection's handshake. */
    public void onConnected(final long handshakeNs, final long nowNs) {
        roundTripNs = handshakeNs;
        queueingNs = 0;
        sustainedNs = 0;
        transferredLength = 0;
        windowStartNs = nowNs;
        echoSentNs = nowNs - ECHO_INTERVAL_NS;
        isEchoPending = false;
    }

    /** Takes the time of an exchange that has needed at least one round trip. The shortest counts, up to a second. */
    public void onRoundTrip(final long durationNs) {
        if (roundTripNs == 0 || durationNs < roundTripNs) {
            roundTripNs = Math.max(1, Math.min(durationNs, PatientClock.STEP_MAX_NS));
        }
    }

    /** Returns how long the network may delay a whole call. A pause does not recur in each of its round trips. */
    public long exchangeDelayNs() {
        return delayNs() + (EXCHANGE_ROUND_TRIPS - 1) * (roundTripNs + sustainedNs);
    }

    public long delayNs() {
        return roundTripNs + queueingNs;
    }

    public void onSent(final int length) {
        transferredLength += length;
    }

    public void onReceived(final int length, final long nowNs) {
        transferredLength += length;
        if (!isEchoPending) {
            return;
        }
        // A pause of this process is no delay of the link.
        final long silenceNs = Math.min(nowNs - echoAgedNs, PatientClock.STEP_MAX_NS);
        echoAgeNs += silenceNs;
        echoAgedNs = nowNs;
        echoSilenceNs = Math.max(echoSilenceNs, silenceNs);
        if (isEchoInTransfer || isTransferring()) {
            updateQueueing(nowNs);
        }
    }

    private void updateQueueing(final long nowNs) {
        sustainedNs = Math.min(Math.max(sustainedNs, echoAgeNs - echoSilenceNs), QUEUEING_MAX_NS);
        if (echoAgeNs >= queueingNs / 2) {
            queueingNs = Math.min(Math.max(queueingNs, echoAgeNs), QUEUEING_MAX_NS);
            queueingSeenNs = nowNs;
        }
    }

    public void onEcho(final long nowNs) {
        if (isEchoPending) {
            isEchoPending = false;
            roundTripNs = Math.min(roundTripNs, nowNs - echoSentNs);
        }
    }

    /** Returns whether to send an echo now. Outside a transfer it only accompanies a probe, and so wakes nobody. */
    public boolean takeEcho(final long nowNs, final boolean isProbing) {
        if (isEchoPending || nowNs - echoSentNs < ECHO_INTERVAL_NS) {
            return false;
        }
        isEchoInTransfer = isTransferring();
        if (isEchoInTransfer || isProbing) {
            isEchoPending = true;
            echoSentNs = nowNs;
            echoAgedNs = nowNs;
            echoAgeNs = 0;
            echoSilenceNs = 0;
        }
        if (isEchoPending || nowNs - windowStartNs > TRANSFER_WINDOW_NS) {
            transferredLength = 0;
            windowStartNs = nowNs;
        }
        return isEchoPending;
    }

    /** Halves the time in queues whenever the exchanges that it has delayed must have ended. */
    public void decay(final long nowNs) {
        while (queueingNs > 0 && nowNs - queueingSeenNs > EXCHANGE_ROUND_TRIPS * queueingNs) {
            queueingSeenNs += EXCHANGE_ROUND_TRIPS * queueingNs;
            queueingNs /= 2;
            sustainedNs /= 2;
        }
    }

    private boolean isTransferring() {
        return transferredLength >= TRANSFER_LENGTH_MIN;
    }
}
