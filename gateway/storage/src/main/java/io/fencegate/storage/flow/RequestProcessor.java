package io.fencegate.storage.flow;

import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireTemplates;
import io.fencegate.core.access.DataRights;
import io.fencegate.core.access.Right;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.FenceProof;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.ResponseQueue;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionNumbers;
import io.fencegate.storage.session.SessionState;
import io.fencegate.storage.session.Sessions;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Decides each request: reserves a response slot, checks the fence, appends the record, updates the fence table and
 * queues the response. A session sends one hello first; anything out of that order is malformed.
 *
 * <p>Runs on the event loop, and does not allocate after warm-up.
 */
final class RequestProcessor implements RequestHandler {
    private final RecordRef record = new RecordRef();
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[ResourceName.LENGTH_MAX]);
    private final Sessions sessions;
    private final SessionNumbers numbers;
    private final FenceTable fences;
    private final Partition partition;
    private final OpenFlow opens;
    private final WriteCheck writes;
    private final AppendFlow appends;
    private final FirstBatchFlow firstBatches;
    private final TrimFlow trims;
    private final Recorder recorder;
    private final RefusalAudit refusals;
    private final EventLoopCounters counters;

    RequestProcessor(
            final Sessions sessions,
            final RulesContext context,
            final FenceProof proof,
            final RefusalAudit refusals,
            final EventLoopCounters counters) {
        this.sessions = sessions;

        this.refusals = refusals;
        this.counters = counters;
        fences = context.fences();
        partition = context.scope().partition();
        opens = new OpenFlow(context, sessions, proof, refusals);
        writes = new WriteCheck(fences, sessions, opens);
        appends = new AppendFlow(context, writes, refusals, counters);
        firstBatches = new FirstBatchFlow(context, appends, counters);
        trims = new TrimFlow(context, writes, refusals);
        recorder = context.recorder();
        numbers = new SessionNumbers(recorder.generation());
    }

    void onDutyCycle(final long nowNs) {
        sessions.onDutyCycle(nowNs);
        opens.onDutyCycle(nowNs);
        appends.onDutyCycle(nowNs);
    }

    @Override
    public void onHello(
            final Session session, final long correlationId, final long clientId, final int protocolVersion) {
        final PendingResponse response = session.responses().reserve();
        final int version = SchemaHistory.WIRE.negotiate(protocolVersion);
        if (session.state() != SessionState.HELLO_AWAITED || !SchemaHistory.WIRE.reads(version)) {
            refuseRequest(session, response, Verdict.MALFORMED, correlationId, WireTemplates.HELLO);
        } else if (session.responses().isFull()) {
            refuseRequest(session, response, Verdict.OVERLOADED, correlationId, WireTemplates.HELLO);
        } else if (!session.isRelayed() && !sessions.hasRoom()) {
            refuseRequest(session, response, Verdict.SESSION_LIMIT, correlationId, WireTemplates.HELLO);
            session.leave(SessionEnd.SESSION_LIMIT);
        } else {
            sessions.establish(session, numbers.next(), clientId);
            session.protocolVersion(version);
            response.welcome(correlationId);
            session.responses().add();
        }
    }

    @Override
    public void onIdentify(final Session session, final DirectBuffer buffer, final int offset, final int length) {
        if (refusesBeforeHello(session, WireTemplates.IDENTIFY)) {
            return;
        }
        if (!session.identity().tryLabel(buffer, offset, length)) {
            onMalformed(session, 0, WireTemplates.IDENTIFY);
        }
    }

    @Override
    public void onPendingWrite(
            final Session session,
            final long token,
            final long sequence,
            final int payloadLength,
            final int payloadCrc) {
        if (!refusesBeforeHello(session, WireTemplates.PENDING_WRITE)) {
            session.pendingWrite().set(token, sequence, payloadLength, payloadCrc);
        }
    }

    @Override
    public void onOpen(final Session session, final long correlationId, final OpenRequest open) {
        if (!refusesBeforeHello(session, WireTemplates.OPEN)) {
            open(session, correlationId, open, null);
        }
    }

    @Override
    public void onOpenAndWrite(
            final Session session, final long correlationId, final OpenRequest open, final AppendRequest batch) {
        if (!refusesBeforeHello(session, WireTemplates.OPEN_AND_WRITE)) {
            FirstBatchFlow.describe(session, batch);
            open(session, correlationId, open, batch);
        }
    }

    /** {@code batch} is null for a plain open. */
    private void open(
            final Session session, final long correlationId, final OpenRequest open, final AppendRequest batch) {
        final ResponseQueue responses = session.responses();
        final PendingResponse response = responses.reserve();
        final Verdict refusal =
                opens.isWellFormed(open.token()) ? refusalOfName(session, Right.WRITE, open) : Verdict.MALFORMED;
        final Verdict verdict = refusal == null ? opens.decide(session, open) : refusal;
        if (verdict == Verdict.OPENED) {
            final boolean isRaised = opens.accept(session, response, correlationId, open);
            // A late copy of the request must not write after another open has reported that the batch is missing.
            if (isRaised && batch != null) {
                firstBatches.onFenceRaised(session, response, batch);
            }
        } else {
            response.openRefused(verdict, correlationId, open.token());
            counters.count(verdict);
            opens.refuse(session, response, open);
        }
        session.pendingWrite().clear();
        responses.add();
    }

    @Override
    public void onWrite(final Session session, final WriteRequest write) {
        if (refusesBeforeHello(session, WireTemplates.WRITE)) {
            return;
        }
        final ResponseQueue responses = session.responses();
        final PendingResponse response = responses.reserve();
        final Verdict verdict = decideWrite(session, write);
        if (verdict == Verdict.ACCEPTED) {
            accept(response, write);
        } else if (verdict == Verdict.DUPLICATE) {
            writes.duplicate(response, write.handle(), write.token(), write.sequence());
        } else {
            refuseWrite(session, response, verdict, write);
        }
        responses.add();
        counters.count(verdict);
    }

    @Override
    public void onUseWriteRuns(final Session session) {
        if (!refusesBeforeHello(session, WireTemplates.USE_WRITE_RUNS)) {
            session.responses().useRuns();
        }
    }

    @Override
    public boolean onWriteRun(final Session session, final WriteRunRequest run) {
        if (refusesBeforeHello(session, WireTemplates.WRITE_RUN)) {
            return true;
        }
        run.skip(session.runWritesDecided());
        while (run.hasNext() && session.isRead() && recorder.recordsMax() > 0) {
            onWrite(session, run.next());
        }
        session.runWritesDecided(run.hasNext() ? run.index() : 0);
        return !run.hasNext();
    }

    @Override
    public void onUseOffsets(final Session session) {
        if (!refusesBeforeHello(session, WireTemplates.USE_OFFSETS)) {
            session.useOffsets();
        }
    }

    @Override
    public boolean onAppend(final Session session, final AppendRequest part) {
        if (refusesBeforeHello(session, WireTemplates.APPEND)) {
            return true;
        }
        if (!AppendFlow.isConsistent(session.batch(), part)) {
            appends.drop(session);
            onMalformed(session, 0, WireTemplates.APPEND);
            return true;
        }
        return appends.tryPart(session, part);
    }

    @Override
    public void onTrim(final Session session, final TrimRequest trim) {
        if (!refusesBeforeHello(session, WireTemplates.TRIM)) {
            counters.count(trims.onTrim(session, session.responses().reserve(), trim));
            session.responses().add();
        }
    }

    @Override
    public void onClose(final Session session, final int handle, final long token) {
        if (!refusesBeforeHello(session, WireTemplates.CLOSE) && writes.isKnown(handle)) {
            opens.onClose(session, handle, token);
        }
    }

    @Override
    public void onPin(final Session session, final long token) {
        if (!refusesBeforeHello(session, WireTemplates.PIN)) {
            sessions.pin(session, token);
        }
    }

    @Override
    public void onRead(final Session session, final long correlationId, final OpenRequest read) {
        if (refusesBeforeHello(session, WireTemplates.READ)) {
            return;
        }
        final Verdict refusal = refusalOfName(session, Right.READ, read);
        if (refusal == Verdict.NOT_ALLOWED) {
            counters.onReadNotAllowed(
                    session.permit().principal(), read.nameBuffer(), read.nameOffset(), read.nameLength());
        }
        final int handle = refusal == null ? fences.find(read) : FenceTable.NO_HANDLE;
        respondToRead(session, correlationId, WireTemplates.READ, refusal, handle);
    }

    @Override
    public void onReadByHandle(final Session session, final long correlationId, final int handle) {
        if (refusesBeforeHello(session, WireTemplates.READ_BY_HANDLE)) {
            return;
        }
        final Verdict refusal;
        if (session.responses().isFull()) {
            refusal = Verdict.OVERLOADED;
        } else if (writes.isReassigned(session, handle)) {
            // UNKNOWN_RESOURCE would claim that the resource has no record.
            refusal = Verdict.NOT_OPEN;
        } else if (writes.mayAccess(session, Right.READ, handle)) {
            refusal = null;
        } else {
            refusal = Verdict.NOT_ALLOWED;
            counters.onReadNotAllowed(session.permit().principal(), name, 0, fences.copyName(handle, name, 0));
        }
        respondToRead(session, correlationId, WireTemplates.READ_BY_HANDLE, refusal, handle);
    }

    private void respondToRead(
            final Session session,
            final long correlationId,
            final int templateId,
            final Verdict refusal,
            final int handle) {
        final PendingResponse response = session.responses().reserve();
        if (refusal != null) {
            refuseRequest(session, response, refusal, correlationId, templateId);
        } else if (!writes.isKnown(handle)) {
            refuseRequest(session, response, Verdict.UNKNOWN_RESOURCE, correlationId, templateId);
        } else if (fences.lastToken(handle) == 0) {
            refuseRequest(session, response, Verdict.NO_RECORD, correlationId, templateId);
        } else {
            response.lastRecord(correlationId, templateId, fences, handle);
            if (response.verdict() == Verdict.NO_RECORD) {
                counters.count(Verdict.NO_RECORD);
            }
            session.responses().add();
        }
    }

    @Override
    public void onMalformed(final Session session, final long correlationId, final int templateId) {
        refuseRequest(session, session.responses().reserve(), Verdict.MALFORMED, correlationId, templateId);
    }

    @Override
    public void onKeepAlive(final Session session) {
        refusesBeforeHello(session, WireTemplates.KEEP_ALIVE);
    }

    @Override
    public void onGoodbye(final Session session) {
        if (!refusesBeforeHello(session, WireTemplates.GOODBYE)) {
            session.leave(SessionEnd.GOODBYE);
        }
    }

    /** Refuses a request of a session that is not established, and returns whether it did. */
    private boolean refusesBeforeHello(final Session session, final int templateId) {
        if (session.state() == SessionState.ACTIVE) {
            return false;
        }
        onMalformed(session, 0, templateId);
        return true;
    }

    /** Returns the verdict that refuses a request for this name, whether or not the resource exists, or null. */
    private Verdict refusalOfName(final Session session, final Right right, final OpenRequest request) {
        if (!ResourceName.isValid(request.nameBuffer(), request.nameOffset(), request.nameLength())) {
            return Verdict.MALFORMED;
        }
        if (session.responses().isFull()) {
            return Verdict.OVERLOADED;
        }
        final DataRights rights = session.permit().rights();
        if (!rights.allows(right, request.nameBuffer(), request.nameOffset(), request.nameLength())) {
            return Verdict.NOT_ALLOWED;
        }
        return partition.contains(request.nameBuffer(), request.nameOffset(), request.nameLength())
                ? null
                : Verdict.WRONG_PARTITION;
    }

    private Verdict decideWrite(final Session session, final WriteRequest write) {
        // Like a trim, a deletion is how a holder frees a full disk.
        final boolean hasRoom =
                write.isDeletion() ? recorder.hasRoomForTrim() : recorder.hasRoom(write.payloadLength());
        return writes.decide(session, write, hasRoom);
    }

    private void accept(final PendingResponse response, final WriteRequest write) {
        final long position = recorder.appendAccepted(write);
        counters.accepted(write.payloadLength());
        record.set(
                recorder.generation(),
                position,
                write.isDeletion() ? RecordRef.DELETION_LOCATOR : recorder.lastLocator());
        fences.accepted(write.handle(), write.token(), write.sequence(), write.payloadCrc(), record);
        response.writeAccepted(Verdict.ACCEPTED, write.handle(), write.token(), write.sequence(), position);
        response.record().set(record.generation(), position, record.locator());
    }

    private void refuseWrite(
            final Session session, final PendingResponse response, final Verdict verdict, final WriteRequest write) {
        response.writeRefused(verdict, write.handle(), write.token(), write.sequence());
        writes.explain(response, write.handle(), write.token());
        refusals.onWrite(verdict, session, write);
    }

    private void refuseRequest(
            final Session session,
            final PendingResponse response,
            final Verdict verdict,
            final long correlationId,
            final int templateId) {
        response.requestRefused(verdict, correlationId, templateId);
        session.responses().add();
        counters.count(verdict);
    }
}
