package io.fencegate.storage.eventloop;

import io.fencegate.codecs.WireLimits;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.RecordRef;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A lookup in the fence table, which only the event loop may read, on behalf of the replay agent. One lookup is in
 * progress at a time. Methods are for the replay agent unless they say otherwise.
 * <pre>
 *   FREE --ask--> REQUESTED --complete--> COMPLETED --done--> FREE
 *      replay agent        event loop          replay agent
 * </pre>
 *
 * <p>Neither thread waits for the other; does not allocate.
 */
public final class ResourceInquiry {
    private static final int FREE = 0;
    private static final int REQUESTED = 1;
    private static final int COMPLETED = 2;

    private final AtomicInteger state = new AtomicInteger(FREE);
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[WireLimits.NAME_LENGTH_MAX]);
    private final OpenRequest request = new OpenRequest();
    private final RecordRef last = new RecordRef();
    private boolean isAbandoned;
    private int handle;
    private boolean hasReclaims;
    private long lastToken;
    private long lastSequence;
    private long position;

    /**
     * Requests a lookup of the name in the buffer's first {@code length} bytes. Returns false if another is in
     * progress.
     */
    public boolean ask(final DirectBuffer buffer, final int length) {
        if (isAbandoned && isCompleted()) {
            done();
        }
        if (state.get() != FREE) {
            return false;
        }
        name.putBytes(0, buffer, 0, length);
        request.name(name, 0, length);
        state.setRelease(REQUESTED);
        return true;
    }

    /**
     * Performs the requested lookup, if there is one. Event loop only.
     *
     * @param positionLast the position of the journal's last record
     * @return the work count
     */
    public int complete(final FenceTable fences, final long positionLast) {
        if (state.getAcquire() != REQUESTED) {
            return 0;
        }
        handle = fences.find(request);
        position = positionLast;
        hasReclaims = fences.reclaimedToken() > 0;
        if (handle == FenceTable.NO_HANDLE) {
            last.set(0, 0, 0);
        } else {
            fences.lastRecord(handle, last);
            lastToken = fences.lastToken(handle);
            lastSequence = fences.lastSequence(handle);
        }
        state.setRelease(COMPLETED);
        return 1;
    }

    /** Returns whether a lookup is waiting for {@link #complete}. Event loop only. */
    public boolean isAsked() {
        return state.getAcquire() == REQUESTED;
    }

    /** Returns whether the result is available. It may be read only from then until {@link #done}. */
    public boolean isCompleted() {
        return state.getAcquire() == COMPLETED;
    }

    /** Discards the result when it arrives, because its requester is gone. */
    public void abandon() {
        isAbandoned = true;
    }

    /** Releases the result, so that another lookup may be requested. */
    public void done() {
        isAbandoned = false;
        state.setRelease(FREE);
    }

    /** Returns the resource's handle, or {@link FenceTable#NO_HANDLE} if it has no fence. */
    public int handle() {
        return handle;
    }

    /** Returns the token of the last accepted record; valid only if there is one. */
    public long lastToken() {
        return lastToken;
    }

    /** Returns the sequence of the last accepted record; valid only if there is one. */
    public long lastSequence() {
        return lastSequence;
    }

    /** Returns the position of the journal's last record of any kind at the time of the lookup. */
    public long position() {
        return position;
    }

    /** {@return whether any handle has changed its name, so that records have to be selected by name} */
    public boolean hasReclaims() {
        return hasReclaims;
    }
}
