package io.fencegate.storage.replay;

import io.fencegate.journal.Journal;
import io.fencegate.storage.durability.Durability;

/** How much of a journal may be replayed to clients. Called by the replay agent's thread. */
@FunctionalInterface
public interface ReplayBounds {
    /** Returns the bounds of a single gateway, whose records must be durable at the given level. */
    static ReplayBounds of(final Journal journal, final Durability durability) {
        return durability == Durability.DISK ? journal::syncedPosition : journal::position;
    }

    /** {@return the last position that may be sent} */
    long durablePosition();

    /** {@return false on a member that does not lead, where replays end with {@code RECOVERING}} */
    default boolean isServing() {
        return true;
    }

    /** {@return false on a replicated gateway until a majority has confirmed the assignment of its offsets} */
    default boolean isNumbered() {
        return true;
    }
}
