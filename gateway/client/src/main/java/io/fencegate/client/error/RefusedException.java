package io.fencegate.client.error;

import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;

/** Thrown when a gateway request is refused. The request had no effect. */
public class RefusedException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /** The reason for the refusal. */
    private final Verdict verdict;

    /** The resource name. */
    private final String resource;

    /** The request's token. */
    private final long token;

    /**
     * Creates the exception.
     *
     * @param verdict the reason for the refusal
     * @param resource the resource name; empty if the session was refused
     * @param token the request's token, or 0 if it had none
     * @param details details as {@code name=value} pairs
     */
    public RefusedException(final Verdict verdict, final String resource, final long token, final String details) {
        this(Explanation.of(verdict), verdict, resource, token, details);
    }

    RefusedException(
            final Explanation explanation,
            final Verdict verdict,
            final String resource,
            final long token,
            final String details) {
        super(
                explanation,
                "verdict=" + verdict + ("".equals(resource) ? "" : " resource=" + resource)
                        + (token == 0 ? "" : " token=" + Token.describe(token))
                        + (details.isEmpty() ? "" : " " + details),
                null);
        this.verdict = verdict;
        this.resource = resource;
        this.token = token;
    }

    /**
     * Creates the refusal of a snapshot for lack of space, for which taking a snapshot is no remedy.
     *
     * @param refused the refusal of one of its chunks, or of its trim
     * @return the exception
     */
    public static RefusedException ofSnapshotOnFullDisk(final RefusedException refused) {
        final RefusedException result = new RefusedException(
                new Explanation(
                        "The snapshot does not fit in the gateway's disk reserve",
                        "Add disk space, lower journal.free.floor, or free space by a snapshot, trim or deletion of"
                                + " another resource."),
                refused.verdict,
                refused.resource,
                refused.token,
                "");
        result.addSuppressed(refused);
        return result;
    }

    /** {@return the reason for the refusal} */
    public Verdict verdict() {
        return verdict;
    }

    /** {@return the resource name; empty if the session was refused} */
    public String resource() {
        return resource;
    }

    /** {@return the request's token, or 0 if it had none} */
    public long token() {
        return token;
    }
}
