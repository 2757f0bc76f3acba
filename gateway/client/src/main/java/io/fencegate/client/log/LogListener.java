package io.fencegate.client.log;

import io.fencegate.client.error.RefusedException;

/**
 * Receives the events of a {@code PolledLog} that campaigns for its lock. The calls come from the log's {@code poll},
 * which passes on their exceptions. They may use the log.
 */
public interface LogListener {
    /**
     * Called when the log has taken over. Its state reflects every record of the earlier holders, and it accepts offers.
     *
     * @param token the fencing token, which is higher than that of every earlier holder
     */
    void onTakeOver(long token);

    /**
     * Called when a tenure has ended by itself, and the log queues for the lock again. Records that were offered and not
     * applied may or may not be stored. The log applies those that are, before any record of the next holder.
     *
     * @param cause the lost lock, or the failed write
     */
    void onStandby(RuntimeException cause);

    /**
     * Called when the gateway has refused a record or a snapshot, as for a full disk. The tenure goes on. No record that
     * was offered and not applied is stored, and a snapshot that was offered is abandoned.
     *
     * @param cause the refusal
     */
    void onRefused(RefusedException cause);
}
