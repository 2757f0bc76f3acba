package io.fencegate.client.sequencer;

import io.fencegate.codecs.wire.GroupSizeEncodingDecoder;
import io.fencegate.codecs.wire.NameEncodingDecoder;
import org.agrona.DirectBuffer;

/** Checks that the names in a message lie within it, before they are read. Used on the client's thread. */
final class NameBounds {
    private final GroupSizeEncodingDecoder groupSize = new GroupSizeEncodingDecoder();
    private final NameEncodingDecoder nameLength = new NameEncodingDecoder();

    /** Whether the one name after the block lies within the body. */
    boolean hasWholeName(final DirectBuffer body, final int blockLength) {
        final int start = blockLength + NameEncodingDecoder.varDataEncodingOffset();
        if (start > body.capacity()) {
            return false;
        }
        nameLength.wrap(body, blockLength);
        return start + nameLength.length() <= body.capacity();
    }

    /** Whether this many names after the block lie within the body. */
    boolean hasWholeNames(final DirectBuffer body, final int blockLength, final int names) {
        return endOfNames(body, blockLength, names) <= body.capacity();
    }

    /** Whether a page's group, every name in it, and the names after it lie within the body. */
    boolean hasWholePage(
            final DirectBuffer body,
            final int blockLength,
            final int entryBlockLength,
            final int namesPerEntry,
            final int trailingNames) {
        int position = blockLength + GroupSizeEncodingDecoder.ENCODED_LENGTH;
        if (position > body.capacity()) {
            return false;
        }
        groupSize.wrap(body, blockLength);
        boolean isWhole = groupSize.blockLength() >= entryBlockLength;
        for (int i = 0; i < groupSize.numInGroup() && isWhole; i++) {
            position = endOfNames(body, position + groupSize.blockLength(), namesPerEntry);
            isWhole = position <= body.capacity();
        }
        return isWhole && endOfNames(body, position, trailingNames) <= body.capacity();
    }

    /** Returns the offset after the names, which is past the end of the body if they are truncated. */
    private int endOfNames(final DirectBuffer body, final int offset, final int names) {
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
