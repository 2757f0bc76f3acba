package io.fencegate.storage.flow;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.storage.session.Sessions;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;

/**
 * Chooses the fences that make room in a table that is full, or has enough idle ones. A fence is idle if it has no record and no mark, and no session
 * uses or pins it. The lowest tokens go first, so that grants which are yet to be opened stay above
 * {@link FenceTable#reclaimedToken()} for as long as possible.
 *
 * <p>An idle fence is in its grace period while its holder may be about to reconnect: for
 * {@link Sessions#RECONNECT_GRACE_NS} after this gateway has inherited it, or after the end of a session that used or
 * pinned it. Only a full table without other idle fences reclaims it then.
 *
 * <p>One pass over the table finds a sixteenth of it. If a pass finds all idle fences, closes add to them, and the next
 * pass waits until a session has ended or a grace period may have: a table that is really full refuses quickly.
 *
 * <p>The event loop's thread. Allocates for its first pass, and again when the table has doubled.
 */
final class Reclaimer {
    private static final int BATCH_DIVISOR = 16;
    private static final int BATCH_MIN = 16;
    private static final long RESCAN_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final RecordRef last = new RecordRef();
    private final FenceTable fences;
    private final Sessions sessions;
    private final RulesContext context;
    private final Candidates unclaimed = new Candidates();
    private final Candidates inGrace = new Candidates();

    /** The handles whose fences an earlier leader or run has raised, until their grace period is over. */
    private final BitSet inherited = new BitSet();

    private final long reclaimedTokenAtStart;
    private long sessionsEnded;
    private boolean isStarted;
    private long startNs;
    private long scanNs;
    private long nowNs;

    /** The number of resources without a record from which enough of them are probably idle. */
    private long surplusFrom;

    Reclaimer(final RulesContext context, final Sessions sessions) {
        this.context = context;
        this.sessions = sessions;
        fences = context.fences();
        surplusFrom = fences.idleMax();
        inherited.set(0, fences.size());
        reclaimedTokenAtStart = fences.reclaimedToken();
    }

    void onDutyCycle(final long timeNs) {
        nowNs = timeNs;
        if (!isStarted) {
            isStarted = true;
            startNs = timeNs;
        } else if (!inherited.isEmpty() && timeNs - startNs >= Sessions.RECONNECT_GRACE_NS) {
            inherited.clear();
        }
    }

    /** Returns whether a new name should replace an idle fence, although the table has room. */
    boolean hasSurplus() {
        if (isRescanDue() || unclaimed.found > fences.idleMax()) {
            surplusFrom = fences.idleMax();
        }
        if (fences.countWithoutRecord() < surplusFrom) {
            return false;
        }
        if (unclaimed.lowest.isEmpty()) {
            scan();
        }
        if (2L * unclaimed.found >= fences.idleMax()) {
            return true;
        }
        // Most are in use, or may be. Reclaiming the few others would refuse grants that are only moments old.
        surplusFrom = (long) fences.countWithoutRecord() + fences.idleMax() - unclaimed.found;
        unclaimed.lowest.clear();
        unclaimed.isComplete = false;
        return false;
    }

    /**
     * Reclaims one more fence if grace periods have left too many idle ones, and returns whether it did. Otherwise each
     * change of leader would add to them, until the table is full.
     */
    boolean reclaimExcess() {
        if (unclaimed.found <= fences.idleMax() || unclaimed.lowest.isEmpty()) {
            return false;
        }
        unclaimed.found--;
        return reclaimOne(false);
    }

    /**
     * Reclaims and journals one fence. Returns false if none is idle, or there is no room for the record.
     *
     * @param isFull whether a fence in its grace period may be taken as a last resort
     */
    boolean reclaimOne(final boolean isFull) {
        final int handle = context.recorder().hasRoomForFence() ? nextIdle(isFull) : FenceTable.NO_HANDLE;
        if (handle == FenceTable.NO_HANDLE) {
            return false;
        }
        context.recorder().reclaim(handle, fences.token(handle));
        fences.reclaim(handle);
        return true;
    }

    void onRaised(final int handle) {
        inherited.clear(handle);
    }

    void onClosed(final int handle) {
        if (isIdle(handle)) {
            candidatesOf(handle).append(handle);
        }
    }

