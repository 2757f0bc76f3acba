package io.fencegate.verification.simulator.client;

import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.Marks;
import io.fencegate.client.session.writer.SessionPort;
import io.fencegate.client.session.writer.Trim;
import io.fencegate.client.session.writer.WriteOutcome;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.fetch.FetchReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * What a simulated client does with one resource as a log: it follows it, takes it over, and appends, trims and takes
 * snapshots. The take-over has the steps of the client library's, which needs threads.
 *
 * <p>One thread.
 */
final class LogUser {
    private static final int TAKE_OVER_PERCENT = 60;
    private static final int UNFINISHED_SNAPSHOT_PERCENT = 15;
    private static final int BATCH_COUNT_MAX = 6;

    /** Two such records fill a log entry. */
    private static final int LONG_RECORD_LENGTH = 22_000;

    private static final int LONG_BATCH_COUNT = 4;

    private static final List<Integer> CHUNKS = List.of(
            RecordFlags.CHUNK | RecordFlags.CHUNK_FIRST, RecordFlags.CHUNK, RecordFlags.CHUNK | RecordFlags.CHUNK_LAST);

    private final ArrayDeque<LogTask> tasks = new ArrayDeque<>();
    private final SimulatedClient client;
    private final CallLog calls;
    private final SeededRandom random;
    private final SimulatedReader standby;
    private final SimulatedReader reader;
    private TakeOver takeOver = TakeOver.NONE;
    private Trim trimDue;
    private long snapshotPrevious;
    private int snapshots;
    private boolean isFirstWriteDue;

    /** The steps of a take-over. */
    private enum TakeOver {
        NONE,
        MARKING,
        CATCHING_UP
    }

    LogUser(
            final ClientContext context,
            final SimulatedClient client,
            final String resource,
            final CallLog calls,
            final SeededRandom random) {
        this.client = client;
        this.calls = calls;
        this.random = random;
        standby = new SimulatedReader(context, client, resource, calls.nextOp(), random);
        reader = new SimulatedReader(context, client, resource, calls.nextOp(), random);
    }

    void add(final LogTask task) {
        tasks.add(task);
    }

    void follow() {
        if (!standby.isReading() && takeOver == TakeOver.NONE) {
            standby.catchUp(true);
        }
    }

    void readFromAnyOffset() {
        reader.read(random.between(FetchModes.OFFSET_FIRST, 12), random.once(30));
    }

    /** A new writer starts. Some write at once, as an application that has no state. */
    void onWriterOpened() {
        onWriterClosed();
        if (random.once(TAKE_OVER_PERCENT)) {
            takeOver = TakeOver.MARKING;
            trimDue = new Trim(0);
        }
        isFirstWriteDue = !isTakingOver() && !client.isPolling();
    }

    void onWriterClosed() {
        tasks.clear();
        trimDue = null;
        takeOver = TakeOver.NONE;
    }

    boolean isTakingOver() {
        return takeOver != TakeOver.NONE;
    }

    void onReply(final FetchReply reply, final long nowNs) {
        standby.onReply(reply, nowNs);
        reader.onReply(reply, nowNs);
    }

    void pollReaders(final long nowNs) {
        standby.poll(nowNs);
        reader.poll(nowNs);
    }

    /** Advances the take-over, and then offers what is due. A task that the writer cannot queue is dropped. */
    void offer(final WriterSession writer, final SessionPort gateway) {
        if (takeOver == TakeOver.CATCHING_UP && !standby.isReading()) {
            takeOver = TakeOver.NONE;
            standby.takeOverAt(writer.tail(), writer.grant().token());
            follow();
        }
        if (writer.life().state() == WriterState.OPENING) {
            if (isFirstWriteDue) {
                isFirstWriteDue = false;
                writer.allowWriteWithOpen(Marks.NONE);
                append(writer, gateway, 1 + random.below(BATCH_COUNT_MAX), Long.BYTES);
            }
            return;
        }
        if (trimDue != null) {
            if (writer.offer(gateway, trimDue) < 0) {
                takeOver = TakeOver.NONE;
            }
            trimDue = null;
        }
        while (!isTakingOver() && !tasks.isEmpty()) {
            switch (tasks.remove()) {
                case APPEND -> append(writer, gateway, 1 + random.below(BATCH_COUNT_MAX), Long.BYTES);
                case APPEND_LONG -> append(writer, gateway, LONG_BATCH_COUNT, LONG_RECORD_LENGTH);
                case TRIM -> writer.offer(gateway, new Trim(random.between(0, writer.offsetNext() + 1)));
                case SNAPSHOT -> snapshot(writer, gateway);
                default -> delete(writer, gateway);
            }
        }
    }

    /** Acts on the outcome at the head of the writer's window. */
    void onOutcome(final WriteWindow window) {
        final boolean isAccepted = window.outcome() == WriteOutcome.ACCEPTED;
        if (window.request() instanceof Batch batch) {
            if (window.verdict() == Verdict.OFFSET_MISMATCH) {
                client.count(FaultKind.CONDITION_FAILED);
            } else if (isAccepted && (batch.flags() & RecordFlags.CHUNK_LAST) != 0) {
                // By turns at the new snapshot, and at the previous one.
                final long snapshot = window.offset() + 1 - CHUNKS.size();
                trimDue = new Trim(snapshots++ % 2 == 0 ? snapshot : snapshotPrevious);
                snapshotPrevious = snapshot;
            }
        } else if (takeOver == TakeOver.MARKING) {
            takeOver = isAccepted ? TakeOver.CATCHING_UP : TakeOver.NONE;
            if (isAccepted) {
                standby.catchUp(false);
            }
        }
    }

    private void append(final WriterSession writer, final SessionPort gateway, final int count, final int length) {
        final List<byte[]> payloads = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            payloads.add(client.nextPayload(length));
        }
        final Batch batch = Batch.of(payloads);
        if (random.once(50)) {
            final long pending = writer.sequenceNext() - 1 - writer.sequenceAcknowledged();
            batch.ifNext(Math.max(0, writer.offsetNext() + pending + (random.once(25) ? random.between(-2, 2) : 0)));
        }
        offerBatch(writer, gateway, batch);
    }

    private void snapshot(final WriterSession writer, final SessionPort gateway) {
        final int count = CHUNKS.size() - (random.once(UNFINISHED_SNAPSHOT_PERCENT) ? 1 : 0);
        for (final int flags : CHUNKS.subList(0, count)) {
            final Batch chunk =
                    Batch.of(List.of(client.nextPayload(Long.BYTES))).flags(flags);
            if (!offerBatch(writer, gateway, chunk)) {
                return;
            }
        }
    }

    private boolean offerBatch(final WriterSession writer, final SessionPort gateway, final Batch batch) {
        final long sequenceLast = writer.offer(gateway, batch);
        if (sequenceLast > 0) {
            calls.onBatchCalled(writer, sequenceLast, batch);
        }
        return sequenceLast > 0;
    }

    private void delete(final WriterSession writer, final SessionPort gateway) {
        final long sequence = writer.offerDeletion(gateway);
        if (sequence > 0) {
            client.count(FaultKind.RESOURCE_DELETED);
            calls.onWriteCalled(writer, sequence, PayloadCrc.DELETION);
        }
    }
}
