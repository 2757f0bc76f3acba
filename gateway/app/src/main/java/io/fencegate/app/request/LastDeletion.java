package io.fencegate.app.request;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayListener;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.client.replay.ReplayedRecord;
import io.fencegate.core.grant.Verdict;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Finds the last deletion among a resource's stored records. A deleted record has no offset, so the search ends at the
 * first record that has one, which is usually the first of all. Runs on the main thread.
 */
final class LastDeletion implements ReplayListener {
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private long position;
    private boolean isPassed;

    private LastDeletion() {}

    /** Returns the deletion's journal position, or 0 if the range has none. The range must not follow. */
    static long positionIn(final FencegateClient client, final ReplayRange range, final long timeoutNs) {
        final LastDeletion last = new LastDeletion();
        try (RecordReplay replay = client.replay(range)) {
            long servedNs = System.nanoTime();
            while (!last.isPassed && !replay.isDone()) {
                if (client.poll() + replay.poll(last, 1) == 0) {
                    LockSupport.parkNanos(IDLE_NS);
                }
                if (replay.isBegun()) {
                    servedNs = System.nanoTime();
                } else if (!replay.isDone() && System.nanoTime() - servedNs > timeoutNs) {
                    throw replay.unreachable();
                }
            }
        } catch (final RefusedException refused) {
            // The replay that prints meets these too, after the records before them.
            if (!isEmpty(refused)
                    && refused.verdict() != Verdict.CORRUPT_PAYLOAD
                    && refused.verdict() != Verdict.TRIMMED) {
                throw refused;
            }
        }
        return last.position;
    }

    static boolean isEmpty(final RefusedException refused) {
        return refused.verdict() == Verdict.NO_RECORD || refused.verdict() == Verdict.UNKNOWN_RESOURCE;
    }

    @Override
    public void onRecord(final ReplayedRecord record) {
        if (record.isDeletion()) {
            position = record.position();
        }
        isPassed = record.offset() >= 0;
    }
}