    private int nextIdle(final boolean isFull) {
        int handle = unclaimed.take();
        if (handle != FenceTable.NO_HANDLE) {
            return handle;
        }
        if (isFull && unclaimed.isComplete && !isRescanDue()) {
            handle = inGrace.take();
            if (handle != FenceTable.NO_HANDLE || inGrace.isComplete && sessionsEnded == sessions.ended()) {
                return handle;
            }
        }
        scan();
        handle = unclaimed.take();
        return handle == FenceTable.NO_HANDLE && isFull ? inGrace.take() : handle;
    }

    /** Only a pass finds the fences whose grace period is over. */
    private boolean isRescanDue() {
        return !inGrace.lowest.isEmpty() && nowNs - scanNs >= RESCAN_INTERVAL_NS;
    }

    private void scan() {
        final int batch = Math.max(BATCH_MIN, fences.size() / BATCH_DIVISOR);
        unclaimed.reset(batch);
        inGrace.reset(batch);
        for (int handle = 0; handle < fences.size(); handle++) {
            if (isIdle(handle)) {
                candidatesOf(handle).count(handle);
            }
        }
        for (int handle = 0; handle < fences.size(); handle++) {
            if (isIdle(handle)) {
                candidatesOf(handle).select(handle);
            }
        }
        unclaimed.sort();
        inGrace.sort();
        sessionsEnded = sessions.ended();
        scanNs = nowNs;
    }

    private Candidates candidatesOf(final int handle) {
        final boolean mayReconnect = inherited.get(handle)
                || sessions.hasEndedRecently(fences.user(handle))
                || sessions.wasPinnedRecently(fences.token(handle));
        return mayReconnect ? inGrace : unclaimed;
    }

    private boolean isIdle(final int handle) {
        return !fences.hasRecord(handle)
                && !fences.isMarkedEmpty(handle)
                && !fences.isVacant(handle)
                && !sessions.isEstablished(fences.user(handle))
                && !sessions.isPinned(fences.token(handle));
    }

    /** It was in use when newer fences were reclaimed, so its holder may be long-lived and about to reconnect. */
    private boolean isSurvivor(final int handle) {
        final long reclaimedToken = inherited.get(handle) ? reclaimedTokenAtStart : fences.reclaimedToken();
        return fences.token(handle) <= reclaimedToken && fences.lastToken(handle) == 0;
    }

    /** A deletion must have no visible effect until it is durable. */
    private boolean isDurable(final int handle) {
        fences.lastRecord(handle, last);
        return !context.isDurableOnceSynced()
                || last.position() <= context.synced().syncedPosition();
    }

    /** The next fences to reclaim, either of those in their grace period or of the other idle ones. */
    private final class Candidates {
        private LowestTokens lowest = new LowestTokens(0);
        private boolean isComplete;
        private int found;
        private int survivors;

        void reset(final int batch) {
            if (batch >= 2 * lowest.capacity()) {
                lowest = new LowestTokens(batch);
            }
            lowest.clear();
            found = 0;
            survivors = 0;
        }

        void count(final int handle) {
            found++;
            survivors += isSurvivor(handle) ? 1 : 0;
        }

        void select(final int handle) {
            // Grace periods can leave very few other fences. Sparing some of those would cost a pass for each open.
            final boolean isScarce = this == unclaimed && inGrace.found > 0 && found <= lowest.capacity();
            if (isScarce || 2 * survivors > found || !isSurvivor(handle)) {
                lowest.offer(handle, fences.token(handle));
            }
        }

        void sort() {
            lowest.sort();
            isComplete = lowest.size() == found;
        }

        void append(final int handle) {
            isComplete = isComplete && lowest.tryAppend(handle, fences.token(handle));
        }

        int take() {
            while (!lowest.isEmpty()) {
                final int handle = lowest.handle();
                final boolean isUnchanged = fences.token(handle) == lowest.token();
                lowest.remove();
                if (isUnchanged && isIdle(handle) && (this == inGrace || candidatesOf(handle) == this)) {
                    if (isDurable(handle)) {
                        return handle;
                    }
                    isComplete = false;
                }
            }
            return FenceTable.NO_HANDLE;
        }
    }
}
