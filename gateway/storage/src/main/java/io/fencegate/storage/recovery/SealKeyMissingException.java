package io.fencegate.storage.recovery;

/**
 * Thrown at start-up when the journal contains sealed grants but no seal key is configured. Without a key
 * the gateway would accept forged tokens.
 */
public final class SealKeyMissingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception that names the journal.
     *
     * @param directory the journal directory
     */
    public SealKeyMissingException(final String directory) {
        super("the journal requires a seal key, but none is configured: directory=" + directory);
    }
}
