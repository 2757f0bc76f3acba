package io.fencegate.client.sequencer;

import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.client.session.lease.LeaseSession;
import io.fencegate.client.session.lease.WatchSession;
import io.fencegate.codecs.wire.GrantedDecoder;
import io.fencegate.codecs.wire.GroupSizeEncodingDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.NameEncodingDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A view of one message from the sequencer. It finds the command that the message responds to, and checks that its names
 * lie within it before they are read. Used on the client's thread.
 */
final class EgressMessage {
    // Every response starts with these two, and so does every event of a watch.
    private static final int REQUEST_ID = GrantedDecoder.requestIdEncodingOffset();
    private static final int CLIENT_ID = GrantedDecoder.clientIdEncodingOffset();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GroupSizeEncodingDecoder groupSize = new GroupSizeEncodingDecoder();
    private final NameEncodingDecoder nameLength = new NameEncodingDecoder();
    private final UnsafeBuffer body = new UnsafeBuffer();
    private final LeaseSession session;

    EgressMessage(final LeaseSession session) {
        this.session = session;
    }

    /** Returns false if the message is of another schema, or shorter than its block. */
    boolean wrap(final DirectBuffer buffer, final int offset, final int length) {
        final int bodyLength = length - MessageHeaderDecoder.ENCODED_LENGTH;
        if (bodyLength < 0) {
            return false;
        }
        header.wrap(buffer, offset);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID || header.blockLength() > bodyLength) {
            return false;
        }
        body.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, bodyLength);
        return true;
    }

    int templateId() {
        return header.templateId();
    }

    DirectBuffer body() {
        return body;
    }

    int blockLength() {
        return header.blockLength();
    }

    int version() {
        return header.version();
    }

    /**
     * Returns the response that this message fills in. Returns null if the block is too short, or if no such
     * command is in flight.
     *
     * @param kind the kind of the command, or null for any
     */
    LeaseResponse due(final int blockLengthMin, final CommandKind kind) {
        return blockLength() >= blockLengthMin ? session.due(kind, idAt(CLIENT_ID), idAt(REQUEST_ID)) : null;
    }

    /** Like {@link #due(int, CommandKind)}, for a response to either of two kinds of command. */
    LeaseResponse due(final int blockLengthMin, final CommandKind kind, final CommandKind other) {
        final LeaseResponse response = due(blockLengthMin, kind);
        return response != null ? response : due(blockLengthMin, other);
    }

    /** Returns the watch of an event, or null. */
    WatchSession watch(final int blockLengthMin) {
        return blockLength() >= blockLengthMin ? session.watch(idAt(CLIENT_ID), idAt(REQUEST_ID)) : null;
    }

    private long idAt(final int index) {
        return body.getLong(index, GrantedDecoder.BYTE_ORDER);
    }

    /** Whether this many names after the block lie within the body. */
    boolean hasWholeNames(final int names) {
        return endOfNames(header.blockLength(), names) <= body.capacity();
    }

    /** Whether a page's group, every name in it, and the names after it lie within the body. */
    boolean hasWholePage(final int entryBlockLength, final int namesPerEntry, final int trailingNames) {
        int position = header.blockLength() + GroupSizeEncodingDecoder.ENCODED_LENGTH;
        if (position > body.capacity()) {
            return false;
        }
        groupSize.wrap(body, header.blockLength());
        boolean isWhole = groupSize.blockLength() >= entryBlockLength;
        for (int i = 0; i < groupSize.numInGroup() && isWhole; i++) {
            position = endOfNames(position + groupSize.blockLength(), namesPerEntry);
            isWhole = position <= body.capacity();
        }
        return isWhole && endOfNames(position, trailingNames) <= body.capacity();
    }

    /** Returns the offset after the names, which is past the end of the body if they are truncated. */
    private int endOfNames(final int offset, final int names) {
        int position = offset;
        for (int i = 0; i < names && position <= body.capacity(); i++) {
            final int start = position + NameEncodingDecoder.varDataEncodingOffset();
            if (start > body.capacity()) {
                return start;
            }
            nameLength.wrap(body, position);
            position = start + nameLength.length();
        }
        return position;
    }
}
