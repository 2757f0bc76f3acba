package io.fencegate.storage.flow;

import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.Session;

/**
 * Appends the batch of an {@code OpenAndWrite} whose open has just raised the fence. A batch that cannot be accepted at
 * once is dropped, which leaves a plain open. The client then sends it again, and gets its exact verdict.
 *
 * <p>Event loop only; does not allocate.
 */
final class FirstBatchFlow {
    private final RulesContext context;
    private final AppendFlow appends;
    private final EventLoopCounters counters;

    FirstBatchFlow(final RulesContext context, final AppendFlow appends, final EventLoopCounters counters) {
        this.context = context;
        this.appends = appends;
        this.counters = counters;
    }

    /** Lets the journal's record of a refused open describe the batch's first record. */
    static void describe(final Session session, final AppendRequest batch) {
        final AppendRecords records = batch.records();
        records.next();
        session.pendingWrite().set(batch.header().token(), 1, records.payloadLength(), records.payloadCrc());
    }

    /** Appends the batch if it can, and then changes the open's response. */
    void onFenceRaised(final Session session, final PendingResponse open, final AppendRequest batch) {
        if (!isFenceDurableWithRecords(open)) {
            return;
        }
        final FenceTable fences = context.fences();
        final int handle = open.handle();
        batch.header().target(handle, open.token(), 1, batch.header().offsetExpected());
        fences.opened(handle, open.token(), open.clientId(), session.number());
        if (appends.tryAppend(session, batch)) {
            open.writtenWithOpen(fences);
            counters.count(Verdict.OPENED);
            counters.count(Verdict.ACCEPTED);
        } else {
            fences.suspend(handle, session.number());
        }
    }

    /**
     * Nobody may see a record before its fence, or a ceiling above it, is durable. A synced record follows its fence in
     * the journal.
     */
    private boolean isFenceDurableWithRecords(final PendingResponse open) {
        return context.isDurableOnceSynced()
                || open.isFenceDurable(context.synced().fenceOffsetSynced());
    }
}
