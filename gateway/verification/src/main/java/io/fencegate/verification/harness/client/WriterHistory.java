package io.fencegate.verification.harness.client;

import io.fencegate.client.session.writer.Opened;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.harness.load.WriteObserver;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Words;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;

/** Records one writer's opens and writes. Confined to the writer's thread. */
public final class WriterHistory implements WriteObserver {
    private final Queue<HistoryRecorder.Call> inFlight = new ArrayDeque<>();
    private final PayloadCrc crc = new PayloadCrc();
    private final HistoryRecorder recorder;
    private final Progress progress;
    private final String actor;
    private final Grant grant;
    private HistoryRecorder.Call open;

    /** Records the call of the first open, which the caller then makes. */
    public WriterHistory(
            final HistoryRecorder recorder, final Progress progress, final String actor, final Grant grant) {
        this.recorder = recorder;
        this.progress = progress;
        this.actor = actor;
        this.grant = grant;
        open = recorder.call(event(System.nanoTime(), EventKind.OPEN_CALLED));
    }

    @Override
    public void onOpened(final Opened opened) {
        recorder.add(recorder.end(open, EventKind.OPEN_ENDED)
                .word(Verdict.OPENED)
                .sequence(opened.sequenceLast())
                .crc(opened.runningCrc())
                .record(opened.lastGeneration(), opened.lastPosition()));
        progress.onAcknowledged(Operation.OPEN, open.calledNs());
        // A writer does not report when it reopens, so that call is recorded at the earliest possible time.
        open = recorder.call(event(System.nanoTime(), EventKind.OPEN_CALLED));
    }

    @Override
    public void onResumed(final Opened opened) {
        onOpened(opened);
    }

    void onOpenFailed(final String word, final long fenceToken) {
        recorder.add(recorder.end(open, EventKind.OPEN_ENDED).word(word).fence(fenceToken));
    }

    @Override
    public void onCalled(final long calledNs, final long sequence, final DirectBuffer payload, final int length) {
        inFlight.add(recorder.call(
                event(calledNs, EventKind.WRITE_CALLED).sequence(sequence).crc(crc.compute(payload, 0, length))));
    }

    @Override
    public void onDeletionCalled(final long calledNs, final long sequence) {
        inFlight.add(recorder.call(
                event(calledNs, EventKind.WRITE_CALLED).sequence(sequence).crc(PayloadCrc.DELETION)));
    }

    @Override
    public void onAccepted(final long sequence, final Verdict verdict, final long generation, final long position) {
        final long calledNs = inFlight.element().calledNs();
        recorder.add(end(sequence).word(verdict).record(generation, position));
        progress.onAcknowledged(Operation.WRITE, calledNs);
    }

    @Override
    public void onRefused(
            final long sequence,
            final Verdict verdict,
            final long fenceToken,
            final long fenceClientId,
            final long sequenceExpected) {
        recorder.add(end(sequence).word(verdict).fence(fenceToken));
    }

    @Override
    public void onInDoubt(final long sequence, final Verdict verdict, final long fenceToken, final long fenceClientId) {
        recorder.add(end(sequence).word(Words.IN_DOUBT).fence(fenceToken));
    }

    @Override
    public void onTimedOut(final long sequence) {
        recorder.add(end(sequence).word(Words.UNANSWERED));
    }

    private EventBuilder end(final long sequence) {
        final HistoryRecorder.Call call = inFlight.remove();
        if (call.event().sequence() != sequence) {
            throw new IllegalStateException(
                    "an outcome was reported out of order: sequence=" + sequence + " expected=" + call.event());
        }
        return recorder.end(call, EventKind.WRITE_ENDED);
    }

    private EventBuilder event(final long atNs, final EventKind kind) {
        return recorder.event(atNs, actor, kind)
                .resource(grant.resource())
                .clientId(grant.clientId())
                .token(grant.token());
    }
}
