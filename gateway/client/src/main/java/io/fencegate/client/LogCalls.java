package io.fencegate.client;

import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.fetch.FetchLink;
import io.fencegate.client.fetch.FetchLinks;
import io.fencegate.client.fetch.PendingList;
import io.fencegate.client.fetch.ReturnedOffsets;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.transport.idle.WakeIdleStrategy;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.agrona.concurrent.IdleStrategy;

/** The parts of a polling client that one reader, log or listing uses, and their blocking waits. */
final class LogCalls {
    /** Long enough for the next record of a writer that writes back to back. */
    private static final long SPIN_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final FencegateClient client;
    private final ClientThread thread;
    private final CallTimer timer;
    private final IntSupplier otherWork;
    private final long timeoutNs;
    private final boolean maySleep;

    /** Null until a follow has waited for records that wake it. */
    private IdleStrategy sleep;

    /** {@code otherWork} polls the whole client. */
    LogCalls(
            final FencegateClient client,
            final ClientThread thread,
            final IntSupplier otherWork,
            final ClientConfig config) {
        this.client = client;
        this.thread = thread;
        this.otherWork = otherWork;
        this.timer = new CallTimer(otherWork, config.idleStrategies().get());
        this.maySleep = config.idleStrategies() == ClientConfig.IDLE_STRATEGIES_DEFAULT;
        this.timeoutNs = config.callTimeoutNs();
    }

    ClientThread thread() {
        return thread;
    }

    FetchLinks links() {
        return client.fetchLinks();
    }

    ReturnedOffsets returned() {
        return client.returnedOffsets();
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
            idle(isWaiting);
        }
        if (sleep != null) {
            sleep.reset();
        }
    }

    private void idle(final boolean isFollowing) {
        final FetchLinks links = client.fetchLinks();
        if (!isFollowing || !maySleep || !links.isSignalled()) {
            timer.idle(0);
            return;
        }
        if (sleep == null) {
            links.signal().watchSockets(true);
            sleep = new WakeIdleStrategy(links.signal(), SPIN_NS).sleepAtMost(1);
        }
        sleep.idle(otherWork.getAsInt());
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
