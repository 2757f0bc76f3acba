package io.fencegate.client.error;

import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import java.util.HexFormat;

/**
 * Thrown when writes got no response and a later attempt was refused. They may have been accepted before the fence
 * rose. Replay the resource or audit the journal to find out.
 */
public final class InDoubtException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /** The resource name. */
    private final String resource;

    /** The token of the writes. */
    private final long token;

    /** The first sequence in doubt. */
    private final long sequenceFirst;

    /** The last sequence in doubt. */
    private final long sequenceLast;

    /** Why the later attempt was refused. */
    private final Verdict verdict;

    /** The token that fences the caller. */
    private final long fenceToken;

    /** The client ID of the fencing grant. */
    private final long fenceClientId;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     * @param token the fencing token
     * @param sequenceFirst the first sequence in doubt
     * @param sequenceLast the last sequence in doubt
     * @param verdict the reason for the refusal
     * @param fenceToken the token that fences the caller, or 0 if none was reported
     * @param fenceClientId the client ID of the fencing grant, or 0 if there is none
     */
    public InDoubtException(
            final String resource,
            final long token,
            final long sequenceFirst,
            final long sequenceLast,
            final Verdict verdict,
            final long fenceToken,
            final long fenceClientId) {
        this(
                new Explanation(
                        "Writes received no response and the retry was refused, so their outcome is unknown",
                        "Replay the resource or run fencegate audit to see which were accepted."),
                "inDoubt=" + sequenceFirst + ".." + sequenceLast,
                new Attempt(resource, token, sequenceFirst, sequenceLast),
                verdict,
                fenceToken,
                fenceClientId);
    }

    private InDoubtException(
            final Explanation explanation,
            final String subject,
            final Attempt attempt,
            final Verdict verdict,
            final long fenceToken,
            final long fenceClientId) {
        super(
                explanation,
                subject + " resource=" + attempt.resource() + " token=" + Token.describe(attempt.token()) + " verdict="
                        + verdict
                        + (fenceToken == 0
                                ? ""
                                : " fenceToken=" + Token.describe(fenceToken) + " fenceClientId="
                                        + HexFormat.of().toHexDigits(fenceClientId)),
                null);
        this.resource = attempt.resource();
        this.token = attempt.token();
        this.sequenceFirst = attempt.sequenceFirst();
        this.sequenceLast = attempt.sequenceLast();
        this.verdict = verdict;
        this.fenceToken = fenceToken;
        this.fenceClientId = fenceClientId;
    }

    private record Attempt(String resource, long token, long sequenceFirst, long sequenceLast) {}

    /**
     * Creates the exception for a trim. A trim has no sequence, so both sequences are 0.
     *
     * @param resource the resource name
     * @param token the fencing token
     * @param before the trim's offset
     * @param verdict the reason for the refusal
     * @param fenceToken the token that fences the caller, or 0 if none was reported
     * @param fenceClientId the client ID of the fencing grant, or 0 if there is none
     * @return the exception
     */
    public static InDoubtException ofTrim(
            final String resource,
            final long token,
            final long before,
            final Verdict verdict,
            final long fenceToken,
            final long fenceClientId) {
        return new InDoubtException(
                new Explanation(
                        "A trim received no response and the retry was refused, so its outcome is unknown",
                        "List the resource to see its first offset."),
                "inDoubt=trim before=" + before,
                new Attempt(resource, token, 0, 0),
                verdict,
                fenceToken,
                fenceClientId);
    }

    /** {@return the resource name} */
    public String resource() {
        return resource;
    }

    /** {@return the token of the writes} */
    public long token() {
        return token;
    }

    /** {@return the first sequence in doubt} */
    public long sequenceFirst() {
        return sequenceFirst;
    }

    /** {@return the last sequence in doubt, inclusive} */
    public long sequenceLast() {
        return sequenceLast;
    }

    /** {@return why the later attempt was refused} */
    public Verdict verdict() {
        return verdict;
    }

    /** {@return the token that fences the caller, or 0 if there is none} */
    public long fenceToken() {
        return fenceToken;
    }

    /** {@return the client ID of the fencing grant, or 0 if there is none} */
    public long fenceClientId() {
        return fenceClientId;
    }
}
