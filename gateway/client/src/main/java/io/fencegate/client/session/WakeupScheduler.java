package io.fencegate.client.session;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Tracks which of many state machines have something to do: a queue of ready entries, and a heap of timers. A duty
 * cycle thus costs nothing for an entry that only waits. Entries must tolerate being woken without cause.
 *
 * <p>Not thread-safe. It allocates only to grow.
 *
 * @param <T> the type of the entries
 */
public final class WakeupScheduler<T extends WakeupScheduler.Entry> {
    private static final int NO_TIMER = -1;

    private final Queue<T> ready = new ArrayDeque<>();
    private final List<T> timers = new ArrayList<>();

    /** The scheduling state of an object, which belongs to one scheduler at most. */
    public abstract static class Entry {
        long dueNs;
        int timerIndex = NO_TIMER;
        boolean isReady;
    }

    /** Appends an entry to the ready queue, unless it is there already. */
    public void wake(final T entry) {
        if (!entry.isReady) {
            ready.add(entry);
            entry.isReady = true;
        }
    }

    /** Wakes an entry no later than at the given time. An entry has one timer, and the earlier time wins. */
    public void wakeBy(final T entry, final long dueNs) {
        if (entry.timerIndex == NO_TIMER) {
            timers.add(entry);
            entry.timerIndex = timers.size() - 1;
        } else if (entry.dueNs - dueNs <= 0) {
            return;
        }
        entry.dueNs = dueNs;
        siftUp(entry);
    }

    public void cancelTimer(final T entry) {
        if (entry.timerIndex == NO_TIMER) {
            return;
        }
        final T last = timers.remove(timers.size() - 1);
        if (last != entry) {
            put(entry.timerIndex, last);
            siftDown(last);
            siftUp(last);
        }
        entry.timerIndex = NO_TIMER;
    }

    /** Wakes the entries whose timers are due, and returns the number of ready entries. */
    public int wakeDue(final long nowNs) {
        while (!timers.isEmpty() && nowNs - timers.get(0).dueNs >= 0) {
            final T due = timers.get(0);
            wake(due);
            cancelTimer(due);
        }
        return ready.size();
    }

    /** Returns the time until an entry is ready or due, or {@link Long#MAX_VALUE} if there is no timer. */
    public long quietNs(final long nowNs) {
        if (hasReady()) {
            return 0;
        }
        return timers.isEmpty() ? Long.MAX_VALUE : timers.get(0).dueNs - nowNs;
    }

    public boolean hasReady() {
        return !ready.isEmpty();
    }

    /** Starts again with the given entries ready and no timers, whatever state the scheduler and the entries are in. */
    public void restart(final List<T> entries) {
        ready.clear();
        timers.clear();
        for (final T entry : entries) {
            entry.isReady = false;
            entry.timerIndex = NO_TIMER;
            wake(entry);
        }
    }

    /** Removes the entry that has been ready the longest. There must be one. */
    public T takeReady() {
        final T entry = ready.remove();
        entry.isReady = false;
        return entry;
    }

    private void siftUp(final T entry) {
        while (entry.timerIndex > 0 && isEarlier(entry, timers.get((entry.timerIndex - 1) / 2))) {
            swap(entry, timers.get((entry.timerIndex - 1) / 2));
        }
    }

    private void siftDown(final T entry) {
        for (int left = 2 * entry.timerIndex + 1; left < timers.size(); left = 2 * entry.timerIndex + 1) {
            final boolean isRightEarlier =
                    left + 1 < timers.size() && isEarlier(timers.get(left + 1), timers.get(left));
            final T child = timers.get(isRightEarlier ? left + 1 : left);
            if (!isEarlier(child, entry)) {
                return;
            }
            swap(entry, child);
        }
    }

    private static boolean isEarlier(final Entry one, final Entry other) {
        return one.dueNs - other.dueNs < 0;
    }

    private void swap(final T one, final T other) {
        final int index = one.timerIndex;
        put(other.timerIndex, one);
        put(index, other);
    }

    private void put(final int index, final T entry) {
        timers.set(index, entry);
        entry.timerIndex = index;
    }
}
