package io.fencegate.client.session.writer;

import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

/**
 * A writer's queue: the writes that were offered and whose outcome has not been reported, in offer order.
 *
 * <pre>
 *     head              settled            sent               tail
 *   ----+------------------+-----------------+------------------+----
 *       | outcome known,   | in flight       | unsent           |
 *       | to be reported   |                 |                  |
 *   ----+------------------+-----------------+------------------+----
 *                          |         payloads are kept          |
 * </pre>
 *
 * <p>A window from the public constructor never allocates. One from a {@link WindowPool} starts small and grows to its
 * limits. Not thread-safe.
 */
public final class WriteWindow {
    /** Bytes per write in the arrays below. */
    private static final int ENTRY_LENGTH = 60;

    private final PayloadCrc payloadCrc = new PayloadCrc();
    private final PayloadRing payloads;
    private final int capacityMax;
    private int mask;
    private long[] sequences;
    private int[] payloadCrcs;
    private long[] payloadPositions;
    private int[] lengths;
    private WriteOutcome[] outcomes;
    private Verdict[] verdicts;
    private long[] generationsOrFenceTokens;
    private long[] positionsOrFenceClientIds;
    private long[] sequencesExpected;
    private Object[] attachments;
    private long head;
    private long settled;
    private long sent;
    private long tail;
    private long abandonedFirst;
    private long abandonedEnd;

    /**
     * Creates an empty window. Both limits are rounded up to a power of two.
     *
     * @param writesMax the maximum number of writes
     * @param retransmitLength the bytes for the payloads of unsettled writes
     */
    public WriteWindow(final int writesMax, final int retransmitLength) {
        this(writesMax, writesMax, new PayloadRing(retransmitLength, retransmitLength));
    }

    WriteWindow(final int writes, final int writesMax, final PayloadRing payloads) {
        final int capacity = BitUtil.findNextPositivePowerOfTwo(writes);
        this.payloads = payloads;
        capacityMax = BitUtil.findNextPositivePowerOfTwo(writesMax);
        mask = capacity - 1;
        sequences = new long[capacity];
        payloadCrcs = new int[capacity];
        payloadPositions = new long[capacity];
        lengths = new int[capacity];
        outcomes = new WriteOutcome[capacity];
        verdicts = new Verdict[capacity];
        generationsOrFenceTokens = new long[capacity];
        positionsOrFenceClientIds = new long[capacity];
        sequencesExpected = new long[capacity];
    }

    /** {@return the number of writes whose outcome has not been reported} */
    public int size() {
        return (int) (tail - head);
    }

    /** {@return the number of writes without an outcome} */
    public int unsettled() {
        return (int) (tail - settled);
    }

    /** {@return the number of writes that were sent and have no outcome} */
    public int inFlight() {
        return (int) (sent - settled);
    }

    /** {@return the number of writes that wait to be sent, and are certainly not at the gateway} */
    public int unsent() {
        return (int) (tail - sent);
    }

    /** {@return whether the limit on writes is reached} */
    public boolean isFull() {
        return tail - head >= capacityMax;
    }

    /** {@return whether the oldest write has an outcome} */
    public boolean hasAnswer() {
        return head < settled;
    }

    /** Copies a write and computes its checksum. Returns false if there is no room for the payload. */
    boolean add(final long sequence, final DirectBuffer buffer, final int offset, final int length) {
        if (tail - head > mask) {
            grow();
        }
        if (settled == tail) {
            payloads.clear();
        }
        final long position = payloads.add(buffer, offset, length);
        if (position < 0) {
            return false;
        }
        final int index = (int) tail & mask;
        sequences[index] = sequence;
        payloadPositions[index] = position;
        lengths[index] = length;
        payloadCrcs[index] = payloadCrc.compute(payloads.buffer(), payloads.offsetOf(position), length);
        tail++;
        return true;
    }

    /** Adds a deletion: an empty write with a reserved checksum. An empty payload always fits. */
    void addDeletion(final long sequence) {
        add(sequence, payloads.buffer(), 0, 0);
        crcOfNewest(PayloadCrc.DELETION);
    }

    void crcOfNewest(final int crc) {
        payloadCrcs[(int) (tail - 1) & mask] = crc;
    }

