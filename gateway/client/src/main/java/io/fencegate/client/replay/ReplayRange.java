package io.fencegate.client.replay;

import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Token;

/**
 * Which records of a resource to replay: all that are kept up to now, unless something else is said.
 *
 * <p>Immutable; any thread.
 *
 * @param resource name of the resource
 * @param position records from this position on; 0: from the oldest one that is kept
 * @param token records of this token and later ones; 0: of any
 * @param sequence of that token, records from this sequence on; 0 without a token
 * @param isFollowing whether to go on with what is written later, without an end
 */
public record ReplayRange(String resource, long position, long token, long sequence, boolean isFollowing) {
    /** Checks every value. */
    public ReplayRange {
        if (!ResourceName.isValid(resource)) {
            throw new IllegalArgumentException(ResourceName.RULE + ": resource=" + resource);
        }
        final boolean isWrite = token == 0 && sequence == 0 || Token.isValid(token) && sequence > 0;
        if (position < 0 || !isWrite) {
            throw new IllegalArgumentException(
                    "invalid replay start: position=" + position + " token=" + token + " sequence=" + sequence
                            + "; the position must not be negative, and token and sequence must both be 0 or both "
                            + "be valid");
        }
    }

    /** Every record that is kept, up to now. @param resource its name @return the range */
    public static ReplayRange of(final String resource) {
        return new ReplayRange(resource, 0, 0, 0, false);
    }

    /**
     * Begins at a position of the journal. If retention has removed records of the resource behind it, the replay is refused
     * with TRIMMED: so 1 asks for really everything.
     *
     * @param first position, from 1
     * @return a changed range
     */
    public ReplayRange fromPosition(final long first) {
        return new ReplayRange(resource, first, 0, 0, isFollowing);
    }

    /**
     * Begins at a write, or at the next one that was accepted. If retention may have removed that, the replay is refused
     * with TRIMMED.
     *
     * @param firstToken of the write
     * @param firstSequence of the write, from 1
     * @return a changed range
     */
    public ReplayRange fromWrite(final long firstToken, final long firstSequence) {
        return new ReplayRange(resource, 0, firstToken, firstSequence, isFollowing);
    }

    /** Goes on with what is written later, also in a resource that nobody has opened yet. @return a changed range */
    public ReplayRange following() {
        return new ReplayRange(resource, position, token, sequence, true);
    }

    /** Ends with what is written now. */
    ReplayRange upToNow() {
        return new ReplayRange(resource, position, token, sequence, false);
    }
}
