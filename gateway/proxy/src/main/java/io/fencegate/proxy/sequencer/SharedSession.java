package io.fencegate.proxy.sequencer;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.link.AeronLink;
import io.fencegate.client.login.Login;
import io.fencegate.client.login.LoginSupplier;
import io.fencegate.client.sequencer.EgressHandler;
import io.fencegate.client.sequencer.SequencerConnection;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.PatientClock;
import io.fencegate.client.session.SessionSilence;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.core.login.LoginRefusal;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Keeps a session with the sequencer's leader for a {@link Multiplexer}. Aeron Cluster needs the response to a login
 * challenge at once, so the proxy logs in for the clients.
 */
final class SharedSession implements EgressHandler, AutoCloseable {
    /** After so long without a session, clients learn of it and try another proxy, because this one may be cut off. */
    private static final long OUTAGE_HIDDEN_NS = TimeUnit.SECONDS.toNanos(4);

    /** An unused session stays open for the next short-lived client. */
    private static final long UNUSED_MAX_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long IDLE_POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int POLLS_MAX = 128;

    final Login login;
    final Multiplexer multiplexer;

    private final PatientClock clock = new PatientClock(System.nanoTime());
    private final LoginSupplier logins;
    private final SequencerConnection connection;
    private final SessionSilence silence;
    private long nowNs;
    private long pollDueNs;
    private long connectedNs;
    private long usedNs;
    private boolean hasConnectedStreams;
    private boolean isClosed;

    SharedSession(final AeronLink driver, final ClientConfig config, final Login login, final Backlog backlog) {
        final CallTimes times = config.times();
        this.login = login;
        multiplexer = new Multiplexer(this::offer, backlog);
        silence = new SessionSilence(times);
        logins = new LoginSupplier(login, LoginPlace.SEQUENCER);
        connection = new SequencerConnection(
                driver,
                config.ingressEndpoints(),
                config.egressChannel(),
                logins,
                times.newRetryTimer(),
                times.newBackoff(bound -> ThreadLocalRandom.current().nextLong(bound + 1)),
                this);
        connection.useOwnEgressStream();
        connection.follow(driver.hosts());
    }

    /** Runs a duty cycle, which may close the session. Takes the monotonic clock, and returns the work count. */
    int poll(final long realNs) {
        nowNs = clock.advance(realNs);
        if (nowNs < pollDueNs && !expectsMessages()) {
            return 0;
        }
        pollDueNs = nowNs + IDLE_POLL_INTERVAL_NS;
        final int received = receive(realNs);
        checkConnection(realNs);
        final int sent = multiplexer.doWork(nowNs);
        if (sent > 0) {
            connection.flush();
        }
        closeIfRefusedOrUnused();
        return received + sent;
    }

    private int receive(final long realNs) {
        int workCount = 0;
        int polls = 0;
        int polled;
        do {
            polled = connection.poll(realNs);
            workCount += polled;
        } while (polled > 1 && connection.isConnected() && ++polls < POLLS_MAX);
        return workCount;
    }

    private void checkConnection(final long realNs) {
        if (connection.isConnected() && silence.takeTimeout(nowNs)) {
            connection.drop(realNs);
        }
        if (connection.isConnected()) {
            connectedNs = nowNs;
            return;
        }
        multiplexer.onDisconnected();
        if (hasConnectedStreams && nowNs - connectedNs >= OUTAGE_HIDDEN_NS) {
            hasConnectedStreams = false;
            multiplexer.endConnectedStreams("ended=session");
        }
    }

    private void closeIfRefusedOrUnused() {
        if (logins.refusal() == LoginRefusal.SESSION_LIMIT || logins.takeHopeless()) {
            multiplexer.close(logins.refusal(), "refusal=" + logins.refusal());
            close();
        } else if (multiplexer.hasStreams()) {
            usedNs = nowNs;
        } else if (nowNs - usedNs >= UNUSED_MAX_NS) {
            close();
        }
    }

    private long offer(final DirectBuffer buffer, final int offset, final int length) {
        silence.onOffered(nowNs);
        return connection.offer(buffer, offset, length);
    }

    @Override
    public void onNewEpoch() {
        silence.onNewEpoch();
        hasConnectedStreams = true;
        multiplexer.onNewEpoch();
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        silence.onReceived();
        multiplexer.onMessage(buffer, offset, length);
    }

    /** Whether a client would notice a late poll. */
    boolean expectsMessages() {
        return multiplexer.hasRequests() || !connection.isConnected();
    }

    boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        multiplexer.close(null, "ended=session");
        connection.close();
        connection.closeSignal();
    }
}
