package io.fencegate.client.error;

import io.fencegate.core.grant.Token;

/**
 * Thrown when the gateway no longer has writes that it acknowledged, for example after a restore, or a power loss with
 * the default durability. The writer or replay stops.
 */
public final class AcknowledgedWritesLostException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /** The resource name. */
    private final String resource;

    /** The last sequence acknowledged under this token. */
    private final long sequenceTold;

    /** The last sequence that the gateway now reports under this token. */
    private final long sequenceFound;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     * @param token the fencing token
     * @param sequenceTold the last sequence that the gateway had acknowledged under this token
     * @param sequenceFound the last sequence that it reports now
     */
    public AcknowledgedWritesLostException(
            final String resource, final long token, final long sequenceTold, final long sequenceFound) {
        super(
                new Explanation(
                        "The gateway has lost writes that it acknowledged",
                        "Run fencegate audit --verify before writing under a new grant."),
                "acknowledgedWritesLost=true resource=" + resource + " token=" + Token.describe(token)
                        + " sequenceTold=" + sequenceTold + " sequenceFound=" + sequenceFound,
                null);
        this.resource = resource;
        this.sequenceTold = sequenceTold;
        this.sequenceFound = sequenceFound;
    }

    /** {@return the resource name} */
    public String resource() {
        return resource;
    }

    /** {@return the last sequence acknowledged under this token, or 0 if there is none} */
    public long sequenceTold() {
        return sequenceTold;
    }

    /** {@return the last sequence that the gateway now reports under this token, or 0 if there is none} */
    public long sequenceFound() {
        return sequenceFound;
    }
}
