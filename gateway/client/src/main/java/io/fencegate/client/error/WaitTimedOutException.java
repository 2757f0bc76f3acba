package io.fencegate.client.error;

import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.HexFormat;

/** Thrown when the lease did not become free within the requested wait. */
public final class WaitTimedOutException extends LeaseRefusedException {
    private static final long serialVersionUID = 1L;

    /** The current holder's client ID. */
    private final long holder;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     * @param currentToken the current holder's token, or 0 if none or unknown
     * @param holder the current holder's client ID, or 0 if none or unknown
     * @param identity the current holder's label and principal
     */
    public WaitTimedOutException(
            final String resource, final long currentToken, final long holder, final HolderIdentity identity) {
        super(
                LeaseVerdict.WAIT_TIMED_OUT,
                resource,
                currentToken,
                holder == 0 ? "" : " holder=" + HexFormat.of().toHexDigits(holder),
                identity);
        this.holder = holder;
    }

    /** {@return the current holder's client ID, or 0 if none or unknown} */
    public long holder() {
        return holder;
    }
}