    private void grow() {
        if (isFull()) {
            throw new IllegalStateException("window is full: size=" + size());
        }
        final int capacity = mask + 1;
        sequences = repeat(sequences, new long[2 * capacity]);
        payloadCrcs = repeat(payloadCrcs, new int[2 * capacity]);
        payloadPositions = repeat(payloadPositions, new long[2 * capacity]);
        lengths = repeat(lengths, new int[2 * capacity]);
        outcomes = repeat(outcomes, new WriteOutcome[2 * capacity]);
        verdicts = repeat(verdicts, new Verdict[2 * capacity]);
        generationsOrFenceTokens = repeat(generationsOrFenceTokens, new long[2 * capacity]);
        positionsOrFenceClientIds = repeat(positionsOrFenceClientIds, new long[2 * capacity]);
        sequencesExpected = repeat(sequencesExpected, new long[2 * capacity]);
        if (attachments != null) {
            final Object[] moved = new Object[2 * capacity];
            for (long position = head; position < tail; position++) {
                moved[(int) position & (moved.length - 1)] = attachments[(int) position & mask];
            }
            attachments = moved;
        }
        mask = 2 * capacity - 1;
    }

    /** Copies an array into both halves of a larger one, so each entry is found at its position modulo either length. */
    private <A> A repeat(final A array, final A doubled) {
        System.arraycopy(array, 0, doubled, 0, mask + 1);
        System.arraycopy(array, 0, doubled, mask + 1, mask + 1);
        return doubled;
    }

    /** Stores the owner's own state for the newest write, until that write is removed. */
    public void attach(final Object attachment) {
        if (attachments == null) {
            attachments = new Object[mask + 1];
        }
        attachments[(int) (tail - 1) & mask] = attachment;
    }

    /** Returns what was attached to a write. The oldest write has the index 0. */
    public Object attachment(final int index) {
        return attachments == null ? null : attachments[(int) (head + index) & mask];
    }

    void onSent() {
        sent++;
    }

    /** Marks the writes in flight as unsent. The caller knows that the gateway will not accept them. */
    void rewind() {
        sent = settled;
    }

    /** Gives the oldest unsettled write its outcome. */
    void settle(
            final WriteOutcome outcome,
            final Verdict verdict,
            final long generationOrFenceToken,
            final long positionOrFenceClientId,
            final long sequenceExpected) {
        final int index = (int) settled & mask;
        outcomes[index] = outcome;
        verdicts[index] = verdict;
        generationsOrFenceTokens[index] = generationOrFenceToken;
        positionsOrFenceClientIds[index] = positionOrFenceClientId;
        sequencesExpected[index] = sequenceExpected;
        payloads.release(payloadPositions[index] + lengths[index]);
        settled++;
        if (sent < settled) {
            sent = settled;
        }
    }

    /** Refuses the oldest unsettled write, and all later ones because of the gap that it leaves. */
    void refuseAll(final Verdict refusal, final long sequenceExpected) {
        final long refused = unsettledSequence();
        settle(WriteOutcome.REFUSED, refusal, 0, 0, sequenceExpected);
        while (unsettled() > 0) {
            settle(WriteOutcome.REFUSED, Verdict.SEQUENCE_GAP, 0, 0, refused);
        }
    }

    /** Accepts the writes in flight that an open found at the gateway, and marks the others as unsent. */
    void reconcile(final Opened found) {
        while (inFlight() > 0 && unsettledSequence() <= found.sequenceLast()) {
            final boolean isLast = found.lastToken() == found.token() && found.lastSequence() == unsettledSequence();
            final long generation = isLast ? found.lastGeneration() : 0;
            settle(WriteOutcome.ACCEPTED, Verdict.DUPLICATE, generation, isLast ? found.lastPosition() : 0, 0);
        }
        rewind();
        forgetAbandoned();
    }

    /** Settles all writes of a writer that stops. Those in flight may be at the gateway. */
    void settleStopped(final StopReason reason, final Verdict refusal, final long byToken, final long byClient) {
        abandonInFlight();
        final Verdict unsentVerdict = refusal == null || refusal.isSuccess() ? Verdict.NOT_OPEN : refusal;
        while (unsettled() > 0) {
            if (reason == StopReason.TIMED_OUT) {
                settle(WriteOutcome.TIMED_OUT, null, 0, 0, 0);
            } else if (inFlight() > 0) {
                settle(WriteOutcome.IN_DOUBT, refusal, byToken, byClient, 0);
            } else {
                settle(WriteOutcome.REFUSED, unsentVerdict, byToken, byClient, 0);
            }
        }
    }

