package io.fencegate.verification.combined.client;

import java.util.Locale;
import java.util.regex.Pattern;

/** What {@code chaos combined} counts, in the order of its summary. */
public enum Count {
    /** Steps that were completed. */
    STEPS,
    /** Acknowledged writes and deletions of the resources that are not kept. */
    ACKNOWLEDGED,
    /** Refusals because of a full disk. */
    REFUSED_AS_FULL,
    /** Records that the {@code read --follow} processes printed. */
    FOLLOWED,
    /** Backups that were made, restored and compared. */
    BACKUPS_RESTORED,
    /** Reclaimed fences in the final journal. */
    RECLAIMS_RETAINED,
    /** The most records that retention was seen to have removed. */
    TRIMMED,
    /** Times that the busy resources were held without a failure, each with a take-over of the ledger. */
    TAKE_OVERS,
    /** Times that the quiet resources were held without a failure. */
    QUIET_TURNS,
    /** Complete snapshots of the ledger. */
    SNAPSHOTS,
    /** Acknowledged batches that are longer than a message. */
    LARGE_BATCHES,
    /** Records that the followers of kept resources received. */
    FOLLOWED_BY_OFFSET,
    /** Records that the views received. */
    VIEWED,
    /** Refusals of a view because its history had changed. */
    HISTORY_CHANGES,
    /** Records of kept resources that were read from before the start of history. */
    KEPT_READ,
    /** Records that were acknowledged through the proxy. */
    PROXIED,
    /** Turns at the proxy that used a multiplexed connection. */
    MULTIPLEXED,
    /** Runs of the job with a minimum hold time. */
    TICKS,
    /** Shutdowns of the job's application during or right after a run. */
    JOB_SHUTDOWNS,
    /** Permits whose holders wrote to their slots. */
    PERMITS,
    /** Sets of locks that were held to the end. */
    LOCK_SETS,
    /** Paused holders of a slot whose tickets were then refused. */
    PAUSED_HOLDERS_FENCED,
    /** Starts that turned a token ceiling into a floor. */
    CEILINGS_APPLIED,
    /** Holders that learnt from their next write what had become of those that timed out. */
    TIMEOUTS_SETTLED,
    /** Refusals of a directory that named a command. */
    DIRECTORIES_REFUSED,
    /** Fenced tokens that were refused after a loss. */
    STALE_REFUSED;

    private static final Pattern WORD_START = Pattern.compile("_([a-z])");

    /** Returns its name in the summary, such as {@code refusedAsFull}. */
    @Override
    public String toString() {
        return WORD_START
                .matcher(name().toLowerCase(Locale.ROOT))
                .replaceAll(start -> start.group(1).toUpperCase(Locale.ROOT));
    }
}
