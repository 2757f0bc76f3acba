package io.fencegate.proxy.connection;

import io.fencegate.proxy.command.Call;
import java.util.ArrayDeque;

/**
 * A connection's calls in request order. Consecutive appends run together, and any other call runs alone. While it
 * refuses requests, it only counts them, so that each gets its error in turn.
 */
final class Pipeline {
    private final ArrayDeque<Call> waiting = new ArrayDeque<>(1);
    private final ArrayDeque<Call> running = new ArrayDeque<>(1);
    private long memory;
    private boolean isRefusing;
    private long refusedCount;

    /** A request after the refused ones that ends the connection, or null. */
    private Call unparsable;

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
        isRefusing = true;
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
        if (next == null
                || !(running.isEmpty() || (next.isAppend() && running.peek().isAppend()))) {
            return null;
        }
        running.add(waiting.remove());
        return next;
    }

    /** Removes and returns the oldest call if it is done. Otherwise returns null. */
    Call pollDone() {
        if (running.isEmpty() || !running.peek().isDone()) {
            return null;
        }
        final Call call = running.remove();
        memory -= call.request().memory();
        return call;
    }

    int depth() {
        return waiting.size() + running.size();
    }

    long memory() {
        return memory;
    }

    boolean isRunning() {
        return !running.isEmpty();
    }

    boolean isBlocked() {
        return isRunning() && running.peek().isBlocked();
    }

    boolean runsPlainAcquire() {
        return isRunning() && running.peek().isPlainAcquire();
    }

    /** Drops all calls. Returns the ticket of a lease that one of them has acquired, or null. */
    String clear() {
        final String ticket = isRunning() ? running.peek().acquiredTicket() : null;
        waiting.clear();
        running.clear();
        memory = 0;
        isRefusing = false;
        return ticket;
    }
}
