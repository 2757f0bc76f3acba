package io.fencegate.benchmarks.peers;

import io.fencegate.benchmarks.peers.client.MeasuredSystem;
import io.fencegate.benchmarks.peers.server.PeerServer;
import io.fencegate.benchmarks.peers.server.ServerProcess;
import io.fencegate.benchmarks.testbed.Installation;
import io.fencegate.benchmarks.testbed.Testbed;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * A system that offers fenced writes, and is compared with Fencegate. Immutable.
 *
 * @param name by which it is chosen and installed
 * @param title in reports
 * @param adapter the main class of its load process
 * @param server starts its server
 * @param writes describes a fenced write in each of its durability classes
 * @param unlike how it differs from Fencegate
 * @param lock describes its lock, or is null if it has none
 * @param isQuickStart whether its server starts within seconds
 */
public record PeerSystem(
        String name,
        String title,
        String adapter,
        PeerServer server,
        Map<DurabilityClass, String> writes,
        String unlike,
        String lock,
        boolean isQuickStart) {
    public PeerSystem {
        writes = Map.copyOf(writes);
    }

    /** Returns what is not installed and how to install it, or null. */
    public String missing(final Installation installation) {
        return installation.missing(name, server.missing());
    }

    /** Starts its server, and so many processes of its clients. */
    public MeasuredSystem start(final Testbed testbed, final DurabilityClass durability, final int processes)
            throws IOException {
        final ServerProcess process = testbed.startPeer(server, durability.isSynced());
        final List<String> command = testbed.installation().java(name, adapter, process.port());
        return new MeasuredSystem(title, List.of(process.handle()), testbed.startLoads(command, processes));
    }

    /** Returns the same system with another adapter. */
    PeerSystem withAdapter(final String mainClass) {
        return new PeerSystem(name, title, mainClass, server, writes, unlike, lock, isQuickStart);
    }

    /** The classes that it has, weaker first. */
    public List<DurabilityClass> classes() {
        return List.of(DurabilityClass.values()).stream()
                .filter(writes::containsKey)
                .toList();
    }
}
