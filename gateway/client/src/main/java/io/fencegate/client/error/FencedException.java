package io.fencegate.client.error;

import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import java.util.HexFormat;

/**
 * Thrown when the gateway fences the caller, with {@code STALE_TOKEN} or {@code NOT_OWNER}. A refused open carries a
 * proof that {@link io.fencegate.client.lease.Healer} can use if the lease is still held.
 */
public abstract class FencedException extends RefusedException {
    private static final long serialVersionUID = 1L;

    /** The token that fences the caller. */
    private final long fenceToken;

    /** The client ID of the fencing grant. */
    private final long fenceClientId;

    /** The gateway's proof of the fence. */
    private final long proof;

    FencedException(
            final Verdict verdict,
            final String resource,
            final long ourToken,
            final long fenceToken,
            final long fenceClientId,
            final long proof) {
        super(
                Explanation.ofFence(verdict, fenceToken, fenceClientId),
                verdict,
                resource,
                ourToken,
                fenceToken == 0
                        ? ""
                        : "fenceToken=" + Token.describe(fenceToken) + " fenceClientId="
                                + HexFormat.of().toHexDigits(fenceClientId));
        this.fenceToken = fenceToken;
        this.fenceClientId = fenceClientId;
        this.proof = proof;
    }

    /** {@return the caller's token} */
    public long ourToken() {
        return token();
    }

    /** {@return the token that fences the caller, or 0 if the gateway did not report it} */
    public long fenceToken() {
        return fenceToken;
    }

    /** {@return the client ID of the fencing grant; 0 for the gateway's token floor, or if not reported} */
    public long fenceClientId() {
        return fenceClientId;
    }

    /** {@return the gateway's proof of the fence; 0 without a seal key, and for a refused write} */
    public long proof() {
        return proof;
    }
}
