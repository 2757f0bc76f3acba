package io.fencegate.storage.flow;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.IssuerBinding;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.FenceProof;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.Sessions;

/**
 * Decides and journals opens: checks the issuer and the seal, makes room in a full table, and raises the fence. Only
 * the session that opened a resource last can write to it, so journaling its identity here names the sender of every
 * write.
 *
 * <p>The event loop's thread.
 */
final class OpenFlow {
    private final JournaledSenders senders = new JournaledSenders();
    private final FenceTable fences;
    private final Sealer sealer;
    private final Recorder recorder;
    private final IssuerBinding issuer;
    private final Reclaimer reclaimer;
    private final FenceProof proof;
    private final RefusalAudit refusals;

    OpenFlow(final RulesContext context, final Sessions sessions, final FenceProof proof, final RefusalAudit refusals) {
        this.proof = proof;
        this.refusals = refusals;
        fences = context.fences();
        sealer = context.sealer();
        recorder = context.recorder();
        issuer = new IssuerBinding(context.scope().issuer(), fences);
        reclaimer = new Reclaimer(context, sessions);
    }

    void onDutyCycle(final long nowNs) {
        reclaimer.onDutyCycle(nowNs);
    }

    boolean isWellFormed(final long token) {
        return issuer.isWellFormed(token);
    }

    /** Decides an open whose name the session may use. It may reclaim fences, but raises none. */
    Verdict decide(final Session session, final OpenRequest open) {
        final boolean isSealed = !issuer.isExternal()
                && sealer.verifies(
                        open.seal(),
                        open.token(),
                        open.clientId(),
                        open.nameBuffer(),
                        open.nameOffset(),
                        open.nameLength());
        // A seal that a key verifies is the sequencer's, even if it happens to look like a mark.
        if (!(isSealed && sealer.hasKey()) && !issuer.allows(open.seal())) {
            return Verdict.WRONG_ISSUER;
        }
        final boolean hasRoom = recorder.hasRoomForFence();
        final Verdict verdict =
                fences.checkOpen(open, isSealed || issuer.isExternal() || isBelowBoundFloor(open), hasRoom);
        if (verdict == Verdict.OPENED && !hasRoom && !senders.isNamed(fences.find(open), session.identity())) {
            // Once space is free again, the audit would blame the session's writes on the previous sender.
            return Verdict.STORAGE_FULL;
        }
        if (!hasRoom || !issuer.isOrderedAcrossResources()) {
            return verdict;
        }
        final boolean replacesIdle =
                verdict == Verdict.OPENED && reclaimer.hasSurplus() && fences.find(open) == FenceTable.NO_HANDLE;
        final boolean isFull = verdict == Verdict.TABLE_FULL;
        return isFull || replacesIdle ? makeRoom(open, isFull) : verdict;
    }

    /**
     * Such a grant is refused as stale whatever its seal is: its holder must learn that it is fenced, or get the proof
     * that heals a rebuilt sequencer.
     */
    private boolean isBelowBoundFloor(final OpenRequest open) {
        return open.token() < fences.floor()
                && sealer.binding().floorOf(open.nameBuffer(), open.nameOffset(), open.nameLength()) != 0;
    }

    private Verdict makeRoom(final OpenRequest open, final boolean isFull) {
        reclaimer.reclaimOne(isFull);
        Verdict verdict = fences.checkOpen(open, true, true);
        while (verdict == Verdict.TABLE_FULL && reclaimer.reclaimOne(isFull)) {
            verdict = fences.checkOpen(open, true, true);
        }
        if (verdict == Verdict.OPENED && fences.isShortOfNameSpace()) {
            // Free space builds up over several opens, and keeps compactions rare.
            reclaimer.reclaimOne(isFull);
            verdict = fences.checkOpen(open, true, true);
        } else if (verdict == Verdict.OPENED && reclaimer.reclaimExcess()) {
            verdict = fences.checkOpen(open, true, true);
        }
        // The reclaims may have used the room that was counted for this request.
        return verdict == Verdict.STALE_TOKEN || recorder.hasRoomForFence() ? verdict : Verdict.OVERLOADED;
    }

    /**
     * Raises the fence if the token is higher, and returns whether it was. The response waits until that fence, or a
     * ceiling, is durable.
     */
    boolean accept(
            final Session session, final PendingResponse response, final long correlationId, final OpenRequest open) {
        int handle = fences.find(open);
        final long fenceOffset;
        final boolean isHigher = handle == FenceTable.NO_HANDLE || open.token() > fences.token(handle);
        if (isHigher) {
            handle = fences.raise(open);
            reclaimer.onRaised(handle);
            issuer.onRaised(open.token(), open.seal());
            recorder.appendFenceRaised(handle, open, session.identity());
            fenceOffset = recorder.logFence(handle, open);
        } else {
            if (!senders.isNamed(handle, session.identity())) {
                recorder.appendReopened(handle, open, session.identity());
            }
            // The existing fence may not be durable yet.
            fenceOffset = recorder.requestFenceSync();
        }
        senders.onJournaled(handle, session.identity());
        fences.suspend(handle, session.number());
        final long awaited = recorder.offsetToAwait(open.token(), fenceOffset);
        response.open(correlationId, handle, open.token(), open.clientId(), awaited);
        response.identityVersion(session.identity().version());
        response.bind(fences);
        return isHigher;
    }

    /** Completes and journals a refusal. */
    void refuse(final Session session, final PendingResponse response, final OpenRequest open) {
        final Verdict verdict = response.verdict();
        if (!verdict.isAudited()) {
            return;
        }
        final int handle = fences.find(open);
        if (verdict == Verdict.WRONG_ISSUER) {
            response.fencedBy(issuer.tokenHighest(), 0, 0);
        } else if (verdict != Verdict.BAD_SEAL && verdict != Verdict.NOT_ALLOWED) {
            proof.addTo(handle, open, response);
        }
        refusals.onOpen(verdict, session, open, handle);
    }

    void onClose(final Session session, final int handle, final long token) {
        if (fences.token(handle) == token && fences.owner(handle) == session.number()) {
            fences.disown(handle, session.number());
            reclaimer.onClosed(handle);
        }
    }
}
