package io.fencegate.journal.kept;

/** Internal: decides which records of the kept files are still needed. */
@FunctionalInterface
public interface Liveness {
    /**
     * Returns the lowest offset that is needed among some consecutive records of a resource.
     *
     * @param offsetFirst of the first of those records
     * @param offsetEnd after the last of them
     * @return from {@code offsetFirst} if all are needed, to {@code offsetEnd} if none is
     */
    long firstLive(int handle, long incarnation, long offsetFirst, long offsetEnd);
}
