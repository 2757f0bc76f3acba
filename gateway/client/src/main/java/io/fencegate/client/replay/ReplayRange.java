package io.fencegate.client.replay;

import io.fencegate.codecs.ReplayModes;
import io.fencegate.core.grant.ResourceName;

/**
 * Selects the records of a resource to replay.
 *
 * <p>Immutable and thread-safe.
 *
 * @param resource the resource name
 * @param position the first journal position, or 0 for the oldest retained record
 * @param token the first token, or 0 for any
 * @param sequence the first sequence under that token, or 0 if the token is 0
 * @param isFollowing whether to keep delivering new records indefinitely
 */
public record ReplayRange(String resource, long position, long token, long sequence, boolean isFollowing) {
    /**
     * Validates the range.
     *
     * @param resource the resource name
     * @param position the first journal position, or 0 for the oldest retained record
     * @param token the first token, or 0 for any
     * @param sequence the first sequence under that token, or 0 if the token is 0
     * @param isFollowing whether to keep delivering new records indefinitely
     * @throws IllegalArgumentException if the name or the starting point is invalid
     */
    public ReplayRange {
        if (!ResourceName.isValid(resource)) {
            throw new IllegalArgumentException(ResourceName.RULE + ": resource=" + resource);
        }
        final boolean isWrite = token == 0 && sequence == 0 || token > 0 && sequence > 0;
        if (position < 0 || !isWrite) {
            throw new IllegalArgumentException(
                    "invalid replay start: position=" + position + " token=" + token + " sequence=" + sequence
                            + "; the position must not be negative, and token and sequence must both be 0 or both "
                            + "be valid");
        }
    }

    /**
     * Selects all retained records written so far.
     *
     * @param resource the resource name
     * @return the range
     */
    public static ReplayRange of(final String resource) {
        return new ReplayRange(resource, 0, 0, 0, false);
    }

    /**
     * Starts at a journal position. The replay fails with {@code TRIMMED} if retention has removed records of the
     * resource from there on, so position 1 demands the complete history.
     *
     * @param first the first position, at least 1
     * @return a copy with the change
     */
    public ReplayRange fromPosition(final long first) {
        return new ReplayRange(resource, first, 0, 0, isFollowing);
    }

    /**
     * Starts at a given write, or the next accepted one. The replay fails with {@code TRIMMED} if retention may have
     * removed it.
     *
     * @param firstToken the write's token
     * @param firstSequence the write's sequence, at least 1
     * @return a copy with the change
     */
    public ReplayRange fromWrite(final long firstToken, final long firstSequence) {
        return new ReplayRange(resource, 0, firstToken, firstSequence, isFollowing);
    }

    /**
     * Keeps delivering new records as they are written, even if the resource has not been opened yet.
     *
     * @return a copy with the change
     */
    public ReplayRange following() {
        return new ReplayRange(resource, position, token, sequence, true);
    }

    /**
     * Follows from the resource's current value: the record that a read would return, and every later one. If the
     * resource is deleted or was never written, it starts with the next record.
     *
     * @return a following range with that start
     */
    public ReplayRange followingFromLast() {
        return fromPosition(ReplayModes.POSITION_LAST).following();
    }

    boolean startsAtLast() {
        return isFollowing && position == ReplayModes.POSITION_LAST;
    }

    /** Changes the start position, and keeps the start token and sequence. */
    ReplayRange withPosition(final long first) {
        return new ReplayRange(resource, first, token, sequence, isFollowing);
    }

    /** Returns a copy that does not follow. */
    ReplayRange upToNow() {
        return new ReplayRange(resource, position, token, sequence, false);
    }
}
