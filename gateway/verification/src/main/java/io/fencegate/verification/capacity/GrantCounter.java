package io.fencegate.verification.capacity;

import io.fencegate.codecs.wire.GrantedDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.verification.simulator.sequencer.StubSession;
import org.agrona.DirectBuffer;

/** A session that accepts every response, and counts the grants. One thread. */
final class GrantCounter extends StubSession {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GrantedDecoder grant = new GrantedDecoder();
    private long granted;
    private long tokenLast;

    /** Returns the number of grants. */
    long granted() {
        return granted;
    }

    /** Returns the token of the last grant. */
    long tokenLast() {
        return tokenLast;
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        header.wrap(buffer, offset);
        if (header.templateId() == GrantedDecoder.TEMPLATE_ID) {
            granted++;
            tokenLast = grant.wrapAndApplyHeader(buffer, offset, header).token();
        }
        return length;
    }

    @Override
    public long id() {
        return 1;
    }
}
