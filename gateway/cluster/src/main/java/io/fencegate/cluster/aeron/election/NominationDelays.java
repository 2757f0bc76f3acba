package io.fencegate.cluster.aeron.election;

import java.util.Random;
import java.util.function.LongSupplier;

/**
 * Gives each member a time slot of its own in which to nominate itself. Aeron draws that delay from its context's
 * {@link Random}, as a fraction of half the election timeout. With uniform delays, two of the four survivors of five
 * members often nominate before they hear of each other and split the vote, which costs two more election timeouts.
 *
 * <p>Slots are a fifth of the election timeout apart, so the fraction can exceed 1. Their order rotates with the term,
 * so no member is preferred, and a random offset separates members that disagree about the term.
 *
 * <p>It relies on the formula in {@code Election.canvass}. No upstream issue is known.
 *
 * <p>Used by the consensus thread.
 */
public final class NominationDelays extends Random {
    private static final long serialVersionUID = 1;
    private static final double SLOT = 0.4;
    private static final double OFFSET_MAX = SLOT / 4;

    private final int memberId;
    private final int members;
    private final transient LongSupplier term;

    /** Creates the delays of one member; {@code term} reads its current leadership term. */
    public NominationDelays(final int memberId, final int members, final LongSupplier term) {
        this.memberId = memberId;
        this.members = members;
        this.term = term;
    }

    @Override
    public double nextDouble() {
        return Math.floorMod(memberId + term.getAsLong(), members) * SLOT + super.nextDouble() * OFFSET_MAX;
    }
}
