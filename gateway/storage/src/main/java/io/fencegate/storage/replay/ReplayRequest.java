package io.fencegate.storage.replay;

import io.fencegate.codecs.ReplayModes;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.ReplayDecoder;
import io.fencegate.core.grant.ResourceName;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A valid {@code Replay} request.
 *
 * @param name fills its buffer
 * @param position the start position, or 0 for the oldest retained record
 * @param token the first token, or 0 for any
 * @param sequence the first sequence under that token
 * @param mode one of {@link ReplayModes}
 * @param wantsOffsets whether the client understands {@code ReplayOffset}
 */
record ReplayRequest(DirectBuffer name, long position, long token, long sequence, int mode, boolean wantsOffsets) {
    /** Returns null if the message is not a valid request. */
    static ReplayRequest decode(final RequestHeader request) {
        final UnsafeBuffer name = new UnsafeBuffer(0, 0);
        if (!request.is(ReplayDecoder.TEMPLATE_ID, ReplayDecoder.BLOCK_LENGTH)
                || !request.tryNextName(new byte[WireLimits.NAME_LENGTH_MAX], name)
                || !request.isAtEnd()
                || !ResourceName.isValid(name, 0, name.capacity())) {
            return null;
        }
        final ReplayDecoder replay = new ReplayDecoder()
                .wrap(request.buffer(), request.blockOffset(), request.blockLength(), request.version());
        final int mode = replay.following() & ~ReplayModes.WITH_OFFSETS;
        final ReplayRequest decoded = new ReplayRequest(
                name, replay.position(), replay.token(), replay.sequence(), mode, mode != replay.following());
        return decoded.isValid() ? decoded : null;
    }

    private boolean isValid() {
        final boolean isStartValid = token == 0 && sequence == 0 || token > 0 && sequence > 0;
        return position >= 0 && isStartValid && mode <= ReplayModes.FOLLOWING_WITH_PROGRESS;
    }

    boolean isFollowing() {
        return mode != ReplayModes.UP_TO_NOW;
    }

    boolean wantsProgress() {
        return mode == ReplayModes.FOLLOWING_WITH_PROGRESS;
    }

    /** Returns whether the replay starts at the record that a read would return. */
    boolean startsAtLast() {
        return wantsProgress() && position == ReplayModes.POSITION_LAST;
    }

    boolean startsAtOldest() {
        return position == 0 && token == 0;
    }
}
