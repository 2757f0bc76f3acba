package io.fencegate.storage.line;

import io.fencegate.codecs.WireLimits;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.RecordRef;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One question at a time about a resource: asked by the replay agent, and answered by the line in its next turn, for the
 * fences are the line's alone.
 *
 * <pre>
 *   FREE --ask--> ASKED --answer--> ANSWERED --done--> FREE
 *       replays         line                replays
 * </pre>
 *
 * <p>Neither side waits for the other; does not allocate.
 */
public final class ResourceInquiry {
    private static final int FREE = 0;
    private static final int ASKED = 1;
    private static final int ANSWERED = 2;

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
     * Asks, if nothing is being asked. The replay agent's thread.
     *
     * @param buffer that holds the name
     * @param length of the name, in bytes
     * @return false if another question is not done
     */
    public boolean ask(final DirectBuffer buffer, final int length) {
        if (isAbandoned && isAnswered()) {
            done();
        }
        if (state.get() != FREE) {
            return false;
        }
        name.putBytes(0, buffer, 0, length);
        request.name(name, 0, length);
        state.setRelease(ASKED);
        return true;
    }

    /**
     * Answers, if something is being asked. The line's thread.
     *
     * @param fences that know the resource
     * @param positionLast of the journal's last record
     * @return work done
     */
    public int answer(final FenceTable fences, final long positionLast) {
        if (state.getAcquire() != ASKED) {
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
        state.setRelease(ANSWERED);
        return 1;
    }

    /** Whether a question awaits its answer. The event loop's thread. @return true until {@link #answer} */
    public boolean isAsked() {
        return state.getAcquire() == ASKED;
    }

    /** Whether the answer is there: only then may it be read. The replay agent's thread. @return true until {@link #done} */
    public boolean isAnswered() {
        return state.getAcquire() == ANSWERED;
    }

    /** Who asked is gone, and will not read the answer. The replay agent's thread. */
    public void abandon() {
        isAbandoned = true;
    }

    /** The answer was read: something else may be asked. The replay agent's thread. */
    public void done() {
        isAbandoned = false;
        state.setRelease(FREE);
    }

    /** The resource. @return its handle, or {@link FenceTable#NO_HANDLE} if it was never opened */
    public int handle() {
        return handle;
    }

    /** Where the last accepted record stands. @return position 0 if there is none */
    public RecordRef last() {
        return last;
    }

    /** Token of the last accepted record. @return only where there is one */
    public long lastToken() {
        return lastToken;
    }

    /** Sequence of the last accepted record. @return only where there is one */
    public long lastSequence() {
        return lastSequence;
    }

    /** Position of the journal's last record of any kind, as the line answered. @return from 1 */
    public long position() {
        return position;
    }

    /** {@return whether any handle has changed its name, so that records have to be selected by name} */
    public boolean hasReclaims() {
        return hasReclaims;
    }
}
