package io.fencegate.storage.fetch;

/** What a fetch asks for, and how far it has got. Reusable; not thread-safe. */
public final class FetchQuery {
    private long offset;
    private long incarnation;
    private long generationLast;
    private long positionLast;
    private int countMax;
    private boolean waits;
    private boolean isExpired;
    private boolean isConfirmed;

    /**
     * Starts a new fetch, without a cursor.
     *
     * @param newOffset the first offset to send, or a special one of {@link io.fencegate.codecs.FetchModes}
     * @param newIncarnation the incarnation that the reader expects, or 0 for any
     * @param newCountMax the most records to send; 0 asks only for the bounds
     * @param mayWait whether the request has a waiting time
     */
    public FetchQuery reset(
            final long newOffset, final long newIncarnation, final int newCountMax, final boolean mayWait) {
        pin(newOffset, newIncarnation);
        countMax = newCountMax;
        waits = mayWait;
        isExpired = false;
        isConfirmed = false;
        return cursor(0, 0);
    }

    /** Names the record before the requested offset, which the reader has seen; 0 and 0 for none. */
    public FetchQuery cursor(final long generation, final long position) {
        generationLast = generation;
        positionLast = position;
        return this;
    }

    /** Notes that the bounds now cover every write that was acknowledged before the request, by any leader. */
    public void confirm() {
        isConfirmed = true;
    }

    /** Notes that the waiting time is over. */
    public void expire() {
        isExpired = true;
    }

    /** Returns the requested offset. */
    public long offset() {
        return offset;
    }

    void pin(final long newOffset, final long newIncarnation) {
        offset = newOffset;
        incarnation = newIncarnation;
    }

    long incarnation() {
        return incarnation;
    }

    /** Returns whether the request names the reader's last record. */
    public boolean hasCursor() {
        return positionLast > 0;
    }

    long generationLast() {
        return generationLast;
    }

    long positionLast() {
        return positionLast;
    }

    int countMax() {
        return countMax;
    }

    boolean waits() {
        return waits;
    }

    boolean isExpired() {
        return isExpired;
    }

    boolean isConfirmed() {
        return isConfirmed;
    }
}
