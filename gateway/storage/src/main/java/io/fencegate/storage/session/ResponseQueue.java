package io.fencegate.storage.session;

/**
 * The pending responses of one session. They are sent in request order, each once what it reports is durable. One extra
 * slot holds the {@code OVERLOADED} refusal; while that is taken too, the session is not read.
 *
 * <p>In a session that uses runs, the consecutive acceptances of one duty cycle share a slot, so a pipeline may have many
 * more responses than slots. While it has no free slot, it is not read either.
 *
 * <p>A direct session's slots are allocated at the start, and a relayed one's when it first needs them. Event loop only.
 */
public final class ResponseQueue {
    private static final int SLOTS_MIN = 4;

    private final int capacity;
    private final int slotsMax;
    private PendingResponse[] slots = {};
    private int head;

    /** The slots in use. */
    private int count;

    /** The responses in them. */
    private int size;

    private boolean mayJoinNewest;
    private boolean isBlocked;
    private boolean usesRuns;
    private int runLength = 1;

    /** Creates a queue for {@code capacity} pending responses, which must be positive. */
    public ResponseQueue(final int capacity) {
        this(capacity, capacity, false);
    }

    ResponseQueue(final int capacity, final int slotsMax, final boolean startsSmall) {
        if (capacity < 1) {
            throw new IllegalArgumentException("response queue capacity must be positive: capacity=" + capacity);
        }
        this.capacity = capacity;
        this.slotsMax = Math.min(slotsMax, capacity);
        resize(startsSmall ? SLOTS_MIN : slotsMax + 1);
    }

    private void resize(final int length) {
        final PendingResponse[] resized = new PendingResponse[Math.min(length, slotsMax + 1)];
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
        return size <= capacity && count <= slotsMax;
    }

    /** Returns whether the limit is reached, so that the next response must be {@code OVERLOADED}. */
    public boolean isFull() {
        return size >= capacity;
    }

    public int size() {
        return size;
    }

    public int slotsUsed() {
        return count;
    }

    /** Returns the journal position that the newest response waits for, or 0. */
    public long newestPosition() {
        return count == 0 ? 0 : slots[at(count - 1)].positionNeeded();
    }

    /**
     * Returns the next slot, to be filled before {@link #add()}.
     *
     * @throws IllegalStateException unless {@link #hasRoom()}
     */
    public PendingResponse reserve() {
        if (!hasRoom()) {
            throw new IllegalStateException("the response queue is full: size=" + size + " slots=" + count);
        }
        if (count == slots.length) {
            resize(2 * count);
        }
        return slots[at(count)];
    }

    /** Queues the response in the reserved slot. */
    public void add() {
        size++;
        if (!mayJoinNewest || !slots[at(count - 1)].tryJoin(slots[at(count)])) {
            count++;
            mayJoinNewest = usesRuns;
        }
    }

    /** Returns the slot after which {@code age} others were added, which must be fewer than {@link #slotsUsed()}. */
    public PendingResponse newest(final int age) {
        return slots[at(count - 1 - age)];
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
        // A slot that went on growing would never be ready.
        mayJoinNewest = false;
        while (count > 0) {
            final PendingResponse response = slots[head];
            if (!response.isReady(durablePosition, fenceOffsetSynced)) {
                break;
            }
            runLength = response.count();
            final int runSlots =
                    usesRuns && response.isNewlyAccepted() ? extendRun(durablePosition, fenceOffsetSynced) : 1;
            final ResponseSink.Result result = sink.onResponse(session, response, durablePosition);
            if (result != ResponseSink.Result.SENT) {
                isBlocked = result == ResponseSink.Result.BLOCKED;
                break;
            }
            head = at(runSlots);
            count -= runSlots;
            size -= runLength;
            released += runLength;
        }
        return released;
    }

    /** Adds the ready slots that continue the first one's run to {@link #runLength}, and returns how many the run has. */
    private int extendRun(final long durablePosition, final long fenceOffsetSynced) {
        int runSlots = 1;
        while (runSlots < count
                && slots[at(runSlots)].continuesRun(slots[head], runLength)
                && slots[at(runSlots)].isReady(durablePosition, fenceOffsetSynced)) {
            runLength += slots[at(runSlots)].count();
            runSlots++;
        }
        return runSlots;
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
