package io.fencegate.client;

import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.fetch.FetchLink;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.client.takeover.RecordFeed;

/** A cursor on a polling client's link. It allocates only while its queues grow. Used on the client's thread. */
final class PolledFeed implements RecordFeed {
    /** Not the cursor's own queue, whose records move when the consumer polls the client. */
    private final RecordQueue taken = new RecordQueue();

    private final LogCalls calls;
    private final CursorRequest request;
    private final FetchLink link;

    PolledFeed(final LogCalls calls, final CursorRequest request) {
        this.calls = calls;
        this.request = request;
        request.cursor().records().keepCapacity();
        link = calls.start(request);
    }

    @Override
    public RecordQueue poll() {
        return takeAfter(false);
    }

    @Override
    public RecordQueue take() {
        return takeAfter(true);
    }

    private RecordQueue takeAfter(final boolean waits) {
        calls.thread().enterAlone();
        try {
            calls.checkOpen();
            if (waits) {
                calls.awaitRecords(request);
            } else {
                link.poll();
            }
            request.checkFailure();
            if (!request.cursor().records().hasNext()) {
                return null;
            }
            request.cursor().records().moveReadyTo(taken);
            request.onConsumed();
            return taken;
        } finally {
            calls.thread().exit(true);
        }
    }

    @Override
    public boolean isComplete() {
        return request.cursor().isComplete();
    }

    @Override
    public long offsetFirst() {
        return request.cursor().offsetFirst();
    }

    @Override
    public long offsetNext() {
        return request.cursor().offsetNext();
    }

    @Override
    public void close() {
        calls.stop(request);
    }
}
