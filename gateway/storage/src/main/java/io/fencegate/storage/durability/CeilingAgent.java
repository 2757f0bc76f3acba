package io.fencegate.storage.durability;

import io.fencegate.core.fence.TokenCeiling;
import io.fencegate.journal.fencelog.CeilingFile;
import io.fencegate.journal.fencelog.FenceLog;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Replaces the fence log's {@link SyncAgent} on a gateway with a token ceiling. It syncs the fence log only if an open
 * waits, a file is full or the ceiling changes. The opens that wait share one sync. An I/O error stops the process.
 *
 * <p>Has its own thread.
 */
public final class CeilingAgent implements Agent {
    private final FenceLog fenceLog;
    private final CeilingFile file;
    private final TokenCeiling ceiling;
    private final NanoClock clock;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean isEnding;
    private boolean hasJustSynced;

    /** Creates the agent, and a ceiling that is kept {@code headroom} tokens ahead. */
    public CeilingAgent(final FenceLog fenceLog, final CeilingFile file, final int headroom, final NanoClock clock) {
        this.fenceLog = fenceLog;
        this.file = file;
        this.clock = clock;
        ceiling = new TokenCeiling(headroom, TokenCeiling.IDLE_NS, file::witness);
    }

    /** Returns the ceiling that the event loop must ask before it acknowledges an open. */
    public TokenCeiling ceiling() {
        return ceiling;
    }

    /** Returns whether the event loop has asked for something. Retiring the ceiling is timed work. Any thread. */
    public boolean hasWork() {
        return isSyncDue() || ceiling.isRenewalWanted();
    }

    /** Has the agent retire the ceiling for good, and returns whether it did so in time. Any other thread. */
    public boolean end(final long timeoutNs) throws InterruptedException {
        ceiling.end();
        isEnding = true;
        return ended.await(timeoutNs, TimeUnit.NANOSECONDS);
    }

    private boolean isSyncDue() {
        return ceiling.isSyncAwaited(fenceLog.syncedOffset()) || fenceLog.hasUnsyncedFile();
    }

    @Override
    public int doWork() {
        // A waiting open comes first, and the event loop is woken only when a duty cycle ends. But a steady stream of
        // them must not keep the ceiling from being stored, so the two take turns.
        if (isSyncDue() && !hasJustSynced) {
            fenceLog.sync();
            hasJustSynced = true;
            return 1;
        }
        hasJustSynced = false;
        final boolean wasEnding = isEnding;
        final int work = changeCeiling();
        if (wasEnding) {
            ended.countDown();
        }
        return isSyncDue() ? 1 : work;
    }

    private int changeCeiling() {
        final long next = ceiling.beginChange(fenceLog.appendedOffset(), clock.nanoTime());
        if (next == TokenCeiling.UNCHANGED) {
            return 0;
        }
        fenceLog.sync();
        file.store(next);
        ceiling.onStored(next);
        return 1;
    }

    @Override
    public String roleName() {
        return SyncAgent.FENCES_ROLE_NAME;
    }
}
