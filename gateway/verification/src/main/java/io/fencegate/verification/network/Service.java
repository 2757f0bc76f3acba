package io.fencegate.verification.network;

import io.fencegate.verification.harness.deployment.Addresses;
import io.fencegate.verification.harness.host.Network;
import java.util.Locale;
import java.util.stream.IntStream;

/** The two clusters. Each host runs one member of each. */
enum Service {
    /** Grants leases. */
    SEQUENCER(13110),
    /** Stores writes. */
    GATEWAY(13140);

    private final int port;

    Service(final int port) {
        this.port = port;
    }

    /** Returns where its members listen, on the hosts from 0. */
    Addresses addresses(final int size) {
        return new Addresses(IntStream.range(0, size).mapToObj(Network::address).toList(), port, 0);
    }

    /** Returns the name of the service's command, and the prefix of its settings. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
