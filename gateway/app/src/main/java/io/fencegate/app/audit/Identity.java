package io.fencegate.app.audit;

/**
 * A holder, as the journal names it.
 *
 * @param label the name that the client chose; empty if unknown
 * @param principal its login; empty if unknown
 */
public record Identity(String label, String principal) {
    /** A holder that the journal does not name. */
    public static final Identity NONE = new Identity("", "");
}
