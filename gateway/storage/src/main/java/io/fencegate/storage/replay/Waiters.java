package io.fencegate.storage.replay;

import io.fencegate.journal.FollowedHandles;
import io.fencegate.journal.index.IndexListener;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The fetches and followers that wait for a resource's next record. A record costs one hash lookup, however many wait
 * for other resources.
 *
 * <p>The replay agent's thread; does not allocate after warm-up.
 */
final class Waiters implements IndexListener {
    /** A fetch or follower, and its links in the list of those with the same key. */
    abstract static class Waiter {
        private Waiter previous;
        private Waiter next;
        private int key;
        private boolean isParked;

        /** The wait is over. This may only schedule work. */
        abstract void wake();

        final boolean isParked() {
            return isParked;
        }
    }

    /** The key of a feed. A name whose hash equals it only causes a needless wake-up. */
    static final int ANY_RECORD = -1;

    private final Int2ObjectHashMap<Waiter> firstByKey = new Int2ObjectHashMap<>();

    /** Has the keys that are handles. The negative ones are hashes of names that have no handle yet. */
    private final FollowedHandles followed;

    Waiters(final FollowedHandles followed) {
        this.followed = followed;
    }

    /** Makes a waiter wait for a change with a key, instead of any other. */
    void park(final Waiter waiter, final int key) {
        remove(waiter);
        waiter.key = key;
        waiter.isParked = true;
        waiter.next = firstByKey.put(key, waiter);
        if (waiter.next != null) {
            waiter.next.previous = waiter;
        } else if (key >= 0) {
            followed.add(key);
        }
    }

    /** Ends a wait, if there is one, without waking the waiter. */
    void remove(final Waiter waiter) {
        if (!waiter.isParked) {
            return;
        }
        if (waiter.next != null) {
            waiter.next.previous = waiter.previous;
        }
        if (waiter.previous != null) {
            waiter.previous.next = waiter.next;
        } else if (waiter.next != null) {
            firstByKey.put(waiter.key, waiter.next);
        } else {
            firstByKey.remove(waiter.key);
            if (waiter.key >= 0) {
                followed.remove(waiter.key);
            }
        }
        waiter.previous = null;
        waiter.next = null;
        waiter.isParked = false;
    }

    @Override
    public void onChange(final int key) {
        for (Waiter waiter = firstByKey.get(key); waiter != null; waiter = firstByKey.get(key)) {
            remove(waiter);
            waiter.wake();
        }
    }

    @Override
    public void onReset() {
        List.copyOf(firstByKey.keySet()).forEach(this::onChange);
    }
}
