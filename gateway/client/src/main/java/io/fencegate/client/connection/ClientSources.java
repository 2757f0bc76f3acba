package io.fencegate.client.connection;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.connection.engine.loop.ClientSource;
import java.time.Duration;

/**
 * Internal: chooses how both APIs connect with a connection string.
 *
 * @hidden
 */
public final class ClientSources {
    private static final Duration TIMEOUT_DEFAULT = Duration.ofNanos(ClientConfig.CALL_TIMEOUT_DEFAULT_NS);

    private ClientSources() {}

    /**
     * Returns a source that has not connected yet.
     *
     * @param url the connection string
     * @param needsSequencer false if the tokens come from elsewhere
     * @return the source, which the caller closes
     */
    public static ClientSource of(final ConnectionString url, final boolean needsSequencer) {
        return url.proxies().isPresent()
                ? new ProxyConnector(url, timeoutOf(url), needsSequencer)
                : new Connector(url, timeoutOf(url), needsSequencer);
    }

    static Duration timeoutOf(final ConnectionString url) {
        return url.timeout().orElse(TIMEOUT_DEFAULT);
    }
}
