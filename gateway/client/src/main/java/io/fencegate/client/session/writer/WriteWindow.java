package io.fencegate.client.session.writer;

import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.WireLimits;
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
 * <p>An entry is a plain write, a deletion or a {@link Request}. A batch is one entry with one outcome, and has the
 * sequence, position and offset of its last record. A trim has the sequence of the write before it, and counts as unsent
 * until it has its outcome.
 *
 * <p>A window from the public constructor allocates only at its first request. One from a {@link WindowPool} starts
 * small and grows to its limits. Not thread-safe.
 */
public final class WriteWindow {
    /** Bytes per write in the arrays below. */
    private static final int ENTRY_LENGTH = 64;

    /** Limits the bytes of unsettled batches, so that the longest can be queued while another is in flight. */
    private static final int BATCHES_LENGTH_MAX = 3 * WireLimits.BATCH_LENGTH_MAX;

    private final PayloadCrc payloadCrc = new PayloadCrc();
    private final PayloadRing payloads;
    private int capacityMax;
    private boolean isLarge;
    private int mask;
    private long[] sequences;
    private int[] payloadCrcs;
    private long[] payloadPositions;
    private int[] lengths;
    private WriteOutcome[] outcomes;
    private Verdict[] verdicts;
    private long[] generationsOrFenceTokens;
    private long[] positionsOrFenceClientIds;
    private long[] offsetsOrSequencesExpected;

    // Each is null until its first use.
    private Object[] attachments;
    private Request[] requests;

    private int batchesLength;
    private long head;
    private long settled;
    private long sent;
    private long tail;
    private long abandonedFirst;
    private long abandonedEnd;

    /** The position after the last write whose refusal left a gap. */
    private long gapEnd;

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
        offsetsOrSequencesExpected = new long[capacity];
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

    /** {@return the limit on writes} */
    public int writesMax() {
        return capacityMax;
    }

    /** Raises both limits, to powers of two. */
    void enlarge(final int writesMax, final int retransmitLength) {
        isLarge = true;
        capacityMax = writesMax;
        payloads.enlarge(retransmitLength);
    }

    boolean isLarge() {
        return isLarge;
    }

    /** {@return whether the oldest write has an outcome} */
    public boolean hasAnswer() {
        return head < settled;
    }

