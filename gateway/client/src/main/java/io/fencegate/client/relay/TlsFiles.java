package io.fencegate.client.relay;

import io.fencegate.client.link.ClientLogger;
import javax.net.ssl.SSLContext;

/** Follows a client's TLS files through their renewals. A file that becomes unusable changes nothing. Thread-safe. */
final class TlsFiles {
    private final ProxyAddresses addresses;
    private SSLContext lastUsable;
    private boolean hasWarned;

    TlsFiles(final ProxyAddresses addresses) {
        this.addresses = addresses;
    }

    /**
     * Returns the context for a connection that starts now, or null without TLS.
     *
     * @throws IllegalArgumentException if the files have never been usable
     */
    SSLContext next() {
        if (!addresses.hasTls()) {
            return null;
        }
        try {
            return onUsable(TlsContexts.of(addresses));
        } catch (final IllegalArgumentException unusable) {
            return onUnusable(unusable);
        }
    }

    private synchronized SSLContext onUsable(final SSLContext context) {
        lastUsable = context;
        hasWarned = false;
        return context;
    }

    private synchronized SSLContext onUnusable(final IllegalArgumentException unusable) {
        if (lastUsable == null) {
            throw unusable;
        }
        if (!hasWarned) {
            hasWarned = true;
            ClientLogger.warn("The TLS files are unusable, so their last content is kept. " + unusable.getMessage());
        }
        return lastUsable;
    }
}
