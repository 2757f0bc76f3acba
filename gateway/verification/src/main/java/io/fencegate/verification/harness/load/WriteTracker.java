package io.fencegate.verification.harness.load;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.Receipt;
import io.fencegate.client.WriteListener;
import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.session.writer.Opened;
import io.fencegate.client.session.writer.StopReason;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.collections.LongArrayList;

/**
 * Writes under one grant, and records the outcome of each write for {@link JournalComparison}. Not thread-safe.
 */
public final class WriteTracker implements WriteListener {
    /** The outcome of a refused write, which must not be in the journal. */
    static final long REFUSED = -1;

    /** The outcome of a write that is in doubt or has no response. It may be in the journal once. */
    static final long IN_DOUBT = -2;

    /** Stands for the number of a payload where the write is a deletion. */
    static final long DELETION = -1;

    private static final int POLL_LIMIT = 1_024;
    private static final int POSITION_BITS = 40;
    private static final long POSITION_MASK = (1L << POSITION_BITS) - 1;

    private final Payload payload;
    private final Grant grant;
    private final WriteObserver observer;
    private final LongArrayList numbers = new LongArrayList();
    private final LongArrayList outcomes = new LongArrayList();
    /** Null once it is closed, because a long run keeps thousands of trackers. */
    private FencedWriter writer;

    private long numberLast;
    private long acknowledged;
    private long inDoubt;
    private long refusedFull;
    private boolean isOpened;
    private boolean isOver;
    private boolean isFenced;
    private String wrong;

    /** Creates an empty tracker for a writer that is opening. */
    public WriteTracker(
            final Payload payload, final Grant grant, final FencedWriter writer, final WriteObserver observer) {
        this.observer = observer;
        this.payload = payload;
        this.grant = grant;
        this.writer = writer;
    }

    /** Offers up to a number of writes, and returns how many were taken. */
    public int offer(final int limit) {
        if (isOver) {
            return 0;
        }
        for (int count = 0; count < limit; count++) {
            final int length = payload.fill(grant.token(), numberLast + 1);
            final long calledNs = System.nanoTime();
            final long sequence = writer.offer(payload.buffer(), 0, length);
            if (sequence < 0) {
                return count;
            }
            onCalled(calledNs, sequence, length);
        }
        return limit;
    }

    /** Makes one blocking write. If it fails, the writer is closed. */
    public void write() {
        final long sequence = writer.sequenceAcknowledged() + 1;
        final int length = payload.fill(grant.token(), numberLast + 1);
        onCalled(System.nanoTime(), sequence, length);
        await(sequence, () -> writer.write(payload.buffer(), 0, length));
    }

    /** Deletes the resource, and returns whether that was acknowledged. Otherwise the writer is closed. */
    public boolean delete() {
        final long sequence = writer.sequenceAcknowledged() + 1;
        note(sequence, DELETION);
        observer.onDeletionCalled(System.nanoTime(), sequence);
        await(sequence, writer::delete);
        return !isOver;
    }

    private void await(final long sequence, final Supplier<Receipt> call) {
        try {
            final Receipt receipt = call.get();
            onAccepted(receipt.sequence(), receipt.verdict(), receipt.generation(), receipt.position());
            return;
        } catch (final FencedException fenced) {
            isFenced = true;
            onRefused(sequence, fenced.verdict(), fenced.fenceToken(), fenced.fenceClientId(), 0);
        } catch (final RefusedException refused) {
            onRefused(sequence, refused.verdict(), 0, 0, 0);
        } catch (final InDoubtException unknown) {
            onInDoubt(sequence, unknown.verdict(), unknown.fenceToken(), unknown.fenceClientId());
        } catch (final NotReachableException unanswered) {
            onTimedOut(sequence);
        }
        close();
    }

    /** Closes the writer. Writes without an outcome stay in doubt. */
    public void close() {
        isOver = true;
        CloseHelper.close(writer);
        writer = null;
    }

