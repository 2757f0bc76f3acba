package io.fencegate.client.error;

/**
 * Thrown when a call times out or is interrupted. The sequencer, gateway or media driver may be down or recovering, or
 * the sequencer may have no quorum. The request may still have taken effect. The call can be retried, except after a
 * {@link WriteUnansweredException}.
 */
public class NotReachableException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param details the message
     * @param cause the last transport error, or null
     */
    public NotReachableException(final String details, final Throwable cause) {
        super(withCause(details, cause), cause);
    }

    NotReachableException(final Explanation explanation, final String details, final Throwable cause) {
        super(explanation, withCause(details, cause), cause);
    }

    /**
     * Creates an exception for an unavailable gateway.
     *
     * @param details details as {@code name=value} pairs
     * @param cause the last transport error, or null
     * @return the exception
     */
    public static NotReachableException ofGateway(final String details, final Throwable cause) {
        return new NotReachableException(Explanation.GATEWAY_UNAVAILABLE, details, cause);
    }

    private static String withCause(final String details, final Throwable cause) {
        return cause == null || cause.getMessage() == null ? details : details + " cause=" + cause.getMessage();
    }
}
