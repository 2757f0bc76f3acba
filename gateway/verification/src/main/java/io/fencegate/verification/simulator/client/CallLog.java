package io.fencegate.verification.simulator.client;

import io.fencegate.client.session.engine.LeaseMachine;
import io.fencegate.client.session.lease.LeaseLoss;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.history.Words;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.gateway.Reply;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Writes down what a client's user asks and is told.
 *
 * <p>One thread.
 */
final class CallLog {
    private final History history;
    private final Scheduler scheduler;
    private final Actor client;
    private final Map<WriterSession, Open> opens = new LinkedHashMap<>();
    private final Map<WriterSession, ArrayDeque<Long>> writes = new HashMap<>();
    private final Map<Long, Read> reads = new LinkedHashMap<>();
    private long ops;

    /** A writer's latest open. The writer ignores responses to its earlier ones, and so does the history. */
    private record Open(long op, long correlationId) {}

    /** A read under way. */
    private record Read(long op, String resource) {}

    CallLog(final History history, final Scheduler scheduler, final Actor client) {
        this.history = history;
        this.scheduler = scheduler;
        this.client = client;
    }

    private EventBuilder event(final EventKind kind) {
        return Event.at(scheduler.nowNs(), client.name(), kind);
    }

    long onAcquireCalled(final String resource, final long clientId) {
        history.add(event(EventKind.ACQUIRE_CALLED).op(++ops).resource(resource).clientId(clientId));
        return ops;
    }

    void onAcquireEnded(final long op, final long clientId, final LeaseMachine lease) {
        final EventBuilder event = event(EventKind.ACQUIRE_ENDED).op(op).resource(lease.resource());
        switch (lease.state()) {
            case GRANTED -> event.word(LeaseVerdict.GRANTED).token(lease.grant().token());
            case REFUSED -> event.word(lease.response().verdict());
            case CANCELLED -> event.word(LeaseVerdict.CANCELLED);
            default -> event.word(Words.UNANSWERED);
        }
        history.add(event.clientId(clientId));
    }

    void onCalled(final EventKind kind, final long op, final Grant grant) {
        history.add(event(kind)
                .op(op)
                .resource(grant.resource())
                .clientId(grant.clientId())
                .token(grant.token()));
    }

    long nextOp() {
        return ++ops;
    }

    void onEnded(final EventKind kind, final long op, final String resource, final String word, final long token) {
        history.add(event(kind).op(op).resource(resource).word(word).token(token));
    }

    void onLost(final long clientId, final LeaseLoss loss) {
        history.add(event(EventKind.LEASE_LOST)
                .resource(loss.resource())
                .clientId(clientId)
                .token(loss.token())
                .word(loss.end()));
    }

    void onOpenSkipped(final Grant grant) {
        onCalled(EventKind.OPEN_SKIPPED, 0, grant);
    }

    void onOpenCalled(final WriterSession writer, final long correlationId) {
        onOpenEnded(writer, Words.UNANSWERED, null);
        opens.put(writer, new Open(++ops, correlationId));
        onCalled(EventKind.OPEN_CALLED, ops, writer.grant());
    }

    void onOpened(final WriterSession writer, final Reply reply) {
        if (isForLatestOpen(writer, reply)) {
            onOpenEnded(writer, reply.verdict().name(), reply);
        }
    }

    /** Such a response reports the write, but not the state in which the open found the resource. */
    void onOpenedAndWritten(final WriterSession writer, final Reply reply) {
        if (isForLatestOpen(writer, reply)) {
            onOpenEnded(writer, Words.UNANSWERED, null);
        }
    }

    void onOpenRefused(final WriterSession writer, final Reply reply) {
        if (isForLatestOpen(writer, reply)) {
            onOpenEnded(writer, reply.verdict().name(), reply);
        }
    }

    private boolean isForLatestOpen(final WriterSession writer, final Reply reply) {
        final Open open = opens.get(writer);
        return open != null && open.correlationId() == reply.correlationId();
    }

    private void onOpenEnded(final WriterSession writer, final String word, final Reply reply) {
        final Open open = opens.remove(writer);
        if (open == null) {
            return;
        }
        final Grant grant = writer.grant();
        final EventBuilder event = event(EventKind.OPEN_ENDED)
                .op(open.op())
                .resource(grant.resource())
                .clientId(grant.clientId())
                .token(grant.token())
                .word(word);
        if (reply != null) {
            event.sequence(reply.sequenceLast())
                    .crc(reply.crc())
                    .record(reply.generation(), reply.position())
                    .fence(reply.fenceToken());
        }
        history.add(event);
    }

