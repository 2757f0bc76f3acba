package io.fencegate.storage.replay;

import io.fencegate.codecs.ReplayModes;
import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.NameEncodingDecoder;
import io.fencegate.codecs.wire.ReplayDecoder;
import io.fencegate.core.grant.ResourceName;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A decoded {@code Replay} request. As with every request, nothing is read before its length is checked.
 *
 * <p>The replay agent's thread; decoded once.
 */
final class ReplayRequest {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReplayDecoder replay = new ReplayDecoder();
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[WireLimits.NAME_LENGTH_MAX]);
    private int nameLength;
    private long clientId;
    private long position;
    private long token;
    private long sequence;
    private short mode;

    /** Returns false if the message is not a valid request. */
    boolean decode(final DirectBuffer buffer, final int offset, final int length) {
        if (length < WireLimits.HEADER_LENGTH) {
            return false;
        }
        header.wrap(buffer, offset);
        final int nameOffset =
                WireLimits.HEADER_LENGTH + header.blockLength() + NameEncodingDecoder.varDataEncodingOffset();
        nameLength = length - nameOffset;
        if (header.schemaId() != ReplayDecoder.SCHEMA_ID
                || !SchemaHistory.WIRE.reads(header.version())
                || header.templateId() != ReplayDecoder.TEMPLATE_ID
                || header.blockLength()
                        != SchemaHistory.WIRE.blockLength(
                                ReplayDecoder.TEMPLATE_ID, header.version(), ReplayDecoder.BLOCK_LENGTH)
                || nameLength < 0
                || !ResourceName.isValid(buffer, offset + nameOffset, nameLength)) {
            return false;
        }
        replay.wrap(buffer, offset + WireLimits.HEADER_LENGTH, header.blockLength(), header.version());
        clientId = replay.clientId();
        position = replay.position();
        token = replay.token();
        sequence = replay.sequence();
        mode = replay.following();
        final boolean isStartValid = token == 0 && sequence == 0 || token > 0 && sequence > 0;
        if (position < 0
                || !isStartValid
                || mode > ReplayModes.FOLLOWING_WITH_PROGRESS
                || replay.resourceLength() != nameLength) {
            return false;
        }
        name.putBytes(0, buffer, offset + nameOffset, nameLength);
        return true;
    }

    /** Returns whether a record is at or after the requested token and sequence. */
    boolean isInRange(final long recordToken, final long recordSequence) {
        return recordToken > token || recordToken == token && recordSequence >= sequence;
    }

    /** Returns whether a record has exactly the requested token and sequence. */
    boolean isFirst(final long recordToken, final long recordSequence) {
        return recordToken == token && recordSequence == sequence;
    }

    /** Returns whether the request names its first record by token and sequence. */
    boolean hasFirst() {
        return token != 0;
    }

    DirectBuffer name() {
        return name;
    }

    int nameLength() {
        return nameLength;
    }

    long clientId() {
        return clientId;
    }

    /** Returns the start position, or 0 for the oldest retained record. */
    long position() {
        return position;
    }

    boolean isFollowing() {
        return mode != ReplayModes.UP_TO_NOW;
    }

    boolean wantsProgress() {
        return mode == ReplayModes.FOLLOWING_WITH_PROGRESS;
    }
}
