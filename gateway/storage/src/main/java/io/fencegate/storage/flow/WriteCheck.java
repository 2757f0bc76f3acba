package io.fencegate.storage.flow;

import io.fencegate.core.access.Right;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.Sessions;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The checks of a handle, its token, owner and sequence, which writes, batches and trims share. Event loop only; does
 * not allocate.
 */
final class WriteCheck {
    private static final int EMPTY_PAYLOAD_CRC = 0;

    private final UnsafeBuffer name = new UnsafeBuffer(new byte[ResourceName.LENGTH_MAX]);
    private final WriteRequest emptyWrite = new WriteRequest().payload(name, 0, 0);
    private final RecordRef record = new RecordRef();
    private final FenceTable fences;
    private final Sessions sessions;
    private final OpenFlow opens;

    WriteCheck(final FenceTable fences, final Sessions sessions, final OpenFlow opens) {
        this.fences = fences;
        this.sessions = sessions;
        this.opens = opens;
    }

    /**
     * Decides whether a session may write next with this sequence, whatever the payload, in a request that needs
     * offsets. A sequence that is taken gets {@code DUPLICATE}.
     */
    Verdict decideNext(final Session session, final int handle, final long token, final long sequence) {
        if (!fences.isNumbered()) {
            return Verdict.UNSUPPORTED;
        }
        final Verdict verdict = decide(session, emptyWrite.header(handle, token, sequence, EMPTY_PAYLOAD_CRC), true);
        return verdict == Verdict.PAYLOAD_MISMATCH ? Verdict.DUPLICATE : verdict;
    }

    /** Decides a write, without storing it. */
    Verdict decide(final Session session, final WriteRequest write, final boolean hasRoom) {
        if (!opens.isWellFormed(write.token()) || write.sequence() <= 0) {
            return Verdict.MALFORMED;
        }
        if (session.responses().isFull()) {
            return Verdict.OVERLOADED;
        }
        Verdict verdict = fences.checkWrite(session.number(), write, hasRoom);
        if (verdict == Verdict.NOT_OWNER && !sessions.isEstablished(fences.owner(write.handle()))) {
            // A session may end while it owns a million resources, so each is disowned only on demand.
            // It stays the user, so that the fence keeps its grace period.
            fences.suspend(write.handle(), fences.owner(write.handle()));
            verdict = fences.checkWrite(session.number(), write, hasRoom);
        }
        if (verdict.isSuccess()) {
            return verdict;
        }
        if (isReassigned(session, write.handle()) && write.token() <= fences.reclaimedToken()) {
            // It may be meant for the handle's earlier resource. The client opens by name, and gets the exact verdict.
            return Verdict.UNKNOWN_RESOURCE;
        }
        return mayAccess(session, Right.WRITE, write.handle()) ? verdict : Verdict.NOT_ALLOWED;
    }

    /** Whether a handle may name another resource than the session believes. */
    boolean isReassigned(final Session session, final int handle) {
        return isKnown(handle) && fences.incarnation(handle) != 0 && fences.owner(handle) != session.number();
    }

    /** A refusal must not reveal a resource's state or holder to a session that may not open it. */
    boolean mayAccess(final Session session, final Right right, final int handle) {
        return !isKnown(handle) || session.permit().rights().allows(right, name, 0, fences.copyName(handle, name, 0));
    }

    /** Returns whether a handle, which a client may have made up, has ever been assigned. */
    boolean isKnown(final int handle) {
        return handle >= 0 && handle < fences.size();
    }

    /** Acknowledges a sequence that was accepted before. */
    void duplicate(final PendingResponse response, final int handle, final long token, final long sequence) {
        fences.lastRecord(handle, record);
        response.writeAccepted(Verdict.DUPLICATE, handle, token, sequence, record.position());
        if (sequence == fences.sequenceLast(handle)) {
            response.record().set(record.generation(), record.position(), record.locator());
        }
    }

    /** Adds to a refusal the fence, sequence or offset that caused it. */
    void explain(final PendingResponse response, final int handle, final long token) {
        final Verdict verdict = response.verdict();
        if (verdict == Verdict.STALE_TOKEN || verdict == Verdict.NOT_OPEN) {
            final long fence = fences.tokenLeast(handle);
            if (fence != token) {
                final boolean isFloor = fence != fences.token(handle);
                response.writeExpected(fence, isFloor ? 0 : fences.clientId(handle), 0);
            }
        } else if (verdict == Verdict.SEQUENCE_GAP) {
            response.writeExpected(0, 0, fences.sequenceLast(handle) + 1);
        } else if (verdict == Verdict.OFFSET_MISMATCH) {
            response.writeExpected(0, 0, fences.offsetNext(handle));
        }
    }
}
