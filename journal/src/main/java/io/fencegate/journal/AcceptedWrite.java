package io.fencegate.journal;

import io.fencegate.journal.recovery.RecordView;
import java.time.Instant;

/**
 * Public API: a write that the gateway accepted, as {@link AcceptedWrites} delivers it.
 *
 * @param position its position in the journal
 * @param time the gateway's wall-clock time at the append
 * @param resource the resource's name
 * @param offset its offset in the resource, or -1 for a deletion
 * @param token its fencing token
 * @param sequence its number under that token, from 1
 * @param label the name that the sender chose, which is not verified; empty if it sent none, and null like the principal
 * @param principal the sender's login; empty without one, and null unless {@link #isSenderKnown()}
 * @param batchIndex its number in its atomic batch, from 0
 * @param batchCount the size of that batch; 1 for a single write
 * @param flags such as {@link RecordView#FLAG_CHUNK}; 0 for an ordinary write
 * @param payload a copy of its bytes
 */
public record AcceptedWrite(
        long position,
        Instant time,
        String resource,
        long offset,
        long token,
        long sequence,
        String label,
        String principal,
        int batchIndex,
        int batchCount,
        int flags,
        byte[] payload) {
    /** {@return false if the record of the sender is damaged, or release 0.5.0 or earlier has removed it} */
    public boolean isSenderKnown() {
        return principal != null;
    }

    /** {@return whether this write deleted its resource} */
    public boolean isDeletion() {
        return offset < 0;
    }
}