    void onSessionLost() {
        for (final WriterSession writer : Map.copyOf(opens).keySet().stream()
                .sorted((a, b) -> Long.compare(opens.get(a).op(), opens.get(b).op()))
                .toList()) {
            onOpenEnded(writer, Words.UNANSWERED, null);
        }
        reads.values()
                .forEach(read -> history.add(event(EventKind.READ_ENDED)
                        .op(read.op())
                        .resource(read.resource())
                        .word(Words.UNANSWERED)));
        reads.clear();
    }

    void onWriteCalled(final WriterSession writer, final long sequence, final int crc) {
        history.add(writeCalled(writer, sequence, crc));
    }

    /** Each record of a batch is a write of its own in the history. */
    void onBatchCalled(final WriterSession writer, final long sequenceLast, final Batch batch) {
        final AppendRecords records = new AppendRecords();
        records.wrap(batch.packed(), 0, batch.packedLength());
        for (int index = 0; records.next(); index++) {
            history.add(writeCalled(writer, sequenceLast - batch.count() + 1 + index, records.payloadCrc())
                    .word(chunkWord(batch.flags()))
                    .batch(index, batch.count())
                    .offset(batch.offsetExpected() < 0 ? Event.NO_OFFSET : batch.offsetExpected() + index));
        }
    }

    private static String chunkWord(final int flags) {
        return switch (flags) {
            case RecordFlags.NONE -> "";
            case RecordFlags.CHUNK -> Words.CHUNK;
            case RecordFlags.CHUNK | RecordFlags.CHUNK_FIRST -> Words.FIRST_CHUNK;
            default -> Words.LAST_CHUNK;
        };
    }

    private EventBuilder writeCalled(final WriterSession writer, final long sequence, final int crc) {
        writes.computeIfAbsent(writer, key -> new ArrayDeque<>()).add(++ops);
        return write(EventKind.WRITE_CALLED, ops, writer).sequence(sequence).crc(crc);
    }

    private EventBuilder write(final EventKind kind, final long op, final WriterSession writer) {
        final Grant grant = writer.grant();
        return event(kind)
                .op(op)
                .resource(grant.resource())
                .clientId(grant.clientId())
                .token(grant.token());
    }

    /** Records the outcome at the head of a window, once for each of its records. A trim has none. */
    void onWriteEnded(final WriterSession writer, final WriteWindow told) {
        final String word = switch (told.outcome()) {
            case ACCEPTED, REFUSED ->
                told.verdict() == null ? Words.UNANSWERED : told.verdict().name();
            case IN_DOUBT -> Words.IN_DOUBT;
            case TIMED_OUT -> Words.UNANSWERED;
        };
        final int count = told.request() == null ? 1 : told.request().count();
        for (int later = count - 1; later >= 0; later--) {
            history.add(write(EventKind.WRITE_ENDED, writes.get(writer).remove(), writer)
                    .sequence(told.sequence() - later)
                    .word(word)
                    .record(told.generation(), told.position() == 0 ? 0 : told.position() - later)
                    .offset(told.offset() < 0 ? Event.NO_OFFSET : told.offset() - later)
                    .fence(told.fenceToken()));
        }
    }

    /** The writer is closed: what it was not told, it never will be. */
    void onClosed(final WriterSession writer) {
        onOpenEnded(writer, Words.UNANSWERED, null);
        final ArrayDeque<Long> untold = writes.remove(writer);
        if (untold != null) {
            untold.forEach(op -> history.add(event(EventKind.WRITE_ENDED)
                    .op(op)
                    .resource(writer.grant().resource())
                    .word(Words.UNANSWERED)));
        }
    }

    void onReadCalled(final long correlationId, final String resource) {
        reads.put(correlationId, new Read(++ops, resource));
        history.add(event(EventKind.READ_CALLED).op(ops).resource(resource));
    }

    boolean hasPendingReads() {
        return !reads.isEmpty();
    }

    void onRead(final Reply reply) {
        final Read read = reads.remove(reply.correlationId());
        if (read != null) {
            history.add(event(EventKind.READ_ENDED)
                    .op(read.op())
                    .resource(read.resource())
                    .word(reply.verdict())
                    .token(reply.token())
                    .sequence(reply.sequence())
                    .crc(reply.crc())
                    .record(reply.generation(), reply.position()));
        }
    }

    boolean onReadRefused(final Reply reply) {
        final Read read = reads.remove(reply.correlationId());
        if (read != null) {
            history.add(event(EventKind.READ_ENDED)
                    .op(read.op())
                    .resource(read.resource())
                    .word(reply.verdict()));
        }
        return read != null;
    }

    void onCrashed() {
        history.add(event(EventKind.CRASHED));
    }
}
