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
final class Callers {
    private final ArrayList<Caller> callers = new ArrayList<>();
    private int awake;

    /** Adds a connection as active. */
    void add(final Caller caller) {
        callers.add(caller);
        wake(callers.size() - 1);
    }

    /** Removes a connection. The indexes of others may change. */
    void remove(final int index) {
        int place = index;
        if (place < awake) {
            sleep(place);
            place = awake;
        }
        ArrayListUtil.fastUnorderedRemove(callers, place);
    }

    /** Marks an idle connection active, by swapping it with the first idle one. */
    void wake(final int index) {
        Collections.swap(callers, index, awake);
        awake++;
    }

    /** Marks an active connection idle, by swapping it with the last active one. */
    void sleep(final int index) {
        awake--;
        Collections.swap(callers, index, awake);
    }

    Caller get(final int index) {
        return callers.get(index);
    }

    int awake() {
        return awake;
    }

    int size() {
        return callers.size();
    }
}
