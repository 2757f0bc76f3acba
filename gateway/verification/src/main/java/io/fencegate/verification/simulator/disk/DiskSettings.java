package io.fencegate.verification.simulator.disk;

/**
 * How the gateway's disk behaves. Frozen.
 *
 * @param isSyncedFirst whether records are synced before they are acknowledged: level disk
 * @param syncMinNs shortest sync
 * @param syncMaxNs longest sync
 * @param recordsMax records for which there is room; beyond, only fences are taken
 * @param ceilingHeadroom how many tokens ahead the token ceiling is; 0 if every open waits for a sync
 */
public record DiskSettings(
        boolean isSyncedFirst, long syncMinNs, long syncMaxNs, long recordsMax, int ceilingHeadroom) {
    /** Creates settings without a token ceiling. */
    public DiskSettings(
            final boolean isSyncedFirst, final long syncMinNs, final long syncMaxNs, final long recordsMax) {
        this(isSyncedFirst, syncMinNs, syncMaxNs, recordsMax, 0);
    }
}
