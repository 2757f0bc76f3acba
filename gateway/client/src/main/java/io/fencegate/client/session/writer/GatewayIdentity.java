package io.fencegate.client.session.writer;

/**
 * Identifies a gateway's journal and incarnation. Immutable and thread-safe.
 *
 * @param journalId the journal's random ID
 * @param generation rises by one at each start of a gateway on this journal
 */
public record GatewayIdentity(long journalId, long generation) {
    /**
     * Returns whether {@code later} can hold every write that this gateway acknowledged: it has the same journal, at
     * this generation or a later one.
     */
    public boolean mayBecome(final GatewayIdentity later) {
        return later.journalId == journalId && later.generation >= generation;
    }
}
