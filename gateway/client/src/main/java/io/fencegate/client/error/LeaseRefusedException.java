package io.fencegate.client.error;

import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Token;

/** Thrown when a sequencer command is refused. The command had no effect. */
public class LeaseRefusedException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /** The reason for the refusal. */
    private final LeaseVerdict verdict;

    /** The resource name. */
    private final String resource;

    /** The current holder's token. */
    private final long currentToken;

    /** The current holder's label. */
    private final String label;

    /** The name of the current holder's principal. */
    private final String principal;

    /**
     * Creates the exception.
     *
     * @param verdict the reason for the refusal
     * @param resource the resource name
     * @param currentToken the current holder's token, or 0 if none or unknown
     */
    public LeaseRefusedException(final LeaseVerdict verdict, final String resource, final long currentToken) {
        this(verdict, resource, currentToken, "");
    }

    LeaseRefusedException(
            final LeaseVerdict verdict, final String resource, final long currentToken, final String details) {
        this(verdict, resource, currentToken, details, HolderIdentity.UNKNOWN);
    }

    LeaseRefusedException(
            final LeaseVerdict verdict,
            final String resource,
            final long currentToken,
            final String details,
            final HolderIdentity identity) {
        this(Explanation.of(verdict), verdict, resource, currentToken, details, identity);
    }

    LeaseRefusedException(
            final Explanation explanation,
            final LeaseVerdict verdict,
            final String resource,
            final long currentToken,
            final String details,
            final HolderIdentity identity) {
        super(
                explanation,
                "verdict=" + verdict + " resource=" + resource
                        + (currentToken == 0 ? "" : " currentToken=" + Token.describe(currentToken)) + details
                        + HolderText.pairs(identity, " "),
                null);
        this.verdict = verdict;
        this.resource = resource;
        this.currentToken = currentToken;
        this.label = identity.label();
        this.principal = identity.principal().name();
    }

    /** {@return the reason for the refusal} */
    public LeaseVerdict verdict() {
        return verdict;
    }

    /** {@return the resource name; empty if the command had none} */
    public String resource() {
        return resource;
    }

    /** {@return the current holder's token, or 0 if none or unknown} */
    public long currentToken() {
        return currentToken;
    }

    /** {@return the current holder's label and principal, or {@link HolderIdentity#UNKNOWN}} */
    public HolderIdentity identity() {
        return new HolderIdentity(label, new Principal(principal));
    }
}
