package io.fencegate.proxy.upstream;

import io.aeron.Aeron;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.login.Login;
import io.fencegate.client.login.LoginSupplier;
import io.fencegate.client.sequencer.EgressHandler;
import io.fencegate.client.sequencer.SequencerConnection;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.core.login.LoginRefusal;
import io.fencegate.proxy.backend.Upstream;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;

/**
 * One session with the sequencer. Aeron Cluster needs the response to a login challenge at once, so the proxy logs in for
 * the client. It tries until it has a session, and ends with that.
 */
final class SequencerUpstream implements Upstream, EgressHandler {
    private final LoginSupplier logins;
    private final SequencerConnection connection;
    private final Listener listener;
    private boolean hasConnected;

    SequencerUpstream(
            final Supplier<Aeron> driver, final ClientConfig config, final Login login, final Listener listener) {
        this.listener = listener;
        logins = new LoginSupplier(login, LoginPlace.SEQUENCER);
        connection = new SequencerConnection(
                driver,
                config.ingressEndpoints(),
                config.egressChannel(),
                logins,
                config.times().newRetryTimer(),
                config.times().newBackoff(bound -> ThreadLocalRandom.current().nextLong(bound + 1)),
                this);
        connection.useOwnEgressStream();
    }

    @Override
    public int poll(final long nowNs) {
        final int workCount = connection.poll(nowNs);
        if (hasConnected && !connection.isConnected()) {
            listener.onEnded(null, "ended=session");
        } else if (logins.refusal() == LoginRefusal.SESSION_LIMIT || logins.takeHopeless()) {
            listener.onEnded(logins.refusal(), "refusal=" + logins.refusal());
        }
        return workCount;
    }

    @Override
    public void onNewEpoch() {
        hasConnected = true;
        listener.onConnected(WireLimits.SEQUENCER_MESSAGE_LENGTH_MAX);
    }

    @Override
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        listener.onMessage(buffer, offset, length);
    }

    @Override
    public boolean trySend(final DirectBuffer buffer, final int offset, final int length) {
        return connection.offer(buffer, offset, length) > 0;
    }

    @Override
    public void close() {
        connection.close();
    }
}
