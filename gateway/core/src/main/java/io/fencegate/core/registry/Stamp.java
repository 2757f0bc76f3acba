package io.fencegate.core.registry;

/**
 * Names one report of a server. The server syncs a stamp to its directory before it sends it, so a directory that lacks
 * the sequencer's stamp is an older state or another copy. Immutable.
 *
 * @param count of the server's reports, which shows whether the sequencer has lost some
 * @param nonce a random number, which distinguishes two copies with the same count
 */
public record Stamp(long count, long nonce) {
    /** The stamp before the first report. */
    public static final Stamp NONE = new Stamp(0, 0);

    /** {@return whether this is {@link #NONE}} */
    public boolean isNone() {
        return count == 0;
    }
}
