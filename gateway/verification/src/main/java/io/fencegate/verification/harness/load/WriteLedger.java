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
public final class WriteLedger implements WriteListener {
    /** The last word of a sequence that was told refused: it must not stand in the journal. */
    static final long REFUSED = -1;

    /** Of one that is in doubt, or of which nothing was told: it may stand there, once. */
    static final long IN_DOUBT = -2;

    /** Stands for the number of a payload where the write is a deletion. */
    static final long DELETION = -1;

    private static final int TELL_LIMIT = 1_024;
    private static final int POSITION_BITS = 40;
    private static final long POSITION_MASK = (1L << POSITION_BITS) - 1;

    private final Payload payload;
    private final Grant grant;
    private final WriteObserver observer;
    private final LongArrayList numbers = new LongArrayList();
    private final LongArrayList words = new LongArrayList();
    /** Null once it is closed, because a long run keeps thousands of ledgers. */
    private FencedWriter writer;

    private long numberLast;
    private long acknowledged;
    private long inDoubt;
    private long refusedFull;
    private boolean isOpened;
    private boolean isOver;
    private boolean isFenced;
    private String wrong;

    /** Creates an empty ledger for a writer that is opening. */
    public WriteLedger(
            final Payload payload, final Grant grant, final FencedWriter writer, final WriteObserver observer) {
        this.observer = observer;
        this.payload = payload;
        this.grant = grant;
        this.writer = writer;
    }

    /** Offers as much as there is room for. @param limit of offers @return how many were taken */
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
            words.addLong(IN_DOUBT);
        }
        numbers.setLong((int) sequence - 1, number);
        words.setLong((int) sequence - 1, IN_DOUBT);
    }

    /** Hears what there is to be told. @return work done */
    public int poll() {
        if (isOver) {
            return 0;
        }
        final int work = writer.poll(this, TELL_LIMIT);
        if (isOver) {
            // What it keeps for writes without an answer is needed by the next one.
            close();
        }
        return work;
    }

    @Override
    public void onAccepted(final long sequence, final Verdict verdict, final long generation, final long position) {
        observer.onAccepted(sequence, verdict, generation, position);
        acknowledged++;
        words.setLong((int) sequence - 1, generation << POSITION_BITS | position);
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
        words.setLong((int) sequence - 1, REFUSED);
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

    /** Whether its open was answered, and all that it offered. */
    public boolean isSettled() {
        return isOver || isOpened && writer.pending() == 0;
    }

    /** Whether an answer told that its fence was raised. */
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

    /** Writes that were taken and of which nothing was told yet. */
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

    /** Whether its writer has stopped. */
    public boolean isOver() {
        return isOver;
    }

    /** What the client library reported that must not happen. @return null if nothing */
    public String wrong() {
        return wrong;
    }

    /** Sequences that were offered. @return from 0 */
    int sequences() {
        return words.size();
    }

    /** The last word about a sequence. @return {@link #REFUSED}, {@link #IN_DOUBT}, or that it was acknowledged */
    long word(final long sequence) {
        return words.getLong((int) sequence - 1);
    }

    /** The payload that was offered last under a sequence. @return its number */
    long number(final long sequence) {
        return numbers.getLong((int) sequence - 1);
    }

    static long position(final long word) {
        return word & POSITION_MASK;
    }

    static long generation(final long word) {
        return word >>> POSITION_BITS;
    }
}
