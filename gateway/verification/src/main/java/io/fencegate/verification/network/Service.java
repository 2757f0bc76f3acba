package io.fencegate.verification.network;

import io.fencegate.verification.harness.host.Network;
import java.util.Locale;

/** The two clusters. Each host runs one member of each. */
public enum Service {
    /** Grants leases. */
    SEQUENCER(13110),
    /** Stores writes. */
    GATEWAY(13140);

    private final int port;

    Service(final int port) {
        this.port = port;
    }

    /** Returns the endpoint at an offset from a member's base port. */
    String endpoint(final int host, final int offset) {
        return Network.address(host) + ":" + (port + offset);
    }

    /** Returns the name of the service's command, and the prefix of its settings. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
