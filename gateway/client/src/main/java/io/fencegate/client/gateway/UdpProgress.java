package io.fencegate.client.gateway;

import io.aeron.AeronCounters;
import io.fencegate.client.session.LinkDelay;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.status.CountersReader;

/**
 * Observes the round trips and the transfers of a direct session. Aeron's sender limit advances as the gateway reads the
 * requests, as a proxy's credit does. Used on the client's thread; reads no clock and does not allocate.
 */
final class UdpProgress {
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final LinkDelay delay;
    private final CountersReader counters;
    private final int senderLimitId;
    private long senderLimitSeen;
    private long fragmentsSeen;
    private long responsesSeen;
    private long idleNs;
    private long checkedNs;
    private long progressNs;

    UdpProgress(final LinkDelay delay, final CountersReader counters, final long publicationId, final long nowNs) {
        this.delay = delay;
        this.counters = counters;
        senderLimitId =
                counters.findByTypeIdAndRegistrationId(AeronCounters.DRIVER_SENDER_LIMIT_TYPE_ID, publicationId);
        idleNs = nowNs;
        checkedNs = nowNs;
        progressNs = nowNs;
    }

    /** A response belongs to a request that was sent after the session was last idle. */
    void timeRoundTrip(final long nowNs, final boolean isWaiting, final long responses) {
        if (responses != responsesSeen) {
            responsesSeen = responses;
            delay.onRoundTrip(nowNs - idleNs);
        }
        if (!isWaiting) {
            idleNs = nowNs;
        }
    }

    /** Keep-alives are too short to count, so a gateway that reads them and never responds is silent. */
    void checkTransfer(final long nowNs, final long fragments) {
        if (nowNs - checkedNs < CHECK_INTERVAL_NS) {
            return;
        }
        checkedNs = nowNs;
        final long senderLimit =
                senderLimitId == CountersReader.NULL_COUNTER_ID ? 0 : counters.getCounterValue(senderLimitId);
        if (fragments != fragmentsSeen || senderLimit - senderLimitSeen >= LinkDelay.TRANSFER_LENGTH_MIN) {
            fragmentsSeen = fragments;
            senderLimitSeen = senderLimit;
            progressNs = nowNs;
        }
    }

    /** See {@link SessionChannel#progressNs}. */
    long progressNs(final long sinceNs) {
        return sinceNs + Math.max(0, progressNs - sinceNs);
    }
}
