package io.fencegate.verification.checker.log;

import io.fencegate.verification.checker.fact.Call;
import io.fencegate.verification.checker.fact.Checker;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.checker.log.AppendedRecords.Entry;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * S9: the journal holds a batch at consecutive positions or not at all, a reader delivers the rest of a batch in one step,
 * and no open or read finds a batch unfinished. What belongs to a batch is taken from its caller, not from the journal.
 *
 * <p>One thread.
 */
public final class AtomicBatches implements Checker {
    /** The latest delivery of each reader that is inside a batch. */
    private final Map<Reader, Event> unfinished = new LinkedHashMap<>();

    private final AppendedRecords records;
    private final Findings findings;

    /** The previous write in the journal, if its batch continues. */
    private Event journaledPart;

    /** Starts without batches. @param records of the same history @param findings that are added to */
    public AtomicBatches(final AppendedRecords records, final Findings findings) {
        this.records = records;
        this.findings = findings;
    }

    @Override
    public void onObserved(final Event event, final long index) {
        if (event.kind() == EventKind.JOURNALED_WRITE) {
            onJournaled(event);
        } else if (event.kind() == EventKind.DELIVERED) {
            final Event part = unfinished.remove(new Reader(event));
            if (part != null) {
                checkDelivered(part, part.atNs() == event.atNs());
            }
            if (continues(records.callOf(event))) {
                unfinished.put(new Reader(event), event);
            }
        }
    }

    @Override
    public void onEnded(final Call call, final Event end, final long index) {
        final boolean namesLastRecord = end.kind() == EventKind.OPEN_ENDED || end.kind() == EventKind.READ_ENDED;
        final Entry last = namesLastRecord && records.isKnown() ? records.at(end) : null;
        final Event write = last == null ? null : records.callOf(last.appended);
        if (write != null && write.batchCount() > 0) {
            check(!continues(write), "a resource's last record was inside a batch", last.appended, end);
        }
    }

    @Override
    public void onFinished() {
        unfinished.values().forEach(part -> checkDelivered(part, false));
        if (journaledPart != null) {
            check(false, "the journal ends inside a batch", journaledPart, null);
        }
    }

    private void onJournaled(final Event record) {
        final Event call = records.callOf(record);
        if (journaledPart != null) {
            final Event before = records.callOf(journaledPart);
            final boolean isNext = call != null
                    && call.actor().equals(before.actor())
                    && call.op() == before.op() + 1
                    && record.position() == journaledPart.position() + 1;
            check(isNext, "the journal holds a batch without its end", journaledPart, record);
        } else if (call != null && call.batchCount() > 0) {
            check(call.batchIndex() == 0, "the journal holds a batch without its start", record, null);
        }
        journaledPart = continues(call) ? record : null;
    }

    private static boolean continues(final Event call) {
        return call != null && call.batchIndex() + 1 < call.batchCount();
    }

    private void checkDelivered(final Event part, final boolean isContinued) {
        check(isContinued, "a reader delivered a part of a batch", part, null);
    }

    private void check(final boolean holds, final String fault, final Event record, final Event other) {
        findings.check(
                Property.S9,
                holds,
                () -> fault + ": resource=" + record.resource() + " position=" + record.position(),
                record,
                other);
    }
}
