package io.fencegate.transport.driver;

import io.aeron.AeronCounters;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.status.StreamCounter;
import java.util.Optional;
import org.agrona.collections.Hashing;
import org.agrona.concurrent.status.CountersReader;

/** The stream of requests that a publication on a response channel belongs to. Only the counters link the two. */
public record RequestImage(int streamId, int sessionId) {
    /** Returns a publication's requests, unless their image is gone. */
    public static Optional<RequestImage> of(final NetworkPublication responses, final CountersReader counters) {
        final int id = counters.findByTypeIdAndRegistrationId(
                AeronCounters.DRIVER_RECEIVER_HWM_TYPE_ID, responses.responseCorrelationId());
        if (id == CountersReader.NULL_COUNTER_ID) {
            return Optional.empty();
        }
        final int key = CountersReader.metaDataOffset(id) + CountersReader.KEY_OFFSET;
        return Optional.of(new RequestImage(
                counters.metaDataBuffer().getInt(key + StreamCounter.STREAM_ID_OFFSET),
                counters.metaDataBuffer().getInt(key + StreamCounter.SESSION_ID_OFFSET)));
    }

    /** Returns the key that its frames have. */
    public long key() {
        return Hashing.compoundKey(streamId, sessionId);
    }
}
