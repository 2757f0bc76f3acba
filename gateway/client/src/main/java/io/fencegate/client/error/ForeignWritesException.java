package io.fencegate.client.error;

import io.fencegate.core.grant.Token;

/**
 * Thrown when the gateway has records under this writer's token that it did not send, because another writer used the
 * same ticket. The writer stops.
 */
public final class ForeignWritesException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /** The resource name. */
    private final String resource;

    /** The last sequence that this writer sent. */
    private final long sequenceSent;

    /** The gateway's last sequence under this token. */
    private final long sequenceFound;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     * @param token the fencing token
     * @param sequenceSent the last sequence that this writer sent
     * @param sequenceFound the gateway's last sequence under this token
     */
    public ForeignWritesException(
            final String resource, final long token, final long sequenceSent, final long sequenceFound) {
        super(
                new Explanation(
                        "Another writer has written with the same ticket",
                        "Use a ticket in one writer at a time, and acquire a new lease."),
                "foreignWrites=true resource=" + resource + " token=" + Token.describe(token) + " sequenceSent="
                        + sequenceSent + " sequenceFound=" + sequenceFound,
                null);
        this.resource = resource;
        this.sequenceSent = sequenceSent;
        this.sequenceFound = sequenceFound;
    }

    /** {@return the resource name} */
    public String resource() {
        return resource;
    }

    /** {@return the last sequence that this writer sent, or 0 if there is none} */
    public long sequenceSent() {
        return sequenceSent;
    }

    /** {@return the gateway's last sequence under this token; equal to the sent one if only the payloads differ} */
    public long sequenceFound() {
        return sequenceFound;
    }
}
