package io.fencegate.client;

import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.gateway.SealRetry;
import io.fencegate.core.grant.Grant;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Opens a resource, and heals its lease if the fence comes from another incarnation of the sequencer. Each heal yields
 * a token above that fence, so another heal is needed only if a newer grant is opened meanwhile.
 *
 * <p>Used on the client's thread.
 */
final class HealingOpen {
    /** The limit on heals in one call. */
    static final int HEALS_MAX = 3;

    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private HealingOpen() {}

    static FencedWriter open(final FencegateClient client, final Grant grant, final long timeoutNs) {
        Grant current = grant;
        try {
            for (int heals = 0; heals < HEALS_MAX; heals++) {
                try {
                    // A ticket from elsewhere is not given a new seal.
                    return heals == 0 && !client.healer().isOwn(grant)
                            ? client.open(current)
                            : openOrReseal(client, current, timeoutNs);
                } catch (final FencedException fenced) {
                    current = heal(client, current, fenced);
                }
            }
            return openOrReseal(client, current, timeoutNs);
        } catch (final RuntimeException | Error unopened) {
            if (current != grant) {
                release(client, current, unopened);
            }
            throw unopened;
        }
    }

    private static FencedWriter openOrReseal(final FencegateClient client, final Grant own, final long timeoutNs) {
        final SealRetry retry = new SealRetry(timeoutNs);
        Grant current = own;
        while (true) {
            try {
                return client.open(current);
            } catch (final RefusedException refused) {
                if (!retry.shouldRetry(refused, System.nanoTime())) {
                    throw refused;
                }
            }
            final Duration ttl = Duration.ofMillis(current.ttlMs());
            final long resumeNs = System.nanoTime() + Math.min(SealRetry.PAUSE_NS, ttl.toNanos() / 3);
            while (System.nanoTime() - resumeNs < 0) {
                client.poll();
                LockSupport.parkNanos(IDLE_NS);
            }
            current = client.renew(current, ttl).grant();
        }
    }

    /** The caller never gets the healed lease's ticket, so the lease would block the resource until it expires. */
    private static void release(final FencegateClient client, final Grant healed, final Throwable unopened) {
        try {
            client.release(healed);
        } catch (final RuntimeException | Error unreleased) {
            // Also catches a listener's exception: the caller needs to know why the open failed.
            if (unreleased != unopened) {
                unopened.addSuppressed(unreleased);
            }
        }
    }

    private static Grant heal(final FencegateClient client, final Grant grant, final FencedException fenced) {
        if (fenced.fenceToken() == 0) {
            throw fenced;
        }
        try {
            return client.healer().heal(grant, fenced).grant();
        } catch (final FencegateException unhealed) {
            fenced.addSuppressed(unhealed);
            throw fenced;
        }
    }
}
