package io.fencegate.storage.eventloop;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.fencegate.storage.flow.DutyCycle;
import io.fencegate.storage.flow.RequestFilter;
import io.fencegate.storage.flow.SessionConnection;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionState;
import io.fencegate.storage.trunk.Trunk;
import io.fencegate.storage.trunk.TrunkStream;
import io.fencegate.storage.trunk.Trunks;
import java.util.LinkedHashSet;
import java.util.Set;
import org.agrona.DirectBuffer;

/**
 * The sessions that reach the event loop through trunks. An idle one is parked outside the duty cycle until its trunk
 * has a request for it, so it costs no time.
 *
 * <p>Event loop only. After warm-up it allocates only when a client connects or leaves.
 */
final class RelayedSessions {
    /** So many sessions may have long pipelines, which bounds their response slots. Half keep theirs while parked. */
    private static final int GROWN_MAX = 512;

    private final Trunks trunks = new Trunks();
    private final Set<Connection> connections = new LinkedHashSet<>();
    private final DutyCycle dutyCycle;
    private final RequestDecoder decoder;
    private final ResponseTarget target;
    private long nowNs;
    private int grown;

    RelayedSessions(final DutyCycle dutyCycle, final RequestDecoder decoder, final ResponseTarget target) {
        this.dutyCycle = dutyCycle;
        this.decoder = decoder;
        this.target = target;
    }

    void add(final ClientChannel channel, final Handover handover, final long cycleNs) {
        final int transport = channel.transport();
        final Trunk.Owner owner = new Trunk.Owner() {
            @Override
            public void onSession(final TrunkStream stream) {
                final Connection connection = new Connection(stream, transport);
                connections.add(connection);
                stream.onChange(connection::resume);
                dutyCycle.admit(connection);
            }

            @Override
            public void onSent() {
                target.onTransport(transport);
            }

            @Override
            public void onEnd(final SessionEnd reason) {
                handover.giveBack(channel, reason);
            }
        };
        trunks.add(channel.trunk(), owner, cycleNs);
    }

    int doWork(final long cycleNs, final boolean isServing) {
        if (trunks.isEmpty()) {
            return 0;
        }
        nowNs = cycleNs;
        return trunks.doWork(cycleNs, isServing);
    }

    Trunks trunks() {
        return trunks;
    }

    /** Returns the parked sessions to the duty cycle, which is about to end all that it has. */
    void resumeAll() {
        connections.forEach(Connection::resume);
    }

    /** One stream, as the duty cycle reads it. */
    private final class Connection implements SessionConnection, ControlledFragmentHandler {
        private final TrunkStream stream;
        private final Session session;
        private final int transport;
        private RequestFilter filter;
        private int responsesMax;

        private boolean isParked;
        private boolean keepsSlots;

        Connection(final TrunkStream stream, final int transport) {
            this.stream = stream;
            this.transport = transport;
            session = stream.session();
        }

        @Override
        public Session session() {
            return session;
        }

        @Override
        public int poll(final int limit, final RequestFilter allowed) {
            if (!stream.hasRequests() || !mayAddResponses()) {
                return 0;
            }
            final int responsesBefore = session.responses().size();
            filter = allowed;
            // Each write of a run counts against the limit, because each may take room in the journal.
            responsesMax = responsesBefore + limit;
            final int requests = stream.poll(this, limit);
            countIfGrown();
            return Math.max(requests, session.responses().size() - responsesBefore);
        }

        @Override
        public Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header none) {
            if (session.responses().size() >= responsesMax
                    || !session.isRead()
                    || !filter.accepts(RequestDecoder.templateId(buffer, offset, length))) {
                return Action.ABORT;
            }
            return decoder.onMessage(session, buffer, offset, length, length);
        }

        private void countIfGrown() {
            if (!keepsSlots && grown < GROWN_MAX && session.responses().hasGrown()) {
                keepsSlots = true;
                grown++;
            }
        }

        /** Beyond the bound, a session is read only when it has no pending response. */
        private boolean mayAddResponses() {
            return keepsSlots
                    || !session.responses().hasGrown()
                    || session.responses().size() == 0;
        }

        @Override
        public boolean tryPark() {
            // In other states it has a timeout, which only the duty cycle checks.
            isParked = session.state() == SessionState.ACTIVE && !stream.hasRequests() && !stream.isClosed();
            if (isParked && session.responses().hasGrown() && grown > GROWN_MAX / 2) {
                grown -= keepsSlots ? 1 : 0;
                keepsSlots = false;
                session.responses().shrink();
            }
            return isParked;
        }

        void resume() {
            session.heard(nowNs);
            if (isParked) {
                isParked = false;
                dutyCycle.admit(this);
            }
        }

        @Override
        public boolean isClosed() {
            return stream.isClosed();
        }

        @Override
        public void selectForResponses() {
            target.select(stream);
            target.onTransport(transport);
        }

        @Override
        public void onEnd(final SessionEnd reason) {
            grown -= keepsSlots ? 1 : 0;
            connections.remove(this);
            stream.end();
        }
    }
}
