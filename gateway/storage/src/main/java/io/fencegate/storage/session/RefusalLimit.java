package io.fencegate.storage.session;

import io.fencegate.core.fence.FenceTable;

/**
 * Rate-limits journaled refusals, and counts those that are omitted. The limit is per resource and second, and
 * {@link #RESOURCES_PER_SECOND} times as high for all resources together. Names without a handle count as one resource.
 * The fence table stores eight bytes for each resource:
 * <pre>
 *   63           32 31     20 19           0
 *  +---------------+---------+--------------+
 *  |    second     |  count  |   omitted    |
 *  +---------------+---------+--------------+
 * </pre>
 *
 * <p>Event loop only.
 */
public final class RefusalLimit {
    /** Bounds the total, so that a client that cycles through all resources cannot fill the disk either. */
    static final int RESOURCES_PER_SECOND = 32;

    private static final int OMITTED_BITS = 20;
    private static final int OMITTED_MAX = (1 << OMITTED_BITS) - 1;
    private static final int COUNT_BITS = 12;
    private static final int COUNT_MAX = (1 << COUNT_BITS) - 1;
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final FenceTable fences;
    private final int perSecond;
    private long unnamed;
    private long second;
    private int countOfAll;

    /** Creates a limit of {@code perSecond} refusals per resource, from 1 to 4,095. */
    public RefusalLimit(final FenceTable fences, final int perSecond) {
        if (perSecond < 1 || perSecond > COUNT_MAX) {
            throw new IllegalArgumentException(
                    "the limit on journaled refusals must be 1 to 4095: perSecond=" + perSecond);
        }
        this.fences = fences;
        this.perSecond = perSecond;
    }

    /**
     * Returns whether a refusal may be journaled, and otherwise counts it as omitted.
     *
     * @param handle the resource's handle, or {@link FenceTable#NO_HANDLE}
     * @param nowNs the time of a monotonic clock
     */
    public boolean tryJournal(final int handle, final long nowNs) {
        startSecond(nowNs / NANOS_PER_SECOND & 0xFFFF_FFFFL);
        final long state = state(handle);
        final long count = state >>> Integer.SIZE == second ? state >>> OMITTED_BITS & COUNT_MAX : 0;
        final long omitted = state & OMITTED_MAX;
        final boolean isAllowed = count < perSecond && countOfAll < RESOURCES_PER_SECOND * perSecond;
        countOfAll += isAllowed ? 1 : 0;
        store(
                handle,
                second << Integer.SIZE
                        | (isAllowed ? count + 1 : count) << OMITTED_BITS
                        | (isAllowed ? omitted : Math.min(omitted + 1, OMITTED_MAX)));
        return isAllowed;
    }

    private void startSecond(final long now) {
        if (now != second) {
            second = now;
            countOfAll = 0;
        }
    }

    /** Counts a refusal as omitted that was within the limit, but did not fit in the journal. */
    public void omit(final int handle) {
        final long state = state(handle);
        if ((state & OMITTED_MAX) < OMITTED_MAX) {
            store(handle, state + 1);
        }
    }

    /** Returns and resets a resource's count of omitted refusals, which saturates at 1,048,575. */
    public int takeOmitted(final int handle) {
        final long state = state(handle);
        store(handle, state & ~(long) OMITTED_MAX);
        return (int) (state & OMITTED_MAX);
    }

    private long state(final int handle) {
        return handle == FenceTable.NO_HANDLE ? unnamed : fences.refusals(handle);
    }

    private void store(final int handle, final long state) {
        if (handle == FenceTable.NO_HANDLE) {
            unnamed = state;
        } else {
            fences.refusals(handle, state);
        }
    }
}