    /** Removes the newest write, which must be unsent. */
    void withdrawNewest() {
        tail--;
    }

    /** Remembers the writes in flight even after they are reported, so that a later open can be checked against them. */
    void abandonInFlight() {
        if (!hasAbandoned()) {
            abandonedFirst = settled;
            abandonedEnd = sent;
        }
    }

    void forgetAbandoned() {
        abandonedFirst = abandonedEnd;
    }

    boolean hasAbandoned() {
        return abandonedFirst < abandonedEnd;
    }

    /** Returns the number of writes that may be at the gateway, whether or not they were reported. */
    int doubtful() {
        return hasAbandoned() ? (int) (abandonedEnd - abandonedFirst) : inFlight();
    }

    long doubtfulSequence(final int index) {
        return sequences[doubtfulIndex(index)];
    }

    int doubtfulCrc(final int index) {
        return payloadCrcs[doubtfulIndex(index)];
    }

    private int doubtfulIndex(final int index) {
        return (int) ((hasAbandoned() ? abandonedFirst : settled) + index) & mask;
    }

    long unsettledSequence() {
        return sequences[(int) settled & mask];
    }

    int unsettledCrc() {
        return payloadCrcs[(int) settled & mask];
    }

    /** {@return the sequence of the oldest unsent write} */
    public long unsentSequence() {
        return sequences[(int) sent & mask];
    }

    /** {@return the checksum of the oldest unsent write} */
    public int unsentCrc() {
        return payloadCrcs[(int) sent & mask];
    }

    int unsentOffset() {
        return payloads.offsetOf(payloadPositions[(int) sent & mask]);
    }

    /** {@return the length of the oldest unsent write} */
    public int unsentLength() {
        return lengths[(int) sent & mask];
    }

    DirectBuffer payloads() {
        return payloads.buffer();
    }

    /** {@return the limit on the payloads of unsettled writes, in bytes} */
    public int payloadsLength() {
        return payloads.capacityMax();
    }

    /** Returns the approximate heap use in bytes. */
    int footprint() {
        return (mask + 1) * ENTRY_LENGTH + payloads.capacity();
    }

    /** {@return the sequence of the oldest write} */
    public long sequence() {
        return sequences[(int) head & mask];
    }

    /** {@return the outcome of the oldest write} This and the accessors below need {@link #hasAnswer()}. */
    public WriteOutcome outcome() {
        return outcomes[(int) head & mask];
    }

    /** {@return the verdict on the oldest write, or null if no response decided it} */
    public Verdict verdict() {
        return verdicts[(int) head & mask];
    }

    /** {@return the generation of the oldest write's record, or 0 if it is unknown} */
    public long generation() {
        return outcome() == WriteOutcome.ACCEPTED ? generationsOrFenceTokens[(int) head & mask] : 0;
    }

    /** {@return the position of the oldest write's record, or 0 if it is unknown} */
    public long position() {
        return outcome() == WriteOutcome.ACCEPTED ? positionsOrFenceClientIds[(int) head & mask] : 0;
    }

    /** {@return the token that fences the oldest write, or 0} */
    public long fenceToken() {
        return outcome() == WriteOutcome.ACCEPTED ? 0 : generationsOrFenceTokens[(int) head & mask];
    }

    /** {@return the client ID of the grant that fences the oldest write, or 0} */
    public long fenceClientId() {
        return outcome() == WriteOutcome.ACCEPTED ? 0 : positionsOrFenceClientIds[(int) head & mask];
    }

    /** {@return the sequence that the gateway expects instead of the oldest write's, or 0 if it reported none} */
    public long sequenceExpected() {
        return outcome() == WriteOutcome.ACCEPTED ? 0 : sequencesExpected[(int) head & mask];
    }

    /** Removes the oldest write, once its outcome has been reported. */
    public void remove() {
        if (!hasAnswer()) {
            throw new IllegalStateException("the oldest write has no response yet: size=" + size());
        }
        if (attachments != null) {
            attachments[(int) head & mask] = null;
        }
        head++;
    }
}
