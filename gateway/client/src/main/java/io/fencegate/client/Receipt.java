package io.fencegate.client;

import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.Verdict;
import java.util.Objects;

/**
 * The acknowledgement of a write. The record is on disk, unless the gateway runs with
 * {@code journal.durability=process}.
 *
 * <p>Immutable and thread-safe. Equality ignores the offset, which only some gateways report.
 *
 * @param sequence the write's sequence under its token, starting at 1
 * @param verdict {@code ACCEPTED}, or {@code DUPLICATE} if an earlier attempt was accepted
 * @param generation the record's generation; may be 0 for a duplicate
 * @param position the record's journal position; may be 0 for a duplicate
 * @param offset the record's number in its resource, from 0 across all holders; -1 for a deletion, and from a gateway
 *     without offsets
 */
public record Receipt(long sequence, Verdict verdict, long generation, long position, long offset) {
    /**
     * Creates a receipt without an offset.
     *
     * @param sequence the write's sequence under its token, starting at 1
     * @param verdict {@code ACCEPTED} or {@code DUPLICATE}
     * @param generation the record's generation
     * @param position the record's journal position
     */
    public Receipt(final long sequence, final Verdict verdict, final long generation, final long position) {
        this(sequence, verdict, generation, position, WireLimits.NO_OFFSET);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof Receipt that
                && sequence == that.sequence
                && verdict == that.verdict
                && generation == that.generation
                && position == that.position;
    }

    @Override
    public int hashCode() {
        return Objects.hash(sequence, verdict, generation, position);
    }
}
