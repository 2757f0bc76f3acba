package io.fencegate.storage.flow;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.storage.session.Sessions;

/**
 * Chooses the fences that make room in a table that is full, or has enough idle ones. A fence is idle if it has no record and no mark, and no session
 * uses or pins it. The lowest tokens go first, so that grants which are yet to be opened stay above
 * {@link FenceTable#reclaimedToken()} for as long as possible.
 *
 * <p>One pass over the table finds a sixteenth of it. If a pass finds all idle fences, closes add to them, and the next
 * pass waits until a session has ended: a table that is really full refuses quickly.
 *
 * <p>The event loop's thread. Allocates for its first pass, and again when the table has doubled.
 */
final class Reclaimer {
    private static final int BATCH_DIVISOR = 16;
    private static final int BATCH_MIN = 16;

    private final RecordRef last = new RecordRef();
    private final FenceTable fences;
    private final Sessions sessions;
    private final RulesContext context;
    private LowestTokens candidates;
    private boolean hasAllCandidates;
    private long sessionsEnded;
    private int idleFound;

    /** The number of resources without a record from which enough of them are probably idle. */
    private long surplusFrom;

    Reclaimer(final RulesContext context, final Sessions sessions) {
        this.context = context;
        this.sessions = sessions;
        fences = context.fences();
        surplusFrom = fences.idleMax();
    }

    /** Returns whether a new name should replace an idle fence, although the table has room. */
    boolean hasSurplus() {
        if (fences.countWithoutRecord() < surplusFrom) {
            return false;
        }
        if (candidates == null || candidates.isEmpty()) {
            scan();
        }
        if (2L * idleFound >= fences.idleMax()) {
            return true;
        }
        // Most are in use. Reclaiming the few others would refuse grants that are only moments old.
        surplusFrom = (long) fences.countWithoutRecord() + fences.idleMax() - idleFound;
        candidates.clear();
        hasAllCandidates = false;
        return false;
    }

    /** Reclaims and journals one fence. Returns false if none is idle, or there is no room for the record. */
    boolean reclaimOne() {
        final int handle = context.recorder().hasRoomForFence() ? nextIdle() : FenceTable.NO_HANDLE;
        if (handle == FenceTable.NO_HANDLE) {
            return false;
        }
        context.recorder().reclaim(handle, fences.token(handle));
        fences.reclaim(handle);
        return true;
    }

    void onClosed(final int handle) {
        if (hasAllCandidates && isIdle(handle)) {
            hasAllCandidates = candidates.tryAppend(handle, fences.token(handle));
        }
    }

    private int nextIdle() {
        final int handle = takeCandidate();
        if (handle != FenceTable.NO_HANDLE || hasAllCandidates && sessionsEnded == sessions.ended()) {
            return handle;
        }
        scan();
        return takeCandidate();
    }

    private int takeCandidate() {
        while (candidates != null && !candidates.isEmpty()) {
            final int handle = candidates.handle();
            final boolean isUnchanged = fences.token(handle) == candidates.token();
            candidates.remove();
            if (isUnchanged && isIdle(handle)) {
                if (isDurable(handle)) {
                    return handle;
                }
                hasAllCandidates = false;
            }
        }
        return FenceTable.NO_HANDLE;
    }

    private void scan() {
        final int batch = Math.max(BATCH_MIN, fences.size() / BATCH_DIVISOR);
        if (candidates == null || batch >= 2 * candidates.capacity()) {
            candidates = new LowestTokens(batch);
        }
        int idle = 0;
        int survivors = 0;
        for (int handle = 0; handle < fences.size(); handle++) {
            if (isIdle(handle)) {
                idle++;
                survivors += isSurvivor(handle) ? 1 : 0;
            }
        }
        final boolean sparesSurvivors = 2 * survivors <= idle;
        candidates.clear();
        for (int handle = 0; handle < fences.size(); handle++) {
            if (isIdle(handle) && !(sparesSurvivors && isSurvivor(handle))) {
                candidates.offer(handle, fences.token(handle));
            }
        }
        candidates.sort();
        idleFound = idle;
        hasAllCandidates = candidates.size() == idle;
        sessionsEnded = sessions.ended();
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
        return fences.token(handle) <= fences.reclaimedToken() && fences.lastToken(handle) == 0;
    }

    /** A deletion must have no visible effect until it is durable. */
    private boolean isDurable(final int handle) {
        fences.lastRecord(handle, last);
        return !context.isDurableOnceSynced()
                || last.position() <= context.synced().syncedPosition();
    }
}
