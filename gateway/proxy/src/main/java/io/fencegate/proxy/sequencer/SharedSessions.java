package io.fencegate.proxy.sequencer;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.link.AeronLink;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.link.HostSource;
import io.fencegate.client.login.Login;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.proxy.backend.Upstream;
import io.fencegate.proxy.backend.Upstreams;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;

/** The sequencer sessions of a proxy's Java clients: one for each login. Only the event loop uses it. */
public final class SharedSessions implements AutoCloseable {
    private final ClientThread thread = new ClientThread();
    private final Backlog backlog = new Backlog(Backlog.LENGTH_MAX_DEFAULT);
    private final List<SharedSession> sessions = new ArrayList<>();

    /** Each principal and secret has one login object. */
    private final Map<Login, SharedSession> byLogin = new IdentityHashMap<>();

    private final ClientConfig config;
    private final AeronLink link;
    private boolean expectsMessages;

    /** Connects to the media driver only when the first stream needs it. */
    public SharedSessions(final ClientConfig config, final HostSource hosts) {
        this.config = config;
        link = new AeronLink(config.aeronDirectoryName(), config.connectTimeoutNs(), thread).follow(hosts);
    }

    /** Returns the servers of a client: the session of its login, and the given gateways. */
    public Upstreams of(final Login login, final Upstreams gateways) {
        return new Upstreams() {
            @Override
            public List<Integer> memberCounts() {
                return gateways.memberCounts();
            }

            @Override
            public Upstream open(
                    final StreamKind kind, final int partition, final int member, final Upstream.Listener listener) {
                return kind == StreamKind.SEQUENCER
                        ? sessionOf(login).multiplexer.open(listener)
                        : gateways.open(kind, partition, member, listener);
            }
        };
    }

    private SharedSession sessionOf(final Login login) {
        SharedSession session = byLogin.get(login);
        if (session == null) {
            session = new SharedSession(link, config, login, backlog);
            byLogin.put(login, session);
            sessions.add(session);
        }
        return session;
    }

    /** Must be called in each duty cycle, outside any upstream's method. Returns the work count. */
    public int poll(final long realNs) {
        thread.enterAlone();
        try {
            int workCount = link.poll();
            expectsMessages = false;
            for (int i = sessions.size() - 1; i >= 0; i--) {
                final SharedSession session = sessions.get(i);
                workCount += session.poll(realNs);
                expectsMessages |= session.expectsMessages();
                if (session.isClosed()) {
                    sessions.remove(i);
                    byLogin.remove(session.login);
                }
            }
            return workCount;
        } finally {
            thread.exit(true);
        }
    }

    /** Returns whether a client awaits a session, a response or an event, as of the last poll. */
    public boolean expectsMessages() {
        return expectsMessages;
    }

    @Override
    public void close() {
        thread.enterAlone();
        try {
            CloseHelper.closeAll(sessions);
        } finally {
            thread.exit(true);
            link.close();
        }
    }
}
