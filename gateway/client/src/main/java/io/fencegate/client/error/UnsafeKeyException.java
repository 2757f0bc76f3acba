package io.fencegate.client.error;

/** Thrown instead of adding a seal key that a server lacks, or that a sequencer node may lack. Nothing has changed. */
public final class UnsafeKeyException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /** Whether a server is known to lack the key. */
    private final boolean isMissing;

    /**
     * Creates the exception.
     *
     * @param isMissing whether a server is known to lack the key
     * @param details the servers and the key
     */
    public UnsafeKeyException(final boolean isMissing, final String details) {
        super(
                new Explanation(
                        "The key was not added",
                        isMissing
                                ? "Copy the file there, and retry."
                                : "Force the change only if you have copied the key to every node."),
                details,
                null);
        this.isMissing = isMissing;
    }

    /** {@return true if a server lacks the key, and false if a node could not be checked} */
    public boolean isMissing() {
        return isMissing;
    }
}
