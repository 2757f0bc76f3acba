package io.fencegate.verification.simulator.sequencer;

import io.fencegate.codecs.wire.AcquireDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import java.util.HashMap;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Records each copy of an acquire that arrives at least {@code answersKeptMs} after the first one. The sequencer may take
 * it for a new request, and grant it again.
 *
 * <p>One thread.
 */
final class LateRepeats {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AcquireDecoder acquire = new AcquireDecoder();
    private final Map<Request, Long> firstTimesMs = new HashMap<>();
    private final History history;
    private final long answersKeptMs;

    private record Request(long clientId, long requestId) {}

    LateRepeats(final History history, final long answersKeptMs) {
        this.history = history;
        this.answersKeptMs = answersKeptMs;
    }

    /** Takes each entry of the log once, before it is applied. */
    void onEntry(final LogEntry entry, final long logTimeMs, final long nowNs) {
        if (entry.kind() != LogEntry.Kind.MESSAGE) {
            return;
        }
        final UnsafeBuffer buffer = new UnsafeBuffer(entry.message());
        if (header.wrap(buffer, 0).templateId() != AcquireDecoder.TEMPLATE_ID) {
            return;
        }
        acquire.wrapAndApplyHeader(buffer, 0, header);
        final Long firstMs = firstTimesMs.putIfAbsent(new Request(acquire.clientId(), acquire.requestId()), logTimeMs);
        if (firstMs != null && logTimeMs - firstMs >= answersKeptMs) {
            history.add(Event.at(nowNs, "sequencer", EventKind.ACQUIRE_REPEATED_LATE)
                    .resource(acquire.resource())
                    .clientId(acquire.clientId()));
        }
    }
}
