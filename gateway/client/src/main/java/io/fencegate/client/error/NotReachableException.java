package io.fencegate.client.error;

/**
 * No answer came within the call's time: the sequencer, the gateway or the media driver is not there, is recovering, or
 * has no majority. The call may be made again.
 *
 * <p>Immutable; any thread.
 */
public class NotReachableException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /**
     * States what was not reached.
     *
     * @param facts as {@code name=value}
     * @param cause what the transport said last, or null
     */
    public NotReachableException(final String facts, final Throwable cause) {
        super(withCause(facts, cause), cause);
    }

    NotReachableException(final Explanation explanation, final String facts, final Throwable cause) {
        super(explanation, withCause(facts, cause), cause);
    }

    /**
     * Creates an exception for an unavailable gateway.
     *
     * @param facts details as {@code name=value} pairs
     * @param cause the last transport error, or null
     * @return the exception
     */
    public static NotReachableException ofGateway(final String facts, final Throwable cause) {
        return new NotReachableException(Explanation.GATEWAY_UNAVAILABLE, facts, cause);
    }

    private static String withCause(final String facts, final Throwable cause) {
        return cause == null ? facts : facts + " cause=" + cause.getMessage();
    }
}
