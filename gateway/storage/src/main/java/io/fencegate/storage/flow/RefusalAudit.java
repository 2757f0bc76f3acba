package io.fencegate.storage.flow;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.BatchHeader;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.PendingWrite;
import io.fencegate.storage.session.RefusalLimit;
import io.fencegate.storage.session.Session;

/**
 * Journals the refusals that are audited, within the rate limit and while there is room. Event loop only; does not
 * allocate.
 */
final class RefusalAudit {
    private final FenceTable fences;
    private final Recorder recorder;
    private final RefusalLimit limit;
    private final EventLoopCounters counters;
    private final RefusedRequest refusal = new RefusedRequest();
    private long nowNs;

    RefusalAudit(
            final FenceTable fences,
            final Recorder recorder,
            final RefusalLimit limit,
            final EventLoopCounters counters) {
        this.counters = counters;
        this.fences = fences;
        this.recorder = recorder;
        this.limit = limit;
    }

    void onDutyCycle(final long nowNs) {
        this.nowNs = nowNs;
    }

    /** Journals an open that was refused on arrival. {@code handle} may be {@link FenceTable#NO_HANDLE}. */
    void onOpen(final Verdict verdict, final Session session, final OpenRequest open, final int handle) {
        if (!mayJournal(verdict, handle, open.nameLength())) {
            return;
        }
        final PendingWrite write = session.pendingWrite();
        if (write.belongsTo(open.token())) {
            refusal.request(verdict, open.token(), write.sequence(), open.clientId())
                    .payload(write.payloadLength(), write.payloadCrc());
        } else {
            refusal.request(verdict, open.token(), 0, open.clientId());
        }
        if (handle == FenceTable.NO_HANDLE) {
            refusal.nameOf(open);
        } else {
            refusal.resource(handle, fences.tokenLeast(handle));
        }
        append(session, handle);
    }

    /** Journals an open that was overtaken by another while its fence was being synced. */
    void onOvertakenOpen(final Session session, final PendingResponse response, final int handle) {
        refusal.request(response.verdict(), response.token(), 0, session.clientId());
        if (response.identityVersion() != session.identity().version()) {
            refusal.dropLabel();
        }
        appendIfAllowed(session, handle);
    }

    void onWrite(final Verdict verdict, final Session session, final WriteRequest write) {
        refusal.request(verdict, write.token(), write.sequence(), session.clientId())
                .payload(write.payloadLength(), write.payloadCrc());
        appendIfAllowed(session, write.handle());
    }

    /** Journals a batch as one write, with its first sequence, its whole length and its last record's checksum. */
    void onBatch(final Verdict verdict, final Session session, final BatchHeader batch, final int lastPayloadCrc) {
        refusal.request(verdict, batch.token(), batch.sequence(), session.clientId())
                .payload(batch.payloadLength(), lastPayloadCrc);
        appendIfAllowed(session, batch.handle());
    }

    /** Journals a trim like an open: without a sequence or a payload. */
    void onTrim(final Verdict verdict, final Session session, final TrimRequest trim) {
        refusal.request(verdict, trim.token(), 0, session.clientId());
        appendIfAllowed(session, trim.handle());
    }

    private void appendIfAllowed(final Session session, final int handle) {
        if (refusal.verdict() == Verdict.NOT_ALLOWED && fences.isVacant(handle)) {
            // With its handle, the record would pass for one of the reclaimed name.
            if (mayJournal(refusal.verdict(), FenceTable.NO_HANDLE, 0)) {
                append(session, FenceTable.NO_HANDLE);
            }
        } else if (mayJournal(refusal.verdict(), handle, 0)) {
            refusal.resource(handle, fences.tokenLeast(handle));
            append(session, handle);
        }
    }

    private boolean mayJournal(final Verdict verdict, final int handle, final int nameLength) {
        if (!verdict.isAudited() || !limit.tryJournal(handle, nowNs)) {
            return false;
        }
        if (!recorder.hasRoom(nameLength)) {
            limit.omit(handle);
            return false;
        }
        return true;
    }

    private void append(final Session session, final int handle) {
        recorder.appendRefused(refusal.identity(session.identity()).omitted(limit.takeOmitted(handle)));
        counters.onRefusalJournaled(refusal, fences);
    }
}
