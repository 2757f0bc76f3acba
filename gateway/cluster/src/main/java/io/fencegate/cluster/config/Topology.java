package io.fencegate.cluster.config;

import io.fencegate.transport.driver.server.EpochStreams;
import io.fencegate.transport.link.Sealing;
import java.util.List;
import java.util.function.Supplier;

/**
 * What can change about a cluster's members. A replacement changes an address while the nodes run. A resize ends the
 * Raft cluster, and starts another in the next epoch.
 *
 * @param epoch the number of resizes so far
 * @param addresses returns the current addresses by member ID, or none if they are fixed. It returns the same list until
 *     they change, and any thread may call it.
 * @param sealing authenticates the members
 */
public record Topology(int epoch, Supplier<List<MemberAddress>> addresses, Sealing sealing) {
    /** The topology of a cluster whose members never change. */
    public static final Topology FIXED = new Topology(0, List::of);

    /** Creates a topology whose members have no keys. */
    public Topology(final int epoch, final Supplier<List<MemberAddress>> addresses) {
        this(epoch, addresses, Sealing.NONE);
    }

    /** Returns a copy whose members seal their traffic. */
    public Topology with(final Sealing other) {
        return new Topology(epoch, addresses, other);
    }

    /** Returns this epoch's ID for a stream between the members. */
    public int streamId(final int ofFirstEpoch) {
        return EpochStreams.of(ofFirstEpoch, epoch);
    }
}
