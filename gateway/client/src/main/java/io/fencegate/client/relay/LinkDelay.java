package io.fencegate.client.relay;

import io.fencegate.client.session.PatientClock;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long the network delays a response: the shortest round trip, plus the time in the queues of a transfer.
 * An {@link RelayProtocol#ECHO} passes the same queues as a request. Its time counts only while bytes arrive, so a silent
 * proxy adds nothing. Only {@link #delayNs()} is thread-safe.
 */
final class LinkDelay {
    /** Covers the longest exchange: a first fetch, which logs in once to find the leader and once to read. */
    static final int EXCHANGE_ROUND_TRIPS = 12;

    /** This many bytes within {@link #TRANSFER_WINDOW_NS} are a transfer. Renewals alone never are. */
    static final int TRANSFER_LENGTH_MIN = 8 * 1024;

    private static final long TRANSFER_WINDOW_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long ECHO_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long QUEUEING_MAX_NS = TimeUnit.SECONDS.toNanos(15);

    private volatile long roundTripNs;
    private volatile long queueingNs;
    private long queueingSeenNs;
    private long transferredLength;
    private long windowStartNs;
    private long echoSentNs;
    private long echoAgeNs;
    private long echoAgedNs;
    private boolean isEchoPending;
    private boolean isEchoInTransfer;

    /** Starts again with the round trip of a new connection's handshake. */
    void onConnected(final long handshakeNs, final long nowNs) {
        roundTripNs = handshakeNs;
        queueingNs = 0;
        transferredLength = 0;
        windowStartNs = nowNs;
        echoSentNs = nowNs - ECHO_INTERVAL_NS;
        isEchoPending = false;
    }

    long delayNs() {
        return roundTripNs + queueingNs;
    }

    void onSent(final int length) {
        transferredLength += length;
    }

    void onReceived(final int length, final long nowNs) {
        transferredLength += length;
        if (!isEchoPending) {
            return;
        }
        // A pause of this process is no delay of the link.
        echoAgeNs += Math.min(nowNs - echoAgedNs, PatientClock.STEP_MAX_NS);
        echoAgedNs = nowNs;
        if ((isEchoInTransfer || isTransferring()) && echoAgeNs >= queueingNs / 2) {
            queueingNs = Math.min(Math.max(queueingNs, echoAgeNs), QUEUEING_MAX_NS);
            queueingSeenNs = nowNs;
        }
    }

    void onEcho(final long nowNs) {
        if (isEchoPending) {
            isEchoPending = false;
            roundTripNs = Math.min(roundTripNs, nowNs - echoSentNs);
        }
    }

    /** Returns whether to send an echo now. Outside a transfer it only accompanies a probe, and so wakes nobody. */
    boolean takeEcho(final long nowNs, final boolean isProbing) {
        if (isEchoPending || nowNs - echoSentNs < ECHO_INTERVAL_NS) {
            return false;
        }
        isEchoInTransfer = isTransferring();
        if (isEchoInTransfer || isProbing) {
            isEchoPending = true;
            echoSentNs = nowNs;
            echoAgedNs = nowNs;
            echoAgeNs = 0;
        }
        if (isEchoPending || nowNs - windowStartNs > TRANSFER_WINDOW_NS) {
            transferredLength = 0;
            windowStartNs = nowNs;
        }
        return isEchoPending;
    }

    /** Halves the time in queues whenever the exchanges that it has delayed must have ended. */
    void decay(final long nowNs) {
        while (queueingNs > 0 && nowNs - queueingSeenNs > EXCHANGE_ROUND_TRIPS * queueingNs) {
            queueingSeenNs += EXCHANGE_ROUND_TRIPS * queueingNs;
            queueingNs /= 2;
        }
    }

    private boolean isTransferring() {
        return transferredLength >= TRANSFER_LENGTH_MIN;
    }
}
