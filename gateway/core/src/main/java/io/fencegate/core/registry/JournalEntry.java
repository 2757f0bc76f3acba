package io.fencegate.core.registry;

import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.ResourceName;

/**
 * The journal of one partition. Immutable.
 *
 * @param partition that it serves
 * @param journalId the ID stored in the journal, which backups, imports, splits and the members' copies keep
 * @param floor the highest token floor that an operator has given it, or 0
 * @param members a digest of the members' addresses, or 0 for a single gateway
 * @param location where the gateway runs, for display; empty, or valid as a resource name
 */
public record JournalEntry(Partition partition, long journalId, long floor, long members, String location) {
    /** Throws {@link IllegalArgumentException} if the floor is negative or the location is invalid. */
    public JournalEntry {
        if (floor < 0 || !location.isEmpty() && !ResourceName.isValid(location)) {
            throw new IllegalArgumentException(
                    "a journal's floor must not be negative, and its location must be valid as a name: floor=" + floor);
        }
    }

    /** {@return whether the journal belongs to a replicated gateway} */
    public boolean isReplicated() {
        return members != 0;
    }

    /** {@return whether both entries are of a replicated gateway with the same members and partition} */
    public boolean isSameCluster(final JournalEntry other) {
        return isReplicated() && members == other.members && partition.equals(other.partition);
    }

    JournalEntry withFloor(final long other) {
        return new JournalEntry(partition, journalId, other, members, location);
    }

    JournalEntry withLocation(final String other) {
        return new JournalEntry(partition, journalId, floor, members, other);
    }
}
