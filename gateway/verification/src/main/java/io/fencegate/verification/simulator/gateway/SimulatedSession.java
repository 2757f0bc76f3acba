package io.fencegate.verification.simulator.gateway;

import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.WireTemplates;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.storage.flow.AppendRequest;
import io.fencegate.storage.flow.RequestFilter;
import io.fencegate.storage.flow.RequestHandler;
import io.fencegate.storage.flow.SessionConnection;
import io.fencegate.storage.flow.TrimRequest;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import org.agrona.concurrent.UnsafeBuffer;

/** A client's connection as the gateway's event loop sees it: its queued requests and its session. One thread. */
final class SimulatedSession implements SessionConnection {
    private final ArrayDeque<Request> requests = new ArrayDeque<>();
    private final OpenRequest open = new OpenRequest();
    private final WriteRequest write = new WriteRequest();
    private final AppendRequest append = new AppendRequest();
    private final TrimRequest trim = new TrimRequest();
    private final FrontEnd frontEnd;
    private final Connection connection;
    private final Session session;

    SimulatedSession(final FrontEnd frontEnd, final Connection connection, final Session session) {
        this.frontEnd = frontEnd;
        this.connection = connection;
        this.session = session;
    }

    void add(final Request request) {
        requests.add(request);
    }

    Connection connection() {
        return connection;
    }

    boolean hasRequests() {
        return !requests.isEmpty();
    }

    @Override
    public Session session() {
        return session;
    }

    @Override
    public int poll(final int limit, final RequestFilter intake) {
        int count = 0;
        while (count < Math.min(limit, frontEnd.requestsPerTurn())
                && session.isRead()
                && !requests.isEmpty()
                && intake.accepts(templateId(requests.peek()))) {
            final Request request = requests.peek();
            frontEnd.serves(request);
            if (request.kind() != Request.Kind.APPEND) {
                dispatch(request, frontEnd.requests());
            } else if (!frontEnd.requests().onAppend(session, appendOf(request))) {
                break;
            }
            requests.remove();
            count++;
            if (request.kind() == Request.Kind.OPEN_AND_WRITE
                    || request.kind() == Request.Kind.APPEND && append.isLongerThanRecord()) {
                break;
            }
        }
        return count;
    }

    private static int templateId(final Request request) {
        return switch (request.kind()) {
            case WRITE -> WireTemplates.WRITE;
            case OPEN -> WireTemplates.OPEN;
            case OPEN_AND_WRITE -> WireTemplates.OPEN_AND_WRITE;
            case APPEND -> WireTemplates.APPEND;
            case TRIM -> WireTemplates.TRIM;
            default -> 0;
        };
    }

    private void dispatch(final Request request, final RequestHandler handler) {
        final long correlationId = request.correlationId();
        switch (request.kind()) {
            case HELLO -> handler.onHello(session, correlationId, request.clientId(), WireLimits.PROTOCOL_VERSION);
            case OPEN -> handler.onOpen(session, correlationId, openOf(request));
            case OPEN_AND_WRITE -> {
                final UnsafeBuffer records = new UnsafeBuffer(request.payload());
                append.tryWrapFirst(request.token(), request.log().offset(), records, 0, records.capacity());
                handler.onOpenAndWrite(session, correlationId, openOf(request), append);
            }
            case WRITE -> {
                write.header(request.handle(), request.token(), request.sequence(), request.payloadCrc())
                        .payload(new UnsafeBuffer(request.payload()), 0, request.payload().length);
                handler.onWrite(session, write);
            }
            case READ -> handler.onRead(session, correlationId, openOf(request));
            case READ_BY_HANDLE -> handler.onReadByHandle(session, correlationId, request.handle());
            case KEEP_ALIVE -> handler.onKeepAlive(session);
            case USE_OFFSETS -> handler.onUseOffsets(session);
            case TRIM ->
                handler.onTrim(
                        session,
                        trim.set(
                                correlationId,
                                request.handle(),
                                request.token(),
                                request.sequence(),
                                request.log().offset()));
            case GOODBYE -> handler.onGoodbye(session);
            default -> throw new IllegalStateException("kind=" + request.kind());
        }
    }

    private AppendRequest appendOf(final Request request) {
        final Request.LogFields part = request.log();
        append.header()
                .target(request.handle(), request.token(), request.sequence(), part.offset())
                .content(part.count(), part.length(), part.flags());
        if (!append.tryWrap(part.index(), new UnsafeBuffer(request.payload()), 0, request.payload().length)) {
            throw new IllegalStateException("a client has sent a malformed part of a batch: " + part);
        }
        return append;
    }

    private OpenRequest openOf(final Request request) {
        final byte[] name = request.resource().getBytes(StandardCharsets.UTF_8);
        return open.name(new UnsafeBuffer(name), 0, name.length)
                .grant(request.token(), request.clientId(), request.seal());
    }

    @Override
    public boolean isClosed() {
        return false;
    }

    @Override
    public void selectForResponses() {
        frontEnd.select(this);
    }

    @Override
    public void onEnd(final SessionEnd reason) {
        frontEnd.onEnded(this);
    }
}
