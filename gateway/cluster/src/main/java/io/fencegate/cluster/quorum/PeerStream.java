package io.fencegate.cluster.quorum;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.exceptions.RegistrationException;
import org.agrona.DirectBuffer;

/**
 * A publication to one member. It never waits: a message that cannot be sent now is dropped.
 *
 * <p>One thread. Instances for the same endpoint and stream share one publication in the media driver.
 */
public final class PeerStream {
    private static final String CHANNEL = "aeron:udp?term-length=64k|endpoint=";
    private static final long RETRY_MS = 1000;

    private final Aeron aeron;
    private final String endpoint;
    private final int streamId;
    private long registrationId = Aeron.NULL_VALUE;
    private long retryMs;
    private Publication publication;

    /** Creates the stream without adding its publication. */
    public PeerStream(final Aeron aeron, final String endpoint, final int streamId) {
        this.aeron = aeron;
        this.endpoint = endpoint;
        this.streamId = streamId;
    }

    /** Returns whether the message was offered successfully. */
    public boolean trySend(final DirectBuffer message, final int length, final long nowMs) {
        if (!isAdded(nowMs)) {
            return false;
        }
        final long result = publication.offer(message, 0, length);
        // The first offer at the end of a term buffer only starts the next one.
        return (result == Publication.ADMIN_ACTION ? publication.offer(message, 0, length) : result) > 0;
    }

    /** Takes a step towards adding the publication, so that it is connected before it is needed. */
    public boolean isAdded(final long nowMs) {
        if (publication == null && nowMs >= retryMs) {
            try {
                if (registrationId == Aeron.NULL_VALUE) {
                    registrationId = aeron.asyncAddPublication(CHANNEL + endpoint, streamId);
                }
                publication = aeron.getPublication(registrationId);
            } catch (final RegistrationException unresolved) {
                // The node reports a host name that does not resolve; it may resolve later.
                registrationId = Aeron.NULL_VALUE;
                retryMs = nowMs + RETRY_MS;
            }
        }
        return publication != null;
    }
}