    private void onCalled(final long calledNs, final long sequence, final int length) {
        note(sequence, ++numberLast);
        observer.onCalled(calledNs, sequence, payload.buffer(), length);
    }

    private void note(final long sequence, final long number) {
        while (numbers.size() < sequence) {
            numbers.addLong(0);
            outcomes.addLong(IN_DOUBT);
        }
        numbers.setLong((int) sequence - 1, number);
        outcomes.setLong((int) sequence - 1, IN_DOUBT);
    }

    /** Receives outcomes, and returns the work done. */
    public int poll() {
        if (isOver) {
            return 0;
        }
        final int work = writer.poll(this, POLL_LIMIT);
        if (isOver) {
            // The next writer needs the memory of its window.
            close();
        }
        return work;
    }

    @Override
    public void onAccepted(final long sequence, final Verdict verdict, final long generation, final long position) {
        observer.onAccepted(sequence, verdict, generation, position);
        acknowledged++;
        outcomes.setLong((int) sequence - 1, generation << POSITION_BITS | position);
    }

    @Override
    public void onRefused(
            final long sequence,
            final Verdict verdict,
            final long fenceToken,
            final long fenceClientId,
            final long sequenceExpected) {
        observer.onRefused(sequence, verdict, fenceToken, fenceClientId, sequenceExpected);
        refusedFull += verdict == Verdict.STORAGE_FULL ? 1 : 0;
        outcomes.setLong((int) sequence - 1, REFUSED);
    }

    @Override
    public void onInDoubt(final long sequence, final Verdict verdict, final long fenceToken, final long fenceClientId) {
        observer.onInDoubt(sequence, verdict, fenceToken, fenceClientId);
        inDoubt++;
    }

    @Override
    public void onTimedOut(final long sequence) {
        observer.onTimedOut(sequence);
        inDoubt++;
    }

    @Override
    public void onOpened(final Opened opened) {
        observer.onOpened(opened);
        isOpened = true;
    }

    @Override
    public void onResumed(final Opened opened) {
        observer.onResumed(opened);
    }

    @Override
    public void onStopped(final StopReason reason) {
        isOver = true;
        isFenced = reason == StopReason.FENCED;
        if (!isFenced) {
            wrong = "the client library stopped a writer: reason=" + reason + " grant=" + grant + " cause="
                    + writer.stopCause();
        }
    }

    /** Returns whether its open and all of its writes have an outcome. */
    public boolean isSettled() {
        return isOver || isOpened && writer.pending() == 0;
    }

    /** Returns whether its open was acknowledged. */
    public boolean isOpened() {
        return isOpened;
    }

    /** Returns whether the writer stopped because a newer token was opened. */
    public boolean isFenced() {
        return isFenced;
    }

    Payload payload() {
        return payload;
    }

    /** Returns the grant under which it writes. */
    public Grant grant() {
        return grant;
    }

    /** Returns the number of writes without an outcome. */
    int pending() {
        return isOver ? 0 : writer.pending();
    }

    long acknowledged() {
        return acknowledged;
    }

    long inDoubt() {
        return inDoubt;
    }

    long refusedFull() {
        return refusedFull;
    }

    /** Returns whether its writer has stopped. */
    public boolean isOver() {
        return isOver;
    }

    /** Returns what the client library has reported that must not happen, or null. */
    public String wrong() {
        return wrong;
    }

    /** Returns the highest sequence that was offered, or 0. */
    int sequences() {
        return outcomes.size();
    }

    /** Returns {@link #REFUSED}, {@link #IN_DOUBT}, or the generation and position of an acknowledged write. */
    long outcome(final long sequence) {
        return outcomes.getLong((int) sequence - 1);
    }

    /** Returns the number of the payload that was last offered with a sequence. */
    long number(final long sequence) {
        return numbers.getLong((int) sequence - 1);
    }

    static long position(final long outcome) {
        return outcome & POSITION_MASK;
    }

    static long generation(final long outcome) {
        return outcome >>> POSITION_BITS;
    }
}
