package io.fencegate.journal.sender;

import io.fencegate.journal.recovery.RecordView;

/**
 * A session, as the journal names it.
 *
 * @param label the name that the client chose; empty if it sent none
 * @param principal its login; empty without one
 */
public record Identity(String label, String principal) {
    /** A session without a label or a login. */
    public static final Identity NONE = new Identity("", "");

    /** Returns the identity that a fence, a reopen or a refusal stores. */
    public static Identity of(final RecordView record) {
        return new Identity(record.label(), record.principal());
    }

    /** Returns the identity, or {@link #NONE} in place of null. */
    public static Identity orNone(final Identity identity) {
        return identity == null ? NONE : identity;
    }
}
