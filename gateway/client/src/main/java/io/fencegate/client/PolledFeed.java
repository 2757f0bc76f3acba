package io.fencegate.client;

import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.fetch.FetchLink;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.client.takeover.RecordFeed;

/** A cursor on a polling client's link. Used on the client's thread. */
final class PolledFeed implements RecordFeed {
    private final LogCalls calls;
    private final CursorRequest request;
    private final FetchLink link;

    PolledFeed(final LogCalls calls, final CursorRequest request) {
        this.calls = calls;
        this.request = request;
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
            return request.takeReady();
        } finally {
            calls.thread().exit(true);
        }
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
