package io.fencegate.storage.flow;

import io.fencegate.codecs.WireTemplates;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionLimits;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/** A client on paper: its requests wait in a queue until the line reads them. */
final class PaperCaller implements SessionConnection {
    private final Queue<Request> requests = new ArrayDeque<>();
    private final Session session;
    boolean isGone;
    int polls;
    SessionEnd end;

    private record Request(int templateId, Consumer<Session> body) {}

    PaperCaller(final SessionLimits limits, final long nowNs) {
        this(new Session(limits, nowNs));
    }

    PaperCaller(final Session session) {
        this.session = session;
    }

    /** What needs no record. */
    void sends(final Consumer<Session> request) {
        requests.add(new Request(0, request));
    }

    void opens(final Consumer<Session> open) {
        requests.add(new Request(WireTemplates.OPEN, open));
    }

    void writes(final Consumer<Session> write) {
        requests.add(new Request(WireTemplates.WRITE, write));
    }

    int waiting() {
        return requests.size();
    }

    @Override
    public Session session() {
        return session;
    }

    @Override
    public int poll(final int limit, final RequestFilter intake) {
        polls++;
        int count = 0;
        while (count < limit
                && !requests.isEmpty()
                && session.isRead()
                && intake.accepts(requests.peek().templateId())) {
            requests.poll().body().accept(session);
            count++;
        }
        return count;
    }

    @Override
    public boolean isClosed() {
        return isGone;
    }

    @Override
    public void selectForResponses() {
        // Answers carry their session here.
    }

    @Override
    public void onEnd(final SessionEnd reason) {
        end = reason;
    }
}
