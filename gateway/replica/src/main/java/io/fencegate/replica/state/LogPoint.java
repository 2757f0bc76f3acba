package io.fencegate.replica.state;

/**
 * A point in the history of a replicated journal.
 *
 * @param journalId the journal, or 0 for {@link #NONE}
 * @param position the position of the last record
 * @param fingerprint that record's checksum without its member-specific fields
 */
public record LogPoint(long journalId, long position, int fingerprint) {
    /** The point of a log that has no batch yet. */
    public static final LogPoint NONE = new LogPoint(0, 0, 0);
}
