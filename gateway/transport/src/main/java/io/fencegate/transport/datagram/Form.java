package io.fencegate.transport.datagram;

/** How a datagram has arrived. */
public enum Form {
    /** Neither authenticated nor encrypted. */
    PLAIN,
    /** Sealed, by a socket that has never sent a plain datagram. */
    SEALED,
    /** Sealed, by a socket whose streams may have begun plain, during an upgrade. */
    SEALED_AFTER_PLAIN;

    /**
     * Returns whether a stream whose last datagram had one form may go on in this one. Otherwise, somebody without the
     * key could begin a proxy's stream, or continue it.
     *
     * @param isSealingRequired whether the receiver's cluster is sealed
     */
    public boolean mayFollow(final Form last, final boolean isSealingRequired) {
        return switch (this) {
            case PLAIN -> last == PLAIN || last == SEALED_AFTER_PLAIN && !isSealingRequired;
            case SEALED -> last != PLAIN;
            case SEALED_AFTER_PLAIN -> true;
        };
    }
}
