package io.fencegate.client.gateway;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.registry.BoundFloor;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether to renew a new grant and open it again after {@code BAD_SEAL}. A rebuilt sequencer cannot bind seals
 * to a restored gateway's floor until that gateway has checked in.
 *
 * <p>One thread, and one acquire.
 */
public final class SealRetry {
    /** The pause between attempts. Each refusal is audited. */
    public static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A gateway checks in every 2 s, and may first have to connect again. */
    private static final long WAIT_MAX_NS = TimeUnit.SECONDS.toNanos(10);

    private final long waitNs;
    private boolean hasStarted;
    private long startNs;

    /** Retries for at most 10 s from the first refusal. */
    public SealRetry() {
        this(WAIT_MAX_NS);
    }

    /** Also stops after the caller's timeout. */
    public SealRetry(final long timeoutNs) {
        waitNs = Math.min(timeoutNs, WAIT_MAX_NS);
    }

    /** Returns whether another attempt should follow the failure of an open, which may be null. */
    public boolean shouldRetry(final FencegateException failure, final long nowNs) {
        // A lower token's seal is bad for another reason, such as a wrong key.
        if (!(failure instanceof RefusedException refused)
                || refused.verdict() != Verdict.BAD_SEAL
                || refused.token() < BoundFloor.LOWEST) {
            return false;
        }
        if (!hasStarted) {
            hasStarted = true;
            startNs = nowNs;
        }
        return nowNs - startNs + PAUSE_NS < waitNs;
    }
}
