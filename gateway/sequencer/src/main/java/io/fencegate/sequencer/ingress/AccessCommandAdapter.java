package io.fencegate.sequencer.ingress;

import io.fencegate.codecs.wire.ChangeAccessDecoder;
import io.fencegate.codecs.wire.DescribeAccessDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.core.access.AccessChange;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.grant.ResourceName;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;

/**
 * Decodes the access commands, whose lengths have been checked. Invalid values become an invalid rule, which the access
 * table then refuses.
 *
 * <p>Runs on the service thread.
 */
final class AccessCommandAdapter {
    /** Replaces a prefix that is not a valid name, and is itself invalid. */
    private static final String INVALID_PREFIX = "\0";

    private final ChangeAccessDecoder change = new ChangeAccessDecoder();
    private final DescribeAccessDecoder describe = new DescribeAccessDecoder();
    private final MessageHeaderDecoder header;

    AccessCommandAdapter(final MessageHeaderDecoder header) {
        this.header = header;
    }

    ChangeAccessDecoder change(final DirectBuffer buffer, final int block) {
        return change.wrap(buffer, block, header.blockLength(), header.version());
    }

    DescribeAccessDecoder describe(final DirectBuffer buffer, final int block) {
        return describe.wrap(buffer, block, header.blockLength(), header.version());
    }

    /** Decodes the change that was last wrapped, with a rule for the given principal and prefix. */
    AccessChange withRule(
            final DirectBuffer buffer,
            final int principalOffset,
            final int principalLength,
            final int prefixOffset,
            final int prefixLength) {
        final byte[] principal = new byte[principalLength];
        buffer.getBytes(principalOffset, principal);
        final boolean isFlagValid = change.allowed() <= 1; // Otherwise the rule gets no rights, and so is invalid.
        return new AccessChange(
                change.clientId(),
                change.requestId(),
                change.revision(),
                change.allowed() == 1,
                new AccessRule(
                        new String(principal, StandardCharsets.ISO_8859_1),
                        prefix(buffer, prefixOffset, prefixLength),
                        isFlagValid ? change.rights() : 0));
    }

    private static String prefix(final DirectBuffer buffer, final int offset, final int length) {
        if (length == 0) {
            return "";
        }
        return ResourceName.isValid(buffer, offset, length)
                ? buffer.getStringWithoutLengthUtf8(offset, length)
                : INVALID_PREFIX;
    }
}
