package io.fencegate.storage.session;

/**
 * The pending responses of one session. They are sent in request order, each once what it reports is durable. One extra
 * slot holds the {@code OVERLOADED} refusal; while that is taken too, the session is not read.
 *
 * <p>A direct session's slots are allocated at the start, and a relayed one's when it first needs them. Event loop only.
 */
public final class ResponseQueue {
    private static final int SLOTS_MIN = 4;

    private final int capacity;
    private PendingResponse[] slots = {};
    private int head;
    private int count;
    private boolean isBlocked;
    private boolean usesRuns;
    private int runLength = 1;

    /** Creates a queue for {@code capacity} pending responses, which must be positive. */
    public ResponseQueue(final int capacity) {
        this(capacity, false);
    }

    ResponseQueue(final int capacity, final boolean startsSmall) {
        if (capacity < 1) {
            throw new IllegalArgumentException("response queue capacity must be positive: capacity=" + capacity);
        }
        this.capacity = capacity;
        resize(startsSmall ? SLOTS_MIN : capacity + 1);
    }

    private void resize(final int length) {
        final PendingResponse[] resized = new PendingResponse[Math.min(length, capacity + 1)];
        for (int i = 0; i < resized.length; i++) {
            resized[i] = i < slots.length ? slots[at(i)] : new PendingResponse();
        }
        slots = resized;
        head = 0;
    }

    /** Returns whether it has more slots than a relayed session starts with. */
    public boolean hasGrown() {
        return slots.length > SLOTS_MIN;
    }

    /** Gives up the slots that are not in use. */
    public void shrink() {
        resize(Math.max(count, SLOTS_MIN));
    }

    /** Returns whether any slot is free, including the extra one. If not, no request may be read. */
    public boolean hasRoom() {
        return count <= capacity;
    }

    /** Returns whether the limit is reached, so that the next response must be {@code OVERLOADED}. */
    public boolean isFull() {
        return count >= capacity;
    }

    public int size() {
        return count;
    }

    /**
     * Returns the next slot, to be filled before {@link #add()}.
     *
     * @throws IllegalStateException unless {@link #hasRoom()}
     */
    public PendingResponse reserve() {
        if (!hasRoom()) {
            throw new IllegalStateException("the response queue is full: count=" + count + " capacity=" + capacity);
        }
        if (count == slots.length) {
            resize(2 * count);
        }
        return slots[at(count)];
    }

    /** Queues the response in the reserved slot. */
    public void add() {
        count++;
    }

    /**
     * Makes the newest responses also wait for an offset of the fence log.
     *
     * @param responseCount how many, at most {@link #size()}
     * @param fenceOffset that must be synced before they are sent
     */
    public void holdNewest(final int responseCount, final long fenceOffset) {
        for (int i = count - responseCount; i < count; i++) {
            slots[at(i)].holdUntil(fenceOffset);
        }
    }

    /** From now on, offers only the first of several consecutive acceptances. See {@link #runLength()}. */
    public void useRuns() {
        usesRuns = true;
    }

    /**
     * Returns how many responses the sink must send for the one that it is being offered. If there are several, they
     * accept one writer's writes, with consecutive sequences and positions.
     */
    public int runLength() {
        return runLength;
    }

    /**
     * Offers responses to a sink, oldest first, until one is not ready or is not sent.
     *
     * @param durablePosition the journal position that is durable at the gateway's level
     * @param fenceOffsetSynced the fence log offset that is durable
     * @return the number of responses sent
     */
    public int release(
            final Session session, final long durablePosition, final long fenceOffsetSynced, final ResponseSink sink) {
        int released = 0;
        isBlocked = false;
        while (count > 0) {
            final PendingResponse response = slots[head];
            if (!response.isReady(durablePosition, fenceOffsetSynced)) {
                break;
            }
            runLength = usesRuns && response.isNewlyAccepted() ? readyRunLength(durablePosition, fenceOffsetSynced) : 1;
            final ResponseSink.Result result = sink.onResponse(session, response, durablePosition);
            if (result != ResponseSink.Result.SENT) {
                isBlocked = result == ResponseSink.Result.BLOCKED;
                break;
            }
            head = at(runLength);
            count -= runLength;
            released += runLength;
        }
        return released;
    }

    private int readyRunLength(final long durablePosition, final long fenceOffsetSynced) {
        int length = 1;
        while (length < count
                && slots[at(length)].continuesRun(slots[head], length)
                && slots[at(length)].isReady(durablePosition, fenceOffsetSynced)) {
            length++;
        }
        return length;
    }

    /** {@return whether the last {@link #release} stopped at back pressure} */
    public boolean isBlocked() {
        return isBlocked;
    }

    private int at(final int index) {
        final int slot = head + index;
        return slot < slots.length ? slot : slot - slots.length;
    }
}
