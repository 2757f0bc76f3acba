package io.fencegate.proxy.sequencer;

import io.fencegate.codecs.wire.RenewDecoder;
import java.util.concurrent.TimeUnit;

/**
 * Decides which renewals may wait for their session's next tick or its next other command. The renewals of many
 * idle holders then share a commit, which costs the servers far more than a renewal does.
 */
final class RenewalBatch {
    /** With fewer streams, a tick has too few renewals to be worth a delay. */
    static final int STREAMS_MIN = 200;

    /** A renewal that follows such a silence is periodic, and not that of a new grant or a new connection. */
    static final long SILENCE_MIN_NS = TimeUnit.SECONDS.toNanos(4);

    static final long TTL_MIN_MS = 15_000;

    private RenewalBatch() {}

    /** Returns whether a new request may wait, given the time since its stream's last message. */
    static boolean mayHold(final Request request, final long silenceNs, final int streams) {
        return streams >= STREAMS_MIN
                && silenceNs >= SILENCE_MIN_NS
                && request.isRenewal()
                && Messages.field(request.command, RenewDecoder.ttlMsEncodingOffset()) >= TTL_MIN_MS;
    }
}
