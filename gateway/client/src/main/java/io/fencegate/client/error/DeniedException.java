package io.fencegate.client.error;

import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.HexFormat;

/**
 * Thrown when another client holds the lease and the caller did not ask to wait. The holder and its token are 0 while a
 * rebuilt sequencer withholds all grants; {@link #remainingMs} is then the time until it grants leases.
 */
public final class DeniedException extends LeaseRefusedException {
    private static final long serialVersionUID = 1L;

    /** The holder's client ID. */
    private final long holder;

    /** The time left on the holder's lease. */
    private final long remainingMs;

    /**
     * Creates the exception.
     *
     * @param resource the resource name
     * @param holderToken the holder's token
     * @param holder the holder's client ID
     * @param remainingMs the time left on the lease, in milliseconds of log time
     * @param identity the current holder's label and principal
     */
    public DeniedException(
            final String resource,
            final long holderToken,
            final long holder,
            final long remainingMs,
            final HolderIdentity identity) {
        super(
                holderToken == 0 ? Explanation.GRANTS_WITHHELD : Explanation.of(LeaseVerdict.DENIED),
                LeaseVerdict.DENIED,
                resource,
                holderToken,
                (holderToken == 0 ? "" : " holder=" + HexFormat.of().toHexDigits(holder)) + " remainingMs="
                        + remainingMs,
                identity);
        this.holder = holder;
        this.remainingMs = remainingMs;
    }

    /** {@return the holder's client ID} */
    public long holder() {
        return holder;
    }

    /** {@return the time left on the holder's lease, in milliseconds of log time} */
    public long remainingMs() {
        return remainingMs;
    }
}
