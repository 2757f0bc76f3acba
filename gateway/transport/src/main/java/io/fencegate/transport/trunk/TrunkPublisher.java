package io.fencegate.transport.trunk;

import io.aeron.ExclusivePublication;
import io.aeron.ReservedValueSupplier;
import io.aeron.logbuffer.BufferClaim;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/** Tags and publishes a trunk's frames. Results are those of an Aeron offer. Not thread-safe; does not allocate. */
public final class TrunkPublisher {
    private final BufferClaim control = new BufferClaim();
    private final ExclusivePublication publication;
    private long messageTag;
    private final ReservedValueSupplier tags = (term, offset, length) -> messageTag;

    public TrunkPublisher(final ExclusivePublication publication) {
        this.publication = publication;
    }

    /** Sends one message, which consists of the start of {@code head} and a range of {@code body}. */
    public long offer(
            final long streamId,
            final DirectBuffer head,
            final int headLength,
            final DirectBuffer body,
            final int offset,
            final int length) {
        messageTag = TrunkProtocol.tag(TrunkProtocol.MESSAGE, streamId);
        return publication.offer(head, 0, headLength, body, offset, length, tags);
    }

    /** Claims a frame, which the caller must fill and commit. */
    public long tryClaim(final int type, final long streamId, final int length, final BufferClaim claim) {
        final long result = publication.tryClaim(length, claim);
        if (result > 0) {
            claim.reservedValue(TrunkProtocol.tag(type, streamId));
        }
        return result;
    }

    /** Sends a frame that is no message. */
    public long offerControl(final int type, final long streamId, final int value) {
        final long result = tryClaim(type, streamId, Integer.BYTES, control);
        if (result > 0) {
            control.buffer().putInt(control.offset(), value, ByteOrder.LITTLE_ENDIAN);
            control.commit();
        }
        return result;
    }

    /** Returns the bytes that may still be published. */
    public long room() {
        return publication.availableWindow();
    }
}
