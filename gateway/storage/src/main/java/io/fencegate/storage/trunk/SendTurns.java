package io.fencegate.storage.trunk;

import java.util.function.BooleanSupplier;

/**
 * Shares a full trunk among its streams in round-robin order. An agent visits them in a fixed order, so the first ones
 * would otherwise take all room that becomes free. Not thread-safe; does not allocate.
 */
final class SendTurns {
    private static final long NO_STREAM = 0;

    private final BooleanSupplier hasRoom;
    private long last = NO_STREAM;

    /** The first stream after {@link #last} that found the trunk full. No other may send before it. */
    private long next = NO_STREAM;

    private boolean hasNextHadRoom;

    SendTurns(final BooleanSupplier hasRoom) {
        this.hasRoom = hasRoom;
    }

    /** Returns whether a stream may send now. */
    boolean tryTake(final long streamId) {
        if (next != NO_STREAM && next != streamId) {
            return false;
        }
        hasNextHadRoom = false;
        if (hasRoom.getAsBoolean()) {
            last = streamId;
            next = NO_STREAM;
            return true;
        }
        if (streamId != last) {
            next = streamId;
        }
        return false;
    }

    /** A stream loses a turn that it has left unused for a whole duty cycle, since it may have ended. */
    void onDutyCycle() {
        if (hasNextHadRoom) {
            next = NO_STREAM;
        }
        hasNextHadRoom = next != NO_STREAM && hasRoom.getAsBoolean();
    }
}
