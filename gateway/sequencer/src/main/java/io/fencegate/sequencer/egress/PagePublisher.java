package io.fencegate.sequencer.egress;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.LeasesEncoder;
import io.fencegate.codecs.wire.NameEncodingEncoder;
import io.fencegate.core.lease.command.LeaseVisitor;
import org.agrona.DirectBuffer;

/**
 * Encodes a page of live leases, as many as fit in one message, and offers it to a session without blocking.
 *
 * <p>Runs on the service thread.
 */
public final class PagePublisher implements LeaseVisitor {
    private static final int NAME_LENGTH_BYTES = NameEncodingEncoder.varDataEncodingOffset();
    private static final int LAST_LENGTH_MAX = NAME_LENGTH_BYTES + WireLimits.NAME_LENGTH_MAX;

    /** The maximum number of leases in a page, reached when all names have the minimum length. */
    public static final int LEASES_MAX = (WireLimits.SEQUENCER_RESPONSE_LENGTH_MAX
                    - WireLimits.HEADER_LENGTH
                    - LeasesEncoder.BLOCK_LENGTH
                    - LeasesEncoder.LeaseEncoder.sbeHeaderSize()
                    - LAST_LENGTH_MAX)
            / (LeasesEncoder.LeaseEncoder.sbeBlockLength() + NAME_LENGTH_BYTES + WireLimits.NAME_LENGTH_MIN);

    private final EgressBuffer out = new EgressBuffer();
    private final LeasesEncoder leases = new LeasesEncoder();
    private LeasesEncoder.LeaseEncoder page;

    /** Starts a page in response to a command. */
    public void begin(final long clientId, final long requestId) {
        leases.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId);
        page = leases.leaseCount(LEASES_MAX);
    }

    @Override
    public boolean onLease(
            final long holder,
            final long token,
            final long remainingMs,
            final int waiters,
            final DirectBuffer name,
            final int offset,
            final int length) {
        final int entryLength = LeasesEncoder.LeaseEncoder.sbeBlockLength() + NAME_LENGTH_BYTES + length;
        if (leases.limit() + entryLength + LAST_LENGTH_MAX > out.buffer().capacity()) {
            return false;
        }
        page.next()
                .holder(holder)
                .token(token)
                .remainingMs(remainingMs)
                .waiters(waiters)
                .putResource(name, offset, length);
        return true;
    }

    /**
     * Completes and sends the page.
     *
     * @param last the name after which the next page starts, or null if this is the last page
     * @return false if the session did not accept it
     */
    public boolean end(final ClientSession session, final DirectBuffer last) {
        page.resetCountToIndex();
        leases.more((short) (last == null ? 0 : 1));
        if (last == null) {
            leases.putLast(out.buffer(), 0, 0);
        } else {
            leases.putLast(last, 0, last.capacity());
        }
        return out.send(session, leases.encodedLength());
    }
}
