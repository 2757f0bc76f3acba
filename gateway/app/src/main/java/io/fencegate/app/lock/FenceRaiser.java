package io.fencegate.app.lock;

import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.gateway.SealRetry;
import io.fencegate.client.lease.Lease;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Opens a new lease's resource at the gateway, so that earlier holders can no longer write. If a grant from an earlier
 * incarnation of the sequencer fences the lease, it is healed.
 *
 * <p>Runs on the main thread.
 */
final class FenceRaiser {
    /** A gateway that reclaims fences all the time can refuse even a healed token. */
    private static final int HEALS_MAX = 3;

    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final FencegateClient client;
    private final Terminal terminal;
    private Lease lease;

    FenceRaiser(final FencegateClient client, final Lease lease, final Terminal terminal) {
        this.client = client;
        this.lease = lease;
        this.terminal = terminal;
    }

    /** Returns the lease as it is now. A heal changes its token, and a renewal its seal. */
    Lease lease() {
        return lease;
    }

    /** Returns once the fence is raised, and otherwise throws the client's exception. */
    void raise(final long timeoutNs) {
        final SealRetry retry = new SealRetry(timeoutNs);
        int heals = 0;
        while (true) {
            try {
                // An open writer would take the resource back from the ticket's user after a reconnect.
                // A closed one's fence could be reclaimed before it is pinned.
                client.open(lease.grant()).abandon();
                return;
            } catch (final FencedException fenced) {
                if (fenced.fenceToken() == 0 || ++heals > HEALS_MAX) {
                    throw fenced;
                }
                heal(fenced);
            } catch (final RefusedException refused) {
                if (!retry.shouldRetry(refused, System.nanoTime())) {
                    throw refused;
                }
                reseal();
            }
        }
    }

    private void reseal() {
        final Duration ttl = Duration.ofMillis(lease.grant().ttlMs());
        final long resumeNs = System.nanoTime() + Math.min(SealRetry.PAUSE_NS, ttl.toNanos() / 3);
        while (System.nanoTime() - resumeNs < 0) {
            if (client.poll() == 0) {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
        lease = client.renew(lease.grant(), ttl);
    }

    private void heal(final FencedException fenced) {
        try {
            lease = client.healer().heal(lease.grant(), fenced);
            terminal.printNotice(refusalCause(fenced) + "; the lease was released and acquired again: resource="
                    + lease.resource() + " token=" + Formats.token(lease.token()));
        } catch (final LeaseLostException lost) {
            throw lost;
        } catch (final LeaseRefusedException unproven) {
            terminal.printNotice(refusalCause(fenced) + ", and the lease could not be acquired again: "
                    + unproven.details() + "; have an operator run fencegate raise-floor " + fenced.fenceToken()
                    + ", then run this command again");
            throw fenced;
        }
    }

    private static String refusalCause(final FencedException fenced) {
        return fenced.fenceClientId() == 0
                ? "the lease's token is below the gateway's token floor, which was set by a restore,"
                        + " with --floor or after power loss, or not above its reclaimed fences"
                : "the gateway has already seen this token or a higher one, as happens after a sequencer rebuild";
    }
}
