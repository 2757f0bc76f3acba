package io.fencegate.client;

import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.fetch.FetchLink;
import io.fencegate.client.fetch.PendingList;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.session.reader.FetchCursor;
import java.util.List;

/** The parts of a polling client that one reader, log or listing uses, and their blocking waits. */
final class LogCalls {
    private final FencegateClient client;
    private final ClientThread thread;
    private final CallTimer timer;
    private final long timeoutNs;

    /** The timer polls the whole client. */
    LogCalls(
            final FencegateClient client, final ClientThread thread, final CallTimer timer, final ClientConfig config) {
        this.client = client;
        this.thread = thread;
        this.timer = timer;
        this.timeoutNs = config.callTimeoutNs();
    }

    ClientThread thread() {
        return thread;
    }

    /** Starts a request, and returns its link. */
    FetchLink start(final CursorRequest request) {
        final boolean isOutermost = thread.enter();
        try {
            final FetchLink link = client.fetchLinks().of(request.resource());
            link.add(request);
            return link;
        } finally {
            thread.exit(isOutermost);
        }
    }

    void stop(final CursorRequest request) {
        final boolean isOutermost = thread.enter();
        try {
            request.detach();
        } finally {
            thread.exit(isOutermost);
        }
    }

    /** Throws if the client is closed. */
    void checkOpen() {
        client.fetchLinks();
    }

    /**
     * Polls the client until a cursor has records or has ended. The caller has entered the thread. There is no timeout
     * while a follower is connected and merely has nothing to read.
     */
    void awaitRecords(final CursorRequest request) {
        final FetchCursor cursor = request.cursor();
        long responses = -1;
        boolean wasWaiting = false;
        while (!cursor.records().hasNext() && !cursor.isEnded()) {
            final boolean isWaiting = cursor.waitMs() > 0;
            if (responses != request.responses() || wasWaiting && !isWaiting) {
                responses = request.responses();
                timer.begin(timeoutNs);
            }
            if (isWaiting ? Thread.currentThread().isInterrupted() : timer.isOver()) {
                throw request.unreachable();
            }
            wasWaiting = isWaiting;
            timer.idle(0);
        }
    }

    /** Runs a listing and blocks for its result. The timeout applies to each page. */
    List<ResourceInfo> list(final PendingList list) {
        thread.enterAlone();
        try {
            list.attach(client.fetchLinks());
            long responses = -1;
            while (!list.isEnded()) {
                if (responses != list.responses()) {
                    responses = list.responses();
                    timer.begin(timeoutNs);
                }
                if (timer.isOver()) {
                    throw list.unreachable();
                }
                timer.idle(0);
            }
            return list.result();
        } finally {
            list.detach();
            thread.exit(true);
        }
    }
}