    /** {@return whether a write was refused and has not been removed} A new write would take its sequence. */
    public boolean hasUnreportedGap() {
        return head < gapEnd;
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

    /** Adds a request, whose first record gets the given sequence. Returns false if there is no room for a batch. */
    boolean add(final long sequence, final Request request) {
        if (batchesLength + lengthOf(request) > BATCHES_LENGTH_MAX) {
            return false;
        }
        if (requests == null) {
            requests = new Request[mask + 1];
        }
        add(sequence + request.count() - 1, payloads.buffer(), 0, 0);
        requests[(int) (tail - 1) & mask] = request;
        batchesLength += lengthOf(request);
        if (request instanceof Batch batch) {
            crcOfNewest(batch.combinedCrc());
        }
        return true;
    }

    private static int lengthOf(final Request request) {
        return request instanceof Batch batch ? batch.packedLength() : 0;
    }

    private Request requestAt(final long position) {
        return requests == null ? null : requests[(int) position & mask];
    }

    private long firstSequenceAt(final long position) {
        final Request request = requestAt(position);
        return sequences[(int) position & mask] - (request == null ? 0 : request.count() - 1);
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
        offsetsOrSequencesExpected = repeat(offsetsOrSequencesExpected, new long[2 * capacity]);
        attachments = attachments == null ? null : move(attachments, new Object[2 * capacity]);
        requests = requests == null ? null : move(requests, new Request[2 * capacity]);
        mask = 2 * capacity - 1;
    }

    /** Copies an array into both halves of a larger one, so each entry is found at its position modulo either length. */
    private <A> A repeat(final A array, final A doubled) {
        System.arraycopy(array, 0, doubled, 0, mask + 1);
        System.arraycopy(array, 0, doubled, mask + 1, mask + 1);
        return doubled;
    }

    /** Copies only the entries in use, so that the others stay null. */
    private <T> T[] move(final T[] array, final T[] doubled) {
        for (long position = head; position < tail; position++) {
            doubled[(int) position & (doubled.length - 1)] = array[(int) position & mask];
        }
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
            final long offsetOrSequenceExpected) {
        final int index = (int) settled & mask;
        outcomes[index] = outcome;
        verdicts[index] = verdict;
        generationsOrFenceTokens[index] = generationOrFenceToken;
        positionsOrFenceClientIds[index] = positionOrFenceClientId;
        offsetsOrSequencesExpected[index] = offsetOrSequenceExpected;
        batchesLength -= lengthOf(requestAt(settled));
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
        gapEnd = settled;
        while (unsettled() > 0) {
            settle(WriteOutcome.REFUSED, Verdict.SEQUENCE_GAP, 0, 0, refused);
        }
    }

    /**
     * Accepts the writes in flight that an open found at the gateway, and marks the others as unsent.
     *
     * @param offsets the offsets as they were before the open, which describes the state after any deletion among them
     */
    void reconcile(final Opened found, final Offsets offsets, final Verdict acceptance) {
        while (inFlight() > 0 && unsettledLastSequence() <= found.sequenceLast()) {
            final boolean isLast =
                    found.lastToken() == found.token() && found.lastSequence() == unsettledLastSequence();
            accept(acceptance, isLast ? found.lastGeneration() : 0, isLast ? found.lastPosition() : 0, offsets);
        }
        rewind();
        forgetAbandoned();
    }

    /** Accepts the oldest unsettled write, and gives it its offset. */
    void accept(final Verdict verdict, final long generation, final long position, final Offsets offsets) {
        final int index = (int) settled & mask;
        final boolean isDeletion =
                PayloadCrc.isDeletion(payloadCrcs[index], lengths[index]) && requestAt(settled) == null;
        if (isDeletion) {
            offsets.onDeleted(sequences[index]);
        }
        final long offset = isDeletion ? WireLimits.NO_OFFSET : offsets.of(sequences[index]);
        settle(WriteOutcome.ACCEPTED, verdict, generation, position, offset);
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

    /** Removes the newest write, which must be unsent, and returns the sequence that is free again. */
    long withdrawNewest() {
        tail--;
        final long sequence = firstSequenceAt(tail);
        batchesLength -= lengthOf(requestAt(tail));
        if (requests != null) {
            requests[(int) tail & mask] = null;
        }
        return sequence;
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

    /** Returns the sequence of the first record without an outcome. */
    long unsettledSequence() {
        return firstSequenceAt(settled);
    }

    long unsettledLastSequence() {
        return sequences[(int) settled & mask];
    }

    /** Returns whether the oldest entry without an outcome is a trim. */
    boolean isTrimNext() {
        return unsettled() > 0 && requestAt(settled) instanceof Trim;
    }

    /** {@return the oldest unsent entry's request, or null for a plain write or a deletion} */
    public Request unsentRequest() {
        return requestAt(sent);
    }

    /**
     * Returns the oldest unsent entry as a batch, or null if it is a trim, a deletion or a snapshot's chunk. A plain write
     * is copied into {@code single}, which must be empty.
     */
    Batch unsentAsBatch(final Batch single) {
        if (unsentRequest() != null) {
            return unsentRequest() instanceof Batch batch && batch.flags() == RecordFlags.NONE ? batch : null;
        }
        if (PayloadCrc.isDeletion(unsentCrc(), unsentLength())) {
            return null;
        }
        single.add(payloads(), unsentOffset(), unsentLength());
        return single;
    }

    int unsettledCrc() {
        return payloadCrcs[(int) settled & mask];
    }

    /** {@return the sequence of the oldest unsent record} */
    public long unsentSequence() {
        return firstSequenceAt(sent);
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

    /** Returns the sequence of a write. The oldest write has the index 0. */
    public long sequence(final int index) {
        return sequences[(int) (head + index) & mask];
    }

    /** {@return the oldest entry's request, or null for a plain write or a deletion} */
    public Request request() {
        return requestAt(head);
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

    /** {@return the offset of the oldest write's record; -1 if it is unknown, and for a deletion or a trim} */
    public long offset() {
        return outcome() == WriteOutcome.ACCEPTED
                ? offsetsOrSequencesExpected[(int) head & mask]
                : WireLimits.NO_OFFSET;
    }

    /** {@return the token that fences the oldest write, or 0} */
    public long fenceToken() {
        return outcome() == WriteOutcome.ACCEPTED ? 0 : generationsOrFenceTokens[(int) head & mask];
    }

    /** {@return the client ID of the grant that fences the oldest write, or 0} */
    public long fenceClientId() {
        return outcome() == WriteOutcome.ACCEPTED ? 0 : positionsOrFenceClientIds[(int) head & mask];
    }

    /**
     * {@return the sequence that the gateway expects instead of the oldest write's, or 0 if it reported none} After
     * {@code OFFSET_MISMATCH} it is the resource's next offset.
     */
    public long sequenceExpected() {
        return outcome() == WriteOutcome.ACCEPTED ? 0 : offsetsOrSequencesExpected[(int) head & mask];
    }

    /** Removes the oldest write, once its outcome has been reported. */
    public void remove() {
        if (!hasAnswer()) {
            throw new IllegalStateException("the oldest write has no response yet: size=" + size());
        }
        if (attachments != null) {
            attachments[(int) head & mask] = null;
        }
        if (requests != null) {
            requests[(int) head & mask] = null;
        }
        head++;
    }
}
