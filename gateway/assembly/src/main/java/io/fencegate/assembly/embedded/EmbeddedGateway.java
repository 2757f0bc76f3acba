package io.fencegate.assembly.embedded;

import io.fencegate.journal.Floor;
import java.nio.file.Path;
import java.util.List;

/** An embedded gateway, single or replicated. Not thread-safe. */
public interface EmbeddedGateway {
    /** Starts the gateway, or those of its members that are stopped, and waits until it serves. */
    void start();

    /**
     * Stops the gateway, and starts it with a token floor.
     *
     * @throws IllegalStateException if it is replicated, because members take a floor only for a new journal
     */
    void restart(Floor floor);

    /**
     * Waits for a leader among the members, and stops it.
     *
     * @throws IllegalStateException if the gateway is not replicated, or has no leader
     */
    void stopLeader();

    /** Stops the gateway or all its members, and keeps the journals. */
    void stop();

    /** Returns whether the gateway, or a majority of its members, is running. */
    boolean isRunning();

    /** Returns the channel for clients of the deployment's media driver. */
    String channel();

    /** Returns the {@code host:port} on which the gateway or each member takes requests. The next port responds. */
    List<String> udpEndpoints();

    /** Returns the directory of the gateway's journal, or of member 0's. */
    Path journalDirectory();
}
