package io.fencegate.client.error;

import io.fencegate.client.session.lease.LeaseLoss;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Token;
import java.util.HexFormat;

/**
 * Thrown when a lease has expired or was released or revoked. The client never reacquires it automatically, because
 * that could fence the legitimate holder.
 */
public final class LeaseLostException extends LeaseRefusedException {
    private static final long serialVersionUID = 1L;

    /** The lost lease's token. */
    private final long ourToken;

    /** How the lease ended. */
    private final LeaseEnd end;

    /** The current holder's client ID. */
    private final long currentHolder;

    /**
     * Creates the exception.
     *
     * @param loss how the lease ended
     * @param identity the current holder's label and principal
     */
    public LeaseLostException(final LeaseLoss loss, final HolderIdentity identity) {
        super(
                LeaseVerdict.LEASE_LOST,
                loss.resource(),
                loss.currentToken(),
                " ourToken=" + Token.describe(loss.token()) + " end=" + loss.end()
                        + (loss.currentToken() == 0
                                ? ""
                                : " currentHolder=" + HexFormat.of().toHexDigits(loss.currentHolder())),
                identity);
        this.ourToken = loss.token();
        this.end = loss.end();
        this.currentHolder = loss.currentHolder();
    }

    /** {@return the lost lease's token} */
    public long ourToken() {
        return ourToken;
    }

    /** {@return how the lease ended; {@code UNKNOWN} if the sequencer has no record of it} */
    public LeaseEnd end() {
        return end;
    }

    /** {@return the current holder's client ID, or 0 if none or unknown} */
    public long currentHolder() {
        return currentHolder;
    }
}
