package io.fencegate.replica.service;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.ClientSession;
import io.aeron.driver.Configuration;
import io.aeron.exceptions.AeronException;
import io.aeron.security.CredentialsSupplier;
import io.fencegate.cluster.aeron.SessionCloseRequest;
import io.fencegate.replica.log.LogOutput;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NoOpIdleStrategy;

/**
 * The leader's session with its own consensus module, over IPC. Its egress is never polled once it is connected, so it
 * stays bound to its term, and no later leader appends its entries.
 *
 * <p>The service thread; never waits.
 */
final class LogSession implements LogOutput, AutoCloseable {
    /** IPC loses nothing, so a slow handshake means a busy host, where the next attempt would be as slow. */
    static final long OPEN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(1);

    /** With the longest MTU most entries are one frame, which the consensus module need not reassemble. */
    private static final String INGRESS = "aeron:ipc?term-length=1m|mtu=" + Configuration.MAX_UDP_PAYLOAD_LENGTH;

    private final long term;
    private AeronCluster.AsyncConnect connecting;
    private AeronCluster session;
    private long keptAliveNs;
    private boolean isLost;

    LogSession(final Aeron aeron, final CredentialsSupplier credentials, final long term) {
        this.term = term;
        connecting = AeronCluster.asyncConnect(new AeronCluster.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .ingressChannel(INGRESS)
                .egressChannel("aeron:ipc?term-length=64k")
                .credentialsSupplier(credentials)
                .messageTimeoutNs(OPEN_TIMEOUT_NS)
                .idleStrategy(NoOpIdleStrategy.INSTANCE));
    }

    /** Takes a step towards connecting, or keeps the session alive. Returns whether the consensus module has work. */
    boolean poll(final long nowNs) {
        if (session == null) {
            connect(nowNs);
            return true;
        }
        if (nowNs - keptAliveNs >= KEEP_ALIVE_NS && session.sendKeepAlive()) {
            keptAliveNs = nowNs;
            return true;
        }
        return false;
    }

    /** Whether it is connected and has this session ID. */
    boolean is(final long clusterSessionId) {
        return session != null && session.clusterSessionId() == clusterSessionId;
    }

    boolean isLost() {
        return isLost;
    }

    /**
     * Closes the sessions of earlier leaders. Each election and snapshot restarts their timeouts, so they could reach
     * Aeron's limit and keep a later leader out until they expire.
     *
     * <p>The requests go through the ingress, which is not read during an election. A request through
     * {@link ClientSession#close()} could be appended in the middle of one.
     */
    void closeOthers(final Collection<ClientSession> sessions) {
        final SessionCloseRequest request = new SessionCloseRequest(term);
        for (final ClientSession other : sessions) {
            if (!is(other.id()) && session.ingressPublication().offer(request.encode(other.id())) < 0) {
                // The remaining sessions expire, or the next leader closes them.
                return;
            }
        }
    }

    @Override
    public boolean tryAppend(final DirectBuffer buffer, final int offset, final int length) {
        if (isLost) {
            return false;
        }
        long result;
        do {
            result = session.offer(buffer, offset, length);
        } while (result == Publication.ADMIN_ACTION);
        isLost = result < 0 && result != Publication.BACK_PRESSURED;
        return result > 0;
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(connecting, session);
    }

    private void connect(final long nowNs) {
        try {
            session = connecting.poll();
        } catch (final AeronException failed) {
            // An election has begun, or the module is busy: the caller starts again if this member still leads.
            isLost = true;
        }
        if (session != null) {
            connecting = null;
            keptAliveNs = nowNs;
            isLost = session.leadershipTermId() != term;
        }
    }
}
