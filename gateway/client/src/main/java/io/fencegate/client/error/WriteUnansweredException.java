package io.fencegate.client.error;

import io.fencegate.core.grant.Token;

/**
 * Thrown when a write was sent but got no response in time, so it may have been accepted.
 *
 * <p>A {@code HeldLock} keeps retrying the write while the lock is held, so do not repeat it; its {@code flush} and {@code read} wait
 * for the outcome. If the gateway then refuses it, the next write, {@code flush} or {@code close} throws.
 * With a {@code FencedWriter}, reopen the writer: the write was accepted if the gateway's last
 * sequence is at least {@link #sequence()}, and otherwise never will be. A log ends its tenure; after the next
 * take-over, its state reflects the write if it was accepted.
 */
public final class WriteUnansweredException extends NotReachableException {
    private static final long serialVersionUID = 1L;
    private static final String PROBLEM = "A write received no response and may have been accepted";

    /** The first sequence without a response. */
    private final long sequence;

    /** The last sequence without a response. */
    private final long sequenceLast;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     * @param token the fencing token
     * @param sequence the first sequence without a response
     * @param sequenceLast the last sequence without a response
     * @param extraDetails appended to the details, such as the state of a replicated gateway's members
     * @param cause the last transport error, or null
     */
    public WriteUnansweredException(
            final String resource,
            final long token,
            final long sequence,
            final long sequenceLast,
            final String extraDetails,
            final Throwable cause) {
        this(
                "Reopen the writer and check the last accepted sequence before retrying.",
                resource,
                token,
                sequence,
                sequenceLast,
                extraDetails,
                cause);
    }

    private WriteUnansweredException(
            final String advice,
            final String resource,
            final long token,
            final long sequence,
            final long sequenceLast,
            final String extraDetails,
            final Throwable cause) {
        super(
                new Explanation(PROBLEM, advice),
                "unanswered=write resource=" + resource + " token=" + Token.describe(token) + " sequence=" + sequence
                        + (sequenceLast > sequence ? " sequenceLast=" + sequenceLast : "") + extraDetails,
                cause);
        this.sequence = sequence;
        this.sequenceLast = sequenceLast;
    }

    /**
     * Creates the exception for a write or a batch under a {@code HeldLock}, which retries it itself.
     *
     * @param resource the resource name
     * @param token the fencing token
     * @param sequence the sequence of the first record
     * @param sequenceLast the sequence of the last record
     * @param extraDetails appended to the details, such as the state of a replicated gateway's members
     * @return the exception
     */
    public static WriteUnansweredException ofHeldLock(
            final String resource,
            final long token,
            final long sequence,
            final long sequenceLast,
            final String extraDetails) {
        return new WriteUnansweredException(
                "Do not repeat it: it is retried while the lock is held, and read() waits for the outcome.",
                resource,
                token,
                sequence,
                sequenceLast,
                extraDetails,
                null);
    }

    /**
     * Gives the timeout of a log's write the advice that fits a log, whose tenure it has ended.
     *
     * @param unanswered the exception of the lock or the writer
     * @return an exception with the same details and cause
     */
    public static WriteUnansweredException ofLog(final WriteUnansweredException unanswered) {
        return new WriteUnansweredException(
                "The tenure has ended. Take the log over again, and repeat the call only if the state then lacks"
                        + " its effect.",
                unanswered);
    }

    /**
     * Gives the timeout of a write the advice that fits once its lock is released or lost.
     *
     * @param unanswered the exception of the lock
     * @return an exception with the same details and cause
     */
    public static WriteUnansweredException ofEndedLock(final WriteUnansweredException unanswered) {
        return new WriteUnansweredException(
                "It is no longer retried. Acquire the lock again, and read the resource before you repeat it.",
                unanswered);
    }

    private WriteUnansweredException(final String advice, final WriteUnansweredException other) {
        super(new Explanation(PROBLEM, advice), other.details(), other.getCause());
        this.sequence = other.sequence;
        this.sequenceLast = other.sequenceLast;
    }

    /** {@return the first sequence without a response} */
    public long sequence() {
        return sequence;
    }

    /** {@return the last sequence without a response, inclusive} */
    public long sequenceLast() {
        return sequenceLast;
    }
}
