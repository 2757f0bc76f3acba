package io.fencegate.core.lease;

import io.fencegate.core.lease.order.ExpiryQueue;
import io.fencegate.core.lease.order.IntrusiveList;
import io.fencegate.core.lease.order.NameTree;
import io.fencegate.core.lease.order.PooledName;

/**
 * A lease and its queue of waiters. On a hand-over to a waiter, the same object continues with the new holder and
 * token. While grants are withheld, an entry has only a queue and a deadline.
 *
 * <p>Pooled by {@link ActiveLeases}. Not thread-safe.
 */
final class LeaseEntry extends NameTree.Node<LeaseEntry> implements ExpiryQueue.Entry {
    /** The grant time and the age of a lease from before feature level 7, whose snapshots do not store them. */
    static final long TIME_UNKNOWN = -1;

    private final IntrusiveList<RequestEntry> queue = new IntrusiveList<>();
    private PooledName name;
    private ClientEntry holder;
    private long token;
    private long ttlMs;
    private long deadlineMs;
    private long grantedMs;
    private long mark;
    private boolean isReleased;
    private boolean isOfFirstWaiter;
    private int slot;

    /** Initializes this entry for a resource. */
    LeaseEntry init(final PooledName name) {
        this.name = name.retain();
        return this;
    }

    /** Clears this entry before it returns to the pool. */
    void clear() {
        name.release();
        name = null;
        holder = null;
    }

    void start(
            final ClientEntry holder, final long token, final long ttlMs, final long deadlineMs, final long grantedMs) {
        this.grantedMs = grantedMs;
        this.holder = holder;
        this.token = token;
        this.ttlMs = ttlMs;
        this.deadlineMs = deadlineMs;
        isReleased = false;
        mark = 0;
    }

    void mark(final long settledMark) {
        mark = settledMark;
    }

    /** Returns the mark of the settled release that this lease has followed, or 0. */
    long mark() {
        return mark;
    }

    void isOfFirstWaiter(final boolean value) {
        isOfFirstWaiter = value;
    }

    /** See {@link FirstWaiters}. */
    boolean isOfFirstWaiter() {
        return isOfFirstWaiter;
    }

    /** Returns whether no lease has started yet, because grants were withheld when the first waiter came. */
    boolean isWithheld() {
        return holder == null;
    }

    /** Fixes the deadline, earlier or later than it was. Until then the lease only keeps the resource taken. */
    void releaseAt(final long endMs) {
        deadlineMs = endMs;
        isReleased = true;
    }

    boolean isReleased() {
        return isReleased;
    }

    /**
     * Moves the deadline to {@code runMs} from now. It never moves back, so a late repeat is harmless.
     *
     * @return whether the deadline moved
     */
    boolean extend(final long ttlMs, final long durationMs, final long logTimeMs) {
        if (logTimeMs + durationMs <= deadlineMs) {
            return false;
        }
        this.ttlMs = ttlMs;
        deadlineMs = logTimeMs + durationMs;
        return true;
    }

    boolean isHeldBy(final ClientEntry client) {
        return holder == client && !isReleased;
    }

    boolean isHeldBy(final ClientEntry client, final long token) {
        return isHeldBy(client) && this.token == token;
    }

    /** Returns a wait's position in the queue, from 1. */
    int queuePosition(final RequestEntry wait) {
        int position = 1;
        for (RequestEntry ahead = queue.first(); ahead != wait; ahead = ahead.next()) {
            position++;
        }
        return position;
    }

    @Override
    public PooledName name() {
        return name;
    }

    IntrusiveList<RequestEntry> queue() {
        return queue;
    }

    ClientEntry holder() {
        return holder;
    }

    long token() {
        return token;
    }

    long ttlMs() {
        return ttlMs;
    }

    void restoreGrantTime(final long timeMs) {
        grantedMs = timeMs;
    }

    long grantedMs() {
        return grantedMs;
    }

    long ageMs(final long logTimeMs) {
        return grantedMs == TIME_UNKNOWN ? TIME_UNKNOWN : logTimeMs - grantedMs;
    }

    long remainingMs(final long logTimeMs) {
        return deadlineMs - logTimeMs;
    }

    @Override
    public long deadlineMs() {
        return deadlineMs;
    }

    @Override
    public long order() {
        return token;
    }

    @Override
    public int slot() {
        return slot;
    }

    @Override
    public void slot(final int slot) {
        this.slot = slot;
    }
}
