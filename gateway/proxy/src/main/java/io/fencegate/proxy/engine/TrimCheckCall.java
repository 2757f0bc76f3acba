package io.fencegate.proxy.engine;

import io.fencegate.client.error.UnsafeTrimException;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.client.takeover.TrimCheck;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.backend.Result;

/** Runs a {@link TrimCheck}, and succeeds if the trim is safe. Each response restarts its timeout. */
final class TrimCheckCall extends CursorCall<Void> {
    private final TrimCheck check;

    TrimCheckCall(final Scope scope, final String name, final long before, final Result<Void> result) {
        super(scope, name, result);
        check = new TrimCheck(name, before);
        fetch(check.newRequest());
        wake();
    }

    @Override
    void onRecords(final RecordQueue records) {
        deadlineNs = context.nowNs() + context.callTimeoutNs;
        final FetchCursor cursor = request.cursor();
        if (check.onRecords(records)
                || cursor.isEnded() && (cursor.failure() == null || TrimCheck.isEndOfRecords(cursor.failure()))) {
            try {
                check.throwIfUnsafe();
            } catch (final UnsafeTrimException unsafe) {
                fail(unsafe);
                return;
            }
            succeed(null);
        }
    }

    @Override
    void onFailed(final Failure failure) {
        fail(failure);
    }

    @Override
    long keptLength() {
        return 0;
    }

    @Override
    void work(final long nowNs) {
        if (isEnded()) {
            return;
        }
        if (nowNs >= deadlineNs) {
            fail(request.unreachable());
        } else {
            wakeBy(deadlineNs);
        }
    }
}
