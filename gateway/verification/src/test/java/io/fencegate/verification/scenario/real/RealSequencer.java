package io.fencegate.verification.scenario.real;

import io.fencegate.core.grant.SealKey;
import io.fencegate.verification.parts.Nodes;
import java.nio.file.Path;

/** A sequencer that runs in this process, and can be stopped, started on its log, and wiped. One thread. */
final class RealSequencer implements AutoCloseable {
    private final Nodes nodes;
    private final boolean isAlone;
    private boolean isUp = true;

    RealSequencer(final int size, final Path directory, final SealKey.Source keys) {
        nodes = new Nodes(size, directory, keys);
        isAlone = size == 1;
    }

    boolean isUp() {
        return isUp;
    }

    String ingressEndpoints() {
        return nodes.ingressEndpoints();
    }

    void start() {
        nodes.startAll();
        isUp = true;
    }

    void stop() {
        isUp = false;
        nodes.stopAll();
    }

    /** Stops the leader; the others elect a new one. With one node: the node begins another term. */
    void changeLeader() {
        if (isAlone) {
            stop();
            start();
            return;
        }
        nodes.stop(nodes.awaitLeader());
        nodes.awaitLeader();
    }

    void loseEverything() {
        nodes.wipeAll();
    }

    @Override
    public void close() {
        nodes.close();
    }
}
