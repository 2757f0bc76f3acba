package io.fencegate.verification.harness.client;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.Receipt;
import io.fencegate.client.WriteListener;
import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.session.writer.Opened;
import io.fencegate.client.session.writer.StopReason;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Words;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes under one grant, and records its opens, its writes and their outcomes. Not thread-safe. */
public final class RecordedWriter implements WriteListener {
    private static final int POLL_LIMIT = 1_024;

    private final Queue<HistoryRecorder.Call> inFlight = new ArrayDeque<>();
    private final HistoryRecorder recorder;
    private final String actor;
    private final Grant grant;
    private final Payload payload;
    private HistoryRecorder.Call open;
    /** Null once it is closed. */
    private FencedWriter writer;

    private StopReason stopReason;
    private long acknowledged;
    private long inDoubt;
    private long refusedFull;
    private boolean isOpened;

    /** Starts to open a grant. */
    public RecordedWriter(
            final HistoryRecorder recorder,
            final String actor,
            final FencegateClient client,
            final Grant grant,
            final Payload payload) {
        this.recorder = recorder;
        this.actor = actor;
        this.grant = grant;
        this.payload = payload;
        open = recorder.call(event(System.nanoTime(), EventKind.OPEN_CALLED));
        writer = client.openAsync(grant);
    }

    /** Offers up to a number of writes, and returns how many were taken. */
    public int offer(final int limit) {
        int count = 0;
        while (count < limit && !isOver()) {
            final byte[] bytes = payload.next();
            final long calledNs = System.nanoTime();
            final long sequence = writer.offer(new UnsafeBuffer(bytes), 0, bytes.length);
            if (sequence < 0) {
                break;
            }
            onCalled(calledNs, sequence, HistoryRecorder.crcOf(bytes));
            count++;
        }
        return count;
    }

    /** Makes one blocking write. If it fails, the writer is closed. */
    public void write() {
        final byte[] bytes = payload.next();
        await(HistoryRecorder.crcOf(bytes), () -> writer.write(bytes));
    }

    /** Deletes the resource, and returns whether that was acknowledged. Otherwise the writer is closed. */
    public boolean delete() {
        await(PayloadCrc.DELETION, writer::delete);
        return !isOver();
    }

    private void await(final int crc, final Supplier<Receipt> call) {
        final long sequence = writer.sequenceAcknowledged() + 1;
        onCalled(System.nanoTime(), sequence, crc);
        try {
            final Receipt receipt = call.get();
            onAccepted(receipt.sequence(), receipt.verdict(), receipt.generation(), receipt.position());
            return;
        } catch (final FencedException fenced) {
            stopReason = StopReason.FENCED;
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

    private void onCalled(final long calledNs, final long sequence, final int crc) {
        inFlight.add(recorder.call(
                event(calledNs, EventKind.WRITE_CALLED).sequence(sequence).crc(crc)));
    }

    /** Receives outcomes, and returns the work done. A writer that has stopped must have reported one for each write. */
    public int poll() {
        if (isOver()) {
            return 0;
        }
        final int work = writer.poll(this, POLL_LIMIT);
        if (stopReason != null) {
            Checks.require(inFlight.isEmpty(), () -> this + " has stopped without the outcome of " + inFlight.peek());
            // The next writer needs the memory of its window.
            close();
        }
        return work;
    }

    /** Closes the writer. Writes without an outcome stay in doubt. */
    public void close() {
        CloseHelper.close(writer);
        writer = null;
    }

    @Override
    public void onOpened(final Opened opened) {
        isOpened = true;
        recordOpened(recorder, open, opened);
        // A writer does not report when it reopens, so that call is recorded at the earliest possible time.
        open = recorder.call(event(System.nanoTime(), EventKind.OPEN_CALLED));
    }

    static void recordOpened(final HistoryRecorder recorder, final HistoryRecorder.Call call, final Opened opened) {
        recorder.add(recorder.end(call, EventKind.OPEN_ENDED)
                .word(Verdict.OPENED)
                .sequence(opened.sequenceLast())
                .crc(opened.runningCrc())
                .record(opened.lastGeneration(), opened.lastPosition()));
        recorder.progress().onAcknowledged(Operation.OPEN, call.calledNs());
    }

    @Override
    public void onResumed(final Opened opened) {
        onOpened(opened);
    }

    @Override
    public void onAccepted(final long sequence, final Verdict verdict, final long generation, final long position) {
        final HistoryRecorder.Call call = inFlight.peek();
        recorder.add(end(sequence).word(verdict).record(generation, position));
        recorder.progress().onAcknowledged(Operation.WRITE, call.calledNs());
        acknowledged++;
    }

    @Override
    public void onRefused(
            final long sequence,
            final Verdict verdict,
            final long fenceToken,
            final long fenceClientId,
            final long sequenceExpected) {
        recorder.add(end(sequence).word(verdict).fence(fenceToken));
        refusedFull += verdict == Verdict.STORAGE_FULL ? 1 : 0;
    }

    @Override
    public void onInDoubt(final long sequence, final Verdict verdict, final long fenceToken, final long fenceClientId) {
        recorder.add(end(sequence).word(Words.IN_DOUBT).fence(fenceToken));
        inDoubt++;
    }

    @Override
    public void onTimedOut(final long sequence) {
        recorder.add(end(sequence).word(Words.UNANSWERED));
    }

    @Override
    public void onStopped(final StopReason reason) {
        stopReason = reason;
    }

    private EventBuilder end(final long sequence) {
        final HistoryRecorder.Call call = inFlight.poll();
        Checks.require(
                call != null && call.event().sequence() == sequence,
                () -> "an outcome was reported twice or out of order: sequence=" + sequence + " expected=" + call);
        return recorder.end(call, EventKind.WRITE_ENDED);
    }

    private EventBuilder event(final long atNs, final EventKind kind) {
        return recorder.event(atNs, actor, kind)
                .resource(grant.resource())
                .clientId(grant.clientId())
                .token(grant.token());
    }

    /** Throws a VIOLATION if the library has stopped the writer for any other reason than a newer token. */
    public void requireRunningOrFenced() {
        Checks.require(
                stopReason == null || stopReason == StopReason.FENCED,
                () -> this + " has stopped: reason=" + stopReason);
    }

    /** Returns whether it is closed, or its open and all of its writes have an outcome. */
    public boolean isSettled() {
        return isOver() || isOpened && inFlight.isEmpty();
    }

    /** Returns whether its open was acknowledged. */
    public boolean isOpened() {
        return isOpened;
    }

    /** Returns whether it has stopped or was closed. */
    public boolean isOver() {
        return writer == null;
    }

    /** Returns why the library has stopped it, or null. */
    public StopReason stopReason() {
        return stopReason;
    }

    /** Returns the number of writes that wait for their outcomes. */
    public int pending() {
        return inFlight.size();
    }

    /** Returns the number of acknowledged writes. */
    public long acknowledged() {
        return acknowledged;
    }

    /** Returns the number of writes that were reported as in doubt. */
    public long inDoubt() {
        return inDoubt;
    }

    /** Returns the number of writes that were refused because the disk was full. */
    public long refusedFull() {
        return refusedFull;
    }

    @Override
    public String toString() {
        return "the writer of " + grant;
    }
}
