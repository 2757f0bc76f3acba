package io.fencegate.journal.index.segment;

/** Ends a lookup that needs a part of the index which is still being built. Repeat it in a later duty cycle. */
public final class IndexPendingException extends RuntimeException {
    /** Has no stack trace, so that throwing it does not allocate. */
    public static final IndexPendingException INSTANCE = new IndexPendingException();

    private static final long serialVersionUID = 1L;

    private IndexPendingException() {
        super("the index is being built", null, false, false);
    }
}
