package io.fencegate.proxy.connection;

import io.fencegate.proxy.command.Call;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;

/** The running calls of a multiplexed connection. They are numbered as they start, and end in any order. */
final class ConcurrentCalls {
    /** An estimate of what the backend keeps for a blocked call. */
    private static final int BLOCKED_MEMORY = 1024;

    private final Set<Call> blocked = new HashSet<>();
    private final ArrayDeque<Call> done = new ArrayDeque<>();
    private long nextNumber;
    private int count;
    private long blockedRequestsMemory;

    void add(final Call call) {
        call.multiplex(nextNumber++, blocked.size() < ConnectionLimits.BLOCKED_CALLS_MAX);
        count++;
    }

    void onStarted(final Call call) {
        if (call.isBlocked()) {
            blocked.add(call);
            blockedRequestsMemory += call.request().memory();
        }
    }

    void onDone(final Call call) {
        if (blocked.remove(call)) {
            blockedRequestsMemory -= call.request().memory();
        }
        done.add(call);
    }

    /** Removes and returns a call that is done, or returns null. */
    Call pollDone() {
        if (done.isEmpty()) {
            return null;
        }
        count--;
        return done.remove();
    }

    int count() {
        return count;
    }

    int blockedCount() {
        return blocked.size();
    }

    long blockedRequestsMemory() {
        return blockedRequestsMemory;
    }

    long backendMemory() {
        return (long) blocked.size() * BLOCKED_MEMORY;
    }
}
