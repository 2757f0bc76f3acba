package io.fencegate.core.checkin;

import io.fencegate.core.registry.JournalEntry;

/**
 * A gateway or member, as it checks in. Immutable.
 *
 * @param role of its journal
 * @param member its index; 0 for a single gateway
 * @param journal its journal, with the highest floor that an operator has given it
 * @param storedFloor the token floor that the journal enforces
 * @param place a digest of the host's boot and the server's directory; equal places cannot run at the same time
 * @param isFloorGiven whether the operator has passed a floor above 0 to this start
 */
public record Server(Role role, int member, JournalEntry journal, long storedFloor, long place, boolean isFloorGiven) {
    /** Whether a journal must have every fence by itself. */
    public enum Role {
        /** A single gateway's journal. */
        SINGLE,
        /** The first journal of a cluster that has not started yet. */
        IMPORTED,
        /** A member's journal, which may lag behind the others. */
        MEMBER
    }
}
