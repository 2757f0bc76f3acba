package io.fencegate.storage.flow;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.Session;

/** Decides and journals trims. Event loop only; does not allocate. */
final class TrimFlow {
    private final FenceTable fences;
    private final Recorder recorder;
    private final WriteCheck writes;
    private final RefusalAudit refusals;

    TrimFlow(final RulesContext context, final WriteCheck writes, final RefusalAudit refusals) {
        this.writes = writes;
        this.refusals = refusals;
        fences = context.fences();
        recorder = context.recorder();
    }

    /** Fills in the response, and returns its verdict. */
    Verdict onTrim(final Session session, final PendingResponse response, final TrimRequest trim) {
        final Verdict verdict = decide(session, trim);
        final boolean reportsOffset = verdict == Verdict.ACCEPTED || verdict == Verdict.OFFSET_MISMATCH;
        final long offsetNext = reportsOffset ? fences.offsetNext(trim.handle()) : 0;
        if (verdict == Verdict.ACCEPTED) {
            final long position = recorder.appendTrimmed(trim.handle(), trim.token(), trim.offsetBefore());
            fences.mark(trim.handle());
            response.trimmed(verdict, trim.correlationId(), offsetNext, position);
        } else {
            response.trimmed(verdict, trim.correlationId(), offsetNext, 0);
            writes.explain(response, trim.handle(), trim.token());
            refusals.onTrim(verdict, session, trim);
        }
        return verdict;
    }

    private Verdict decide(final Session session, final TrimRequest trim) {
        if (trim.offsetBefore() < 0) {
            return Verdict.MALFORMED;
        }
        final Verdict verdict = writes.decideNext(session, trim.handle(), trim.token(), trim.sequence() + 1);
        if (verdict != Verdict.ACCEPTED) {
            // After further writes, which may include a deletion, the offset may no longer mean the same record.
            return verdict == Verdict.DUPLICATE ? Verdict.SEQUENCE_GAP : verdict;
        }
        if (trim.offsetBefore() > fences.offsetNext(trim.handle())) {
            return Verdict.OFFSET_MISMATCH;
        }
        return recorder.hasRoomForTrim() ? Verdict.ACCEPTED : Verdict.STORAGE_FULL;
    }
}
