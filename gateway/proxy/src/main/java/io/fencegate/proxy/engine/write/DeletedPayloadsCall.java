package io.fencegate.proxy.engine.write;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.client.replay.ReplayedRecord;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.engine.call.Call;
import io.fencegate.proxy.engine.call.Session;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.IntHashSet;

/** Replays what a token has written before one of its deletions. The value has the checksums of those payloads. */
final class DeletedPayloadsCall extends Call<IntHashSet> {
    private static final int POLL_LIMIT = 64;
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final IntHashSet checksums = new IntHashSet();
    private final PayloadCrc crc = new PayloadCrc();
    private final RecordReplay replay;
    private final long token;
    private final long sequenceDeletion;
    private boolean hasPassedDeletion;

    DeletedPayloadsCall(
            final Session session, final Grant grant, final long sequenceDeletion, final Result<IntHashSet> result) {
        super(session.background, result);
        this.token = grant.token();
        this.sequenceDeletion = sequenceDeletion;
        replay = session.client.replay(ReplayRange.of(grant.resource()).fromWrite(token, 1));
    }

    @Override
    protected void work(final long nowNs) {
        if (isEnded() || !isAwaited()) {
            end();
            return;
        }
        try {
            replay.poll(this::onRecord, POLL_LIMIT);
        } catch (final FencegateException failure) {
            fail(failure);
            return;
        }
        if (hasPassedDeletion || replay.isDone()) {
            succeed(checksums);
        } else if (nowNs >= deadlineNs) {
            fail(replay.unreachable());
        } else {
            wakeBy(nowNs + POLL_INTERVAL_NS);
        }
    }

    private void onRecord(final ReplayedRecord record) {
        hasPassedDeletion |= record.token() != token || record.sequence() >= sequenceDeletion;
        if (!hasPassedDeletion && !record.isDeletion()) {
            checksums.add(crc.compute(record.payload(), 0, record.payload().capacity()));
        }
    }

    @Override
    protected void onEnd() {
        replay.close();
    }
}
