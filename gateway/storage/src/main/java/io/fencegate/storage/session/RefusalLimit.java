package io.fencegate.storage.session;

import io.fencegate.core.fence.FenceTable;

/**
 * Which refusals are journaled: so many of one resource in one second, {@link #RESOURCES_PER_SECOND} times as many of all
 * together, and a count of those left out. All names that have no handle count as one resource. Eight bytes per resource,
 * which the fence table keeps:
 *
 * <pre>
 *   63           32 31     20 19           0
 *  +---------------+---------+--------------+
 *  |    second     |  count  |   omitted    |
 *  +---------------+---------+--------------+
 * </pre>
 *
 * <p>The line's thread.
 */
public final class RefusalLimit {
    /** Resources that may use up their share in one second: who walks over all of them fills no disk either. */
    public static final int RESOURCES_PER_SECOND = 32;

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

    /**
     * Makes a limit.
     *
     * @param fences that keeps what was counted
     * @param perSecond refusals of one resource that are journaled in one second, 1 to 4,095
     */
    public RefusalLimit(final FenceTable fences, final int perSecond) {
        if (perSecond < 1 || perSecond > COUNT_MAX) {
            throw new IllegalArgumentException(
                    "the limit on journaled refusals must be 1 to 4095: perSecond=" + perSecond);
        }
        this.fences = fences;
        this.perSecond = perSecond;
    }

    /**
     * Whether a refusal may be journaled; counts it as left out if not.
     *
     * @param handle of the resource, or {@link FenceTable#NO_HANDLE}
     * @param nowNs of a clock that only rises, in nanoseconds
     * @return true if it may
     */
    public boolean tryJournal(final int handle, final long nowNs) {
        beginSecond(nowNs / NANOS_PER_SECOND & 0xFFFF_FFFFL);
        final long state = state(handle);
        final long count = state >>> Integer.SIZE == second ? state >>> OMITTED_BITS & COUNT_MAX : 0;
        final long omitted = state & OMITTED_MAX;
        final boolean isAllowed = count < perSecond && countOfAll < RESOURCES_PER_SECOND * perSecond;
        countOfAll += isAllowed ? 1 : 0;
        remember(
                handle,
                second << Integer.SIZE
                        | (isAllowed ? count + 1 : count) << OMITTED_BITS
                        | (isAllowed ? omitted : Math.min(omitted + 1, OMITTED_MAX)));
        return isAllowed;
    }

    private void beginSecond(final long now) {
        if (now != second) {
            second = now;
            countOfAll = 0;
        }
    }

    /**
     * Counts a refusal as left out that was allowed but for which the journal had no room.
     *
     * @param handle of the resource, or {@link FenceTable#NO_HANDLE}
     */
    public void omit(final int handle) {
        final long state = state(handle);
        if ((state & OMITTED_MAX) < OMITTED_MAX) {
            remember(handle, state + 1);
        }
    }

    /**
     * Refusals of a resource that were left out since the last one that was journaled; forgets them.
     *
     * @param handle of the resource, or {@link FenceTable#NO_HANDLE}
     * @return count, at most 1,048,575
     */
    public int takeOmitted(final int handle) {
        final long state = state(handle);
        remember(handle, state & ~(long) OMITTED_MAX);
        return (int) (state & OMITTED_MAX);
    }

    private long state(final int handle) {
        return handle == FenceTable.NO_HANDLE ? unnamed : fences.refusals(handle);
    }

    private void remember(final int handle, final long state) {
        if (handle == FenceTable.NO_HANDLE) {
            unnamed = state;
        } else {
            fences.refusals(handle, state);
        }
    }
}
