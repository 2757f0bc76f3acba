package io.fencegate.client;

import java.security.SecureRandom;
import java.util.concurrent.atomic.AtomicBoolean;

/** Chooses the client ID of each client created from a {@link ClientConfig}. Thread-safe. */
public final class ClientIdPolicy {
    /** Every client gets the configured id, so they are one holder. */
    public static final ClientIdPolicy EXPLICIT = new ClientIdPolicy();

    private final AtomicBoolean isTaken = new AtomicBoolean();

    private ClientIdPolicy() {}

    /** The first client gets the configured id, and each later one a random id. */
    static ClientIdPolicy unique() {
        return new ClientIdPolicy();
    }

    long next(final long configuredId) {
        return this == EXPLICIT || !isTaken.getAndSet(true) ? configuredId : new SecureRandom().nextLong();
    }

    @Override
    public String toString() {
        return this == EXPLICIT ? "explicit" : "unique";
    }
}
