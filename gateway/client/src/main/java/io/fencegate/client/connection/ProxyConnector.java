package io.fencegate.client.connection;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.engine.loop.ClientSource;
import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.lease.PendingDescribe;
import io.fencegate.client.link.ResponseWait;
import io.fencegate.client.relay.ProxyAddresses;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.client.relay.RelayWait;
import io.fencegate.client.relay.SocketWait;
import io.fencegate.core.grant.ResourceName;
import java.security.SecureRandom;
import java.time.Duration;
import org.agrona.CloseHelper;

/** Turns a connection string that names proxies into a polling client. Used on the connection's thread. */
final class ProxyConnector implements ClientSource {
    private final SocketWait sleeper = new SocketWait();
    private final ProxyAddresses proxies;
    private final ClientConfig config;

    /** The link of the last client, which owns it; or null. */
    private RelayLink current;

    /** The link for the next client, until it has connected; or null. */
    private RelayLink pending;

    /** The link of a client that was reset, which knows the cluster's proxies; or null. */
    private RelayLink previous;

    private int failedSearches;
    private volatile FencegateException connectFailure;

    ProxyConnector(final ConnectionString url, final Duration timeout, final boolean needsSequencer) {
        if (!needsSequencer) {
            throw new IllegalArgumentException(
                    "A proxy needs the sequencer's tokens. With a LockService, use fencegate://?gateway=HOST.");
        }
        proxies = url.proxies().orElseThrow();
        proxies.checkFiles();
        config = Connector.configOf(url, "", new SecureRandom().nextLong(), timeout.toNanos())
                .withLogin(Connector.loginOf(url));
    }

    @Override
    public FencegateClient connect() {
        pending = new RelayLink(proxies, config.login(), sleeper).await(config.callTimeoutNs());
        final FencegateClient client = newClient();
        try {
            awaitSequencer(client);
        } catch (final LeaseRefusedException ignored) {
            // Any response proves that the sequencer has accepted the login.
        } catch (final RuntimeException | LinkageError failure) {
            client.close();
            throw failure;
        }
        return client;
    }

    /** A blocking call would spin. */
    private void awaitSequencer(final FencegateClient client) {
        final PendingDescribe describe = client.offerDescribe(ResourceName.PROBE);
        final long startNs = System.nanoTime();
        while (describe.state() == null) {
            final long events = current.events();
            if (current.cycle(client::poll) == 0 && current.events() == events && describe.state() == null) {
                final long nowNs = System.nanoTime();
                current.plan().onPending();
                current.plan().onCallerWaiting();
                sleeper.sleep(current.prepareSleep(nowNs, nowNs - startNs), true);
            }
        }
    }

    @Override
    public SocketWait sleeper() {
        return sleeper;
    }

    @Override
    public RelayLink relay() {
        return current;
    }

    @Override
    public ResponseWait newResponseWait() {
        return current.memberCounts().stream().anyMatch(count -> count > 1) ? new RelayWait(current) : null;
    }

    @Override
    public void connectLater() {
        pending = new RelayLink(proxies, config.login(), sleeper).fitTo(config.callTimeoutNs());
    }

    @Override
    public FencegateException connectFailure() {
        return connectFailure;
    }

    @Override
    public long clientId() {
        return config.clientId();
    }

    @Override
    public FencegateClient reconnectIfMoved() {
        if (pending == null) {
            if (current != null && !current.isOutdated()) {
                return null;
            }
            pending = current == null && previous != null
                    ? previous.successor()
                    : new RelayLink(proxies, config.login(), sleeper);
            pending.fitTo(config.callTimeoutNs());
            failedSearches = 0;
        }
        if (!pending.checkConnection()) {
            if (failedSearches != pending.failedSearches()) {
                failedSearches = pending.failedSearches();
                connectFailure = pending.failure();
            }
            return null;
        }
        return newClient();
    }

    private FencegateClient newClient() {
        final FencegateClient client = FencegateClient.through(config, pending);
        current = pending;
        pending = null;
        connectFailure = null;
        return client;
    }

    @Override
    public LossReason moveReason() {
        return LossReason.PROXIES_CHANGED;
    }

    @Override
    public void reset() {
        CloseHelper.quietClose(pending);
        pending = null;
        previous = current == null ? previous : current;
        current = null;
    }

    @Override
    public boolean hasGateway() {
        return true;
    }

    @Override
    public void close() {
        reset();
        sleeper.close();
    }
}
