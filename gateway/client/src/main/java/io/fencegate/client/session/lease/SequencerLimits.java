package io.fencegate.client.session.lease;

import io.fencegate.core.grant.LeaseLimit;
import java.util.Map;

/**
 * Public API: the current or requested limits of the sequencer's lease table.
 *
 * <p>Immutable and thread-safe.
 *
 * @param revision the number of changes so far; in a change request, the revision to replace
 * @param values a value for every limit
 */
public record SequencerLimits(long revision, Map<LeaseLimit, Long> values) {
    /**
     * Copies the values.
     *
     * @param revision the number of changes so far; in a change request, the revision to replace
     * @param values a value for every limit
     */
    public SequencerLimits {
        values = LeaseLimit.all(values::get);
    }

    /**
     * Changes one value.
     *
     * @param limit the limit to change
     * @param value the new value
     * @return a copy with the same revision
     */
    public SequencerLimits with(final LeaseLimit limit, final long value) {
        return new SequencerLimits(revision, LeaseLimit.all(other -> other == limit ? value : values.get(other)));
    }
}
