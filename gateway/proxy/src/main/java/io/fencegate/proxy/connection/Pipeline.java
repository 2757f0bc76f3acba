package io.fencegate.proxy.connection;

import io.fencegate.proxy.command.Call;
import java.util.ArrayDeque;

/**
 * A connection's calls in request order. Consecutive appends run together, and any other call runs alone. While it
 * refuses requests, it only counts them, so that each gets its error in turn. After {@code FG.MULTIPLEX}, all calls run
 * together, and none is refused.
 */
final class Pipeline {
    private final ArrayDeque<Call> waiting = new ArrayDeque<>(1);
    private final ArrayDeque<Call> running = new ArrayDeque<>(1);
    private long memory;
    private boolean isRefusing;
    private long refusedCount;

    /** A request after the refused ones that ends the connection, or null. */
    private Call unparsable;

    /** Takes the place of {@link #running} once the connection is multiplexed. Null until then. */
    private ConcurrentCalls concurrent;

    void add(final Call call) {
        if (!isRefusing) {
            waiting.add(call);
            memory += call.request().memory();
        } else if (unparsable == null && call.request().isFatal()) {
            unparsable = call;
        } else if (unparsable == null) {
            refusedCount++;
        }
    }

    /** Refuses all further requests, until every earlier one has its reply. */
    void startRefusing() {
        isRefusing = concurrent == null;
    }

    boolean isRefusing() {
        return isRefusing;
    }

    /** Returns true if the next reply is that of a refused request, and then counts it as given. */
    boolean pollRefused() {
        if (!isRefusing || depth() > 0) {
            return false;
        }
        if (refusedCount > 0) {
            refusedCount--;
            return true;
        }
        isRefusing = false;
        if (unparsable != null) {
            add(unparsable);
            unparsable = null;
        }
        return false;
    }

    /** Returns the next call if it may start now, and from then on counts it as running. Otherwise returns null. */
    Call startNext() {
        final Call next = waiting.peek();
        if (next != null && concurrent != null) {
            concurrent.add(waiting.remove());
            return next;
        }
        if (next == null
                || !(running.isEmpty() || (next.isAppend() && running.peek().isAppend()))) {
            return null;
        }
        running.add(waiting.remove());
        return next;
    }

    void onStarted(final Call call) {
        if (concurrent != null) {
            concurrent.onStarted(call);
        }
    }

    void onDone(final Call call) {
        if (concurrent != null) {
            concurrent.onDone(call);
        }
    }

    /** Removes and returns the call whose reply is next, if it is done. Otherwise returns null. */
    Call pollDone() {
        final Call call = concurrent == null ? pollOldest() : concurrent.pollDone();
        if (call != null) {
            memory -= call.request().memory();
            if (call.startsMultiplexing()) {
                concurrent = new ConcurrentCalls();
            }
        }
        return call;
    }

    private Call pollOldest() {
        return running.isEmpty() || !running.peek().isDone() ? null : running.remove();
    }

    int depth() {
        return waiting.size() + runningCount();
    }

    private int runningCount() {
        return concurrent == null ? running.size() : concurrent.count();
    }

    long memory() {
        return concurrent == null ? memory : memory + concurrent.backendMemory();
    }

    /** The blocked calls of a multiplexed connection do not count, so that they never hold back a renewal. */
    boolean isFull(final int depthMax, final long memoryMax) {
        if (concurrent == null) {
            return depth() >= depthMax || memory >= memoryMax;
        }
        return depth() - concurrent.blockedCount() >= depthMax
                || memory - concurrent.blockedRequestsMemory() >= memoryMax;
    }

    boolean isRunning() {
        return runningCount() > 0;
    }

    /** Returns whether calls are running, and all of them are blocked. */
    boolean isBlocked() {
        if (!isRunning()) {
            return false;
        }
        return concurrent == null ? running.peek().isBlocked() : concurrent.blockedCount() == concurrent.count();
    }

    /** Returns whether a running call is not blocked, and so has its reply soon. */
    boolean awaitsServers() {
        return isRunning() && !isBlocked();
    }

    boolean runsPlainAcquire() {
        return !running.isEmpty() && running.peek().isPlainAcquire();
    }

    /** Drops all calls. Returns the ticket of a lease that one of them has acquired, or null. */
    String clear() {
        final String ticket = running.isEmpty() ? null : running.peek().acquiredTicket();
        concurrent = null;
        waiting.clear();
        running.clear();
        memory = 0;
        isRefusing = false;
        return ticket;
    }
}
