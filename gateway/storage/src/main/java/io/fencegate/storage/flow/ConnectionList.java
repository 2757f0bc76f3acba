package io.fencegate.storage.flow;

import java.util.ArrayList;
import java.util.Collections;
import org.agrona.collections.ArrayListUtil;

/**
 * The event loop's connections, with the active ones first. A connection is active if it sent a request recently or
 * awaits a response. Idle ones cost a duty cycle nothing, except for the few that it polls.
 *
 * <p>Event loop only. Allocates only when a client connects.
 */
final class ConnectionList {
    private final ArrayList<SessionConnection> connections = new ArrayList<>();
    private int activeCount;

    /** Adds a connection as active. */
    void add(final SessionConnection connection) {
        connections.add(connection);
        markActive(connections.size() - 1);
    }

    /** Removes a connection. The indexes of others may change. */
    void remove(final int index) {
        int slot = index;
        if (slot < activeCount) {
            markIdle(slot);
            slot = activeCount;
        }
        ArrayListUtil.fastUnorderedRemove(connections, slot);
    }

    /** Marks an idle connection active, by swapping it with the first idle one. */
    void markActive(final int index) {
        Collections.swap(connections, index, activeCount);
        activeCount++;
    }

    /** Marks an active connection idle, by swapping it with the last active one. */
    void markIdle(final int index) {
        activeCount--;
        Collections.swap(connections, index, activeCount);
    }

    SessionConnection get(final int index) {
        return connections.get(index);
    }

    int activeCount() {
        return activeCount;
    }

    int size() {
        return connections.size();
    }
}
