package io.fencegate.verification.history;

/**
 * Words of events that are no verdict. A verdict's word is the name of its constant.
 *
 * <p>Constants; any thread.
 */
public final class Words {
    /** The caller gave up, or the history ended, before an answer came. */
    public static final String UNANSWERED = "UNANSWERED";

    /** The caller was told that the write may or may not have been accepted. */
    public static final String IN_DOUBT = "IN_DOUBT";

    /** A reader that builds a state was refused trimmed records, and found no snapshot in their place. */
    public static final String NO_SNAPSHOT = "NO_SNAPSHOT";

    /** A write is the first chunk of a snapshot. */
    public static final String FIRST_CHUNK = "FIRST_CHUNK";

    /** A write is a chunk between the first and the last. */
    public static final String CHUNK = "CHUNK";

    /** A write is the last chunk of a snapshot that has several. */
    public static final String LAST_CHUNK = "LAST_CHUNK";

    private Words() {}
}
