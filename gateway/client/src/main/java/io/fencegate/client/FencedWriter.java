package io.fencegate.client;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.WriterErrors;
import io.fencegate.client.link.ClientLogger;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.OfferCode;
import io.fencegate.client.session.writer.Opened;
import io.fencegate.client.session.writer.Request;
import io.fencegate.client.session.writer.ResourceTail;
import io.fencegate.client.session.writer.StopReason;
import io.fencegate.client.session.writer.Trim;
import io.fencegate.client.session.writer.WriteOutcome;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.client.takeover.TrimGuard;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import java.lang.ref.Reference;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes records to one resource under one grant. The gateway checks the fencing token of every write.
 *
 * <p>{@link #write(byte[])} sends one record and blocks for its receipt. {@link #offer} and {@link #poll} pipeline
 * writes without allocating. After a lost session the writer reopens the resource with the same grant, checks the
 * gateway's state against earlier acknowledgements, and resends only the missing writes. It never writes a record twice
 * and never reacquires a lease. If it cannot continue, it stops with a {@link StopReason}.
 *
 * <p>Conditional writes, atomic batches, trims and {@link #nextOffset()} need a gateway that has offsets. Any other
 * refuses them with {@code UNSUPPORTED}.
 *
 * <p>An acknowledged write is on disk, unless the gateway runs with {@code journal.durability=process}.
 *
 * <p>The writer makes progress only in {@link #poll}, {@link FencegateClient#poll()} and blocking calls. It is not
 * thread-safe: use it on its client's thread.
 */
public final class FencedWriter implements AutoCloseable {
    /** Offer result: the retransmit buffer is full, a blocking write is in progress, or a refusal has not been reported
     * yet. Call {@link #poll}, then retry. */
    public static final long BACK_PRESSURED = OfferCode.BACK_PRESSURED;

    /** Offer result: this writer or its client is closed. */
    public static final long CLOSED = OfferCode.CLOSED;

    /** Offer result: the limit on pending writes is reached. Call {@link #poll}, then retry. */
    public static final long WINDOW_FULL = OfferCode.WINDOW_FULL;

    /** Offer result: this writer is not open yet or has stopped. See {@link #state()}. */
    public static final long NOT_OPEN = OfferCode.NOT_OPEN;

    /** Offer result: a payload is longer than {@link #payloadLengthMax()}, or a batch exceeds its limits. */
    public static final long TOO_LARGE = OfferCode.TOO_LARGE;

    private final GatewayLink gateway;
    private final Grant grant;
    private final WriterSession writer;
    private final WriteWindow window;
    private final BlockingWriter blocking;
    private final TrimGuard trims;
    private final Supplier<LogCalls> reads;
    private final LifecycleReporter lifecycle;
    private final ClientThread thread;
    private final BatchPool batches = new BatchPool();

    /** Starts to open the grant's resource. */
    FencedWriter(
            final GatewayLink gateway, final Grant grant, final ClientConfig config, final Supplier<LogCalls> reads) {
        this(
                gateway,
                grant,
                config,
                reads,
                new WriteWindow(config.writer().writesMax(), config.writer().retransmitLength()));
    }

    /** Starts to open the grant's resource, with a window that was never used. */
    FencedWriter(
            final GatewayLink gateway,
            final Grant grant,
            final ClientConfig config,
            final Supplier<LogCalls> reads,
            final WriteWindow window) {
        final WriterConfig settings = config.writer();
        this.gateway = gateway;
        this.window = window;
        this.writer = gateway.open(grant, window, settings.writeTimeoutNs());
        this.grant = grant;
        this.blocking = new BlockingWriter(gateway, writer, config);
        this.lifecycle = new LifecycleReporter(writer.life());
        this.thread = gateway.thread();
        this.reads = reads;
        this.trims = new TrimGuard(grant.resource(), (request, isFollowing) -> new PolledFeed(reads.get(), request));
    }

    /** Waits for the first open. After any exception the writer is closed, since no caller could close it. */
    FencedWriter awaitOpen() {
        try {
            blocking.awaitOpen();
            return this;
        } catch (final RuntimeException | Error failure) {
            gateway.close(writer, false);
            throw failure;
        }
    }

    /**
     * Queues a write and sends it if possible, without blocking or allocating. While the writer reconnects, writes are
     * queued as long as there is space. {@link #poll} reports the outcome.
     *
     * @param buffer the buffer containing the payload; reusable once this method returns
     * @param offset the offset of the first byte
     * @param length the length in bytes, 0 to {@link #payloadLengthMax()}
     * @return the write's sequence, starting at 1; or, if it was not queued, {@link #BACK_PRESSURED}, {@link #CLOSED},
     *     {@link #WINDOW_FULL}, {@link #NOT_OPEN} or {@link #TOO_LARGE}
     * @throws IndexOutOfBoundsException if the range is outside the buffer; nothing is queued
     */
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        final boolean isOutermost = thread.enter();
        try {
            return mustWait() ? BACK_PRESSURED : writer.offer(gateway.portForOffer(writer), buffer, offset, length);
        } finally {
            // The payload is copied by its address, and the application may have no further use for the buffer.
            Reference.reachabilityFence(buffer);
            thread.exit(isOutermost);
        }
    }

    /**
     * Queues a {@link #writeIfNext}, as {@link #offer} queues a write. A mismatch is reported to
     * {@link WriteListener#onRefused}.
     *
     * @param nextOffset the offset that the record must get
     * @param buffer the buffer containing the payload; reusable once this method returns
     * @param offset the index of the first byte in the buffer
     * @param length the length in bytes, 0 to {@link #payloadLengthMax()}
     * @return what {@link #offer} returns
     * @throws IllegalArgumentException if {@code nextOffset} is negative
     */
    public long offerIfNext(final long nextOffset, final DirectBuffer buffer, final int offset, final int length) {
        final boolean isOutermost = thread.enter();
        try {
            final Batch batch = batches.borrow().ifNext(nextOffset);
            batch.add(buffer, offset, length);
            return offerRequest(batch);
        } finally {
            Reference.reachabilityFence(buffer);
            thread.exit(isOutermost);
        }
    }

    /**
     * Queues a {@link #writeAtomic}, as {@link #offer} queues a write. The batch counts as one pending write and has one
     * outcome. Batches are copied to buffers of their own, which are reused, and up to 3 MiB of them may be pending.
     *
     * @param payloads one whole buffer per record; reusable once this method returns
     * @return the sequence of the last record, or a negative result as from {@link #offer}
     * @throws IllegalArgumentException if there is no record
     */
    public long offerAtomic(final List<? extends DirectBuffer> payloads) {
        final boolean isOutermost = thread.enter();
        try {
            return offerRequest(batches.borrow().addAll(payloads));
        } finally {
            Reference.reachabilityFence(payloads);
            thread.exit(isOutermost);
        }
    }

    /**
     * Queues a {@link #writeAtomicIfNext}, as {@link #offerAtomic} queues a batch.
     *
     * @param nextOffset the offset that the first record must get
     * @param payloads one whole buffer per record; reusable once this method returns
     * @return the sequence of the last record, or a negative result as from {@link #offer}
     * @throws IllegalArgumentException if there is no record, or {@code nextOffset} is negative
     */
    public long offerAtomicIfNext(final long nextOffset, final List<? extends DirectBuffer> payloads) {
        final boolean isOutermost = thread.enter();
        try {
            return offerRequest(batches.borrow().ifNext(nextOffset).addAll(payloads));
        } finally {
            Reference.reachabilityFence(payloads);
            thread.exit(isOutermost);
        }
    }

    /**
     * Queues a {@link #forceTrim}. It is sent once all earlier writes are accepted, and refused if one of them is.
     * Later writes wait for its outcome, which {@link #poll} reports to {@link WriteListener#onTrimmed} or
     * {@link WriteListener#onTrimFailed}.
     *
     * @param before the lowest offset that stays readable
     * @return 0 if it was queued, or a negative result as from {@link #offer}
     * @throws IllegalArgumentException if the offset is negative
     */
    public long offerTrim(final long before) {
        final boolean isOutermost = thread.enter();
        try {
            return Math.min(0, offerRequest(new Trim(before)));
        } finally {
            thread.exit(isOutermost);
        }
    }

    /** A write must not overtake a refused one of which its caller does not know yet. */
    private boolean mustWait() {
        return blocking.isWriting()
                || window.hasUnreportedGap() && writer.life().isActive();
    }

    private long offerRequest(final Request request) {
        final long result = mustWait() ? BACK_PRESSURED : writer.offer(gateway.portForOffer(writer), request);
        if (result < 0 && request instanceof Batch batch) {
            batches.recycle(batch);
        }
        return result;
    }

    /**
     * Runs one duty cycle and reports the outcomes of offered writes, each once and in order. Reporting does not
     * allocate.
     *
     * @param listener receives outcomes and state changes on the calling thread
     * @param limit the maximum number of outcomes to report
     * @return the work count; 0 if idle
     */
    public int poll(final WriteListener listener, final int limit) {
        thread.enterAlone();
        try {
            if (isClosed()) {
                return 0;
            }
            final int received = gateway.pollResponses();
            if (received == 0) {
                return gateway.poll(writer) + report(listener, limit);
            }
            return received + report(listener, limit) + gateway.poll(writer);
        } finally {
            thread.exit(true);
        }
    }

    private int report(final WriteListener listener, final int limit) {
        int workCount = lifecycle.hasChanges() ? lifecycle.reportChanges(listener) : 0;
        for (int count = 0; count < limit && window.hasAnswer(); count++) {
            reportOldest(listener);
            workCount++;
        }
        return window.hasAnswer() ? workCount : workCount + lifecycle.reportStop(listener);
    }

    private void reportTrim(final WriteListener listener, final Trim trim) {
        final FencegateException failure =
                window.outcome() == WriteOutcome.ACCEPTED ? null : WriterErrors.failureOfTrim(writer, gateway);
        window.remove();
        if (failure == null) {
            listener.onTrimmed(trim.before());
        } else {
            listener.onTrimFailed(trim.before(), failure);
        }
    }

    private void reportOldest(final WriteListener listener) {
        final Request request = window.request();
        if (request instanceof Trim trim) {
            reportTrim(listener, trim);
            return;
        }
        final long sequence = window.sequence();
        final Verdict verdict = window.verdict();
        final WriteOutcome outcome = window.outcome();
        final long generation = window.generation();
        final long position = window.position();
        final long offset = window.offset();
        final long fenceToken = window.fenceToken();
        final long fenceClientId = window.fenceClientId();
        final long sequenceExpected = window.sequenceExpected();
        window.remove();
        if (request instanceof Batch batch) {
            batches.recycle(batch);
        }
        switch (outcome) {
            case ACCEPTED -> listener.onAccepted(sequence, verdict, generation, position, offset);
            case REFUSED -> listener.onRefused(sequence, verdict, fenceToken, fenceClientId, sequenceExpected);
            case IN_DOUBT -> listener.onInDoubt(sequence, verdict, fenceToken, fenceClientId);
            case TIMED_OUT -> listener.onTimedOut(sequence);
            default -> throw new IllegalStateException("outcome=" + outcome);
        }
    }

    /**
     * Writes one record and blocks until the gateway acknowledges it. If the session is lost, the writer
     * reconnects and resends the record only if the gateway does not have it.
     *
     * @param payload the record's bytes
     * @return the record's sequence, journal position and offset
     * @throws io.fencegate.client.error.StaleTokenException if the token is fenced; nothing was written
     * @throws io.fencegate.client.error.RefusedException if the gateway refuses for another reason; nothing was written
     * @throws io.fencegate.client.error.InDoubtException if the write got no response and the resource cannot be
     *     reopened
     * @throws io.fencegate.client.error.WriteUnansweredException if the call timed out after the write was sent;
     *     {@link #reopen()} determines the outcome
     * @throws io.fencegate.client.error.NotReachableException if the call timed out with no write in flight
     * @throws io.fencegate.client.error.AcknowledgedWritesLostException if the gateway has lost acknowledged writes
     * @throws io.fencegate.client.error.ForeignWritesException if another writer used the same ticket
     * @throws io.fencegate.client.error.GatewayWentBackException if the gateway's journal was replaced or restored
     * @throws IllegalStateException if this writer is closed or offered writes are still pending
     */
    public Receipt write(final byte[] payload) {
        return write(new UnsafeBuffer(payload), 0, payload.length);
    }

    /**
     * Writes one record from a buffer, with the guarantees and exceptions of {@link #write(byte[])}.
     *
     * @param buffer the buffer containing the payload; reusable once this method returns
     * @param offset the offset of the first byte
     * @param length the length in bytes, 0 to {@link #payloadLengthMax()}
     * @return the record's sequence, journal position and offset
     */
    public Receipt write(final DirectBuffer buffer, final int offset, final int length) {
        thread.enterAlone();
        try {
            return blocking.write(buffer, offset, length);
        } finally {
            thread.exit(true);
        }
    }

    /**
     * Writes one record only if it gets the given offset, with the guarantees and exceptions of {@link #write(byte[])}.
     * Offset 0 means that the resource has no record.
     *
     * @param nextOffset the offset that the record must get
     * @param payload the record's bytes
     * @return the record's sequence, journal position and offset
     * @throws io.fencegate.client.error.OffsetMismatchException if the next offset is another; nothing was written
     * @throws IllegalArgumentException if the offset is negative
     */
    public Receipt writeIfNext(final long nextOffset, final byte[] payload) {
        return submit(Batch.of(List.of(payload)).ifNext(nextOffset));
    }

    /**
     * Writes all of the records or none, with the guarantees and exceptions of {@link #write(byte[])}. After any fault,
     * a reader sees the whole batch or nothing of it.
     *
     * @param payloads 1 to 1,000 records of at most 1 MiB in total, each at most {@link #payloadLengthMax()}
     * @return one receipt per record, in order
     * @throws io.fencegate.client.error.RefusedException with {@code TOO_LARGE} beyond those limits; nothing was sent
     * @throws IllegalArgumentException if there is no record
     */
    public List<Receipt> writeAtomic(final List<byte[]> payloads) {
        return writeBatch(Batch.of(payloads));
    }

    /**
     * Like {@link #writeAtomic}, but only if the first record gets the given offset.
     *
     * @param nextOffset the offset that the first record must get
     * @param payloads 1 to 1,000 records of at most 1 MiB in total, each at most {@link #payloadLengthMax()}
     * @return one receipt per record, in order
     * @throws io.fencegate.client.error.OffsetMismatchException if the next offset is another; nothing was written
     * @throws IllegalArgumentException if there is no record, or the offset is negative
     */
    public List<Receipt> writeAtomicIfNext(final long nextOffset, final List<byte[]> payloads) {
        return writeBatch(Batch.of(payloads).ifNext(nextOffset));
    }

    private List<Receipt> writeBatch(final Batch batch) {
        return Receipts.ofBatch(submit(batch), batch.count());
    }

    /**
     * Gives up the records before an offset, and marks the resource as kept: from now on retention removes only what
     * its holders have trimmed. A trim before 0 only marks it, and one below an earlier trim changes nothing.
     *
     * <p>It needs the token and throws what {@link #write(byte[])} throws. After a timeout, {@link #reopen()} and repeat
     * it.
     *
     * @param before the lowest offset that stays readable, at most {@link #nextOffset()}
     * @throws io.fencegate.client.error.OffsetMismatchException if the offset is above the next one
     * @throws io.fencegate.client.error.UnsafeTrimException if the resource is a replicated log, and has no snapshot at this offset
     * @throws IllegalArgumentException if the offset is negative
     */
    public void trim(final long before) {
        trims.check(before, this::nextOffset);
        submit(new Trim(before));
    }

    /**
     * Like {@link #trim}, but also where no new standby of a replicated log can start afterwards.
     *
     * @param before the lowest offset that stays readable, at most {@link #nextOffset()}
     */
    public void forceTrim(final long before) {
        trims.onForcedTrim();
        submit(new Trim(before));
    }

    private Receipt submit(final Request request) {
        thread.enterAlone();
        try {
            return blocking.submit(request);
        } finally {
            thread.exit(true);
        }
    }

    /**
     * Returns the next offset as of the last open and this writer's acknowledged writes. It counts neither pending writes
     * nor those of a successor. It blocks only while no open has reported offsets, to ask the gateway again.
     *
     * @return the offset; 0 if the resource has no record
     * @throws io.fencegate.client.error.RefusedException with {@code UNSUPPORTED} if the gateway has no offsets
     * @throws io.fencegate.client.error.NotReachableException if the gateway does not respond within the call timeout
     * @throws IllegalStateException if this writer is closed
     */
    public long nextOffset() {
        checkNotClosed();
        if (writer.offsetNext() >= 0) {
            return writer.offsetNext();
        }
        thread.enterAlone();
        try {
            return blocking.awaitOffsets();
        } finally {
            thread.exit(true);
        }
    }

    /**
     * Deletes the resource, with the guarantees and exceptions of {@link #write(byte[])}. A deletion is a record
     * without a payload: reads find nothing after it, and a later write creates the resource again, at offset 0. Once
     * no writer is open, the gateway may reclaim the resource's entry in its fence table. Earlier records stay in the
     * journal until retention removes them.
     *
     * @return the deletion's sequence and journal position
     */
    public Receipt delete() {
        thread.enterAlone();
        try {
            return blocking.delete();
        } finally {
            thread.exit(true);
        }
    }

    /**
     * Queues a {@link #delete()}, as {@link #offer} queues a write.
     *
     * @return what {@link #offer} returns
     */
    public long offerDeletion() {
        final boolean isOutermost = thread.enter();
        try {
            return mustWait() ? BACK_PRESSURED : writer.offerDeletion(gateway.portForOffer(writer));
        } finally {
            thread.exit(isOutermost);
        }
    }

    /**
     * Writes records in order, pipelined, and blocks until all are acknowledged. Durability is as for
     * {@link #write(byte[])}, whose exceptions are thrown for the first record without a receipt.
     *
     * <p>After a refusal no later record is written. If the outcome is unknown, the exception names the affected
     * sequences. The call timeout applies to each receipt.
     *
     * @param payloads supplies one whole buffer per record and may reuse it; should not block
     * @param receipts called in order for each accepted record; should not block
     */
    public void writeAll(final Iterator<? extends DirectBuffer> payloads, final Consumer<Receipt> receipts) {
        thread.enterAlone();
        try {
            blocking.writeAll(payloads, receipts);
        } finally {
            thread.exit(true);
        }
    }

    /**
     * Reopens the resource with the same grant and blocks for the response. Use it after a stop for which
     * {@link StopReason#mayReopen()} is true.
     *
     * <p>This resolves timed-out writes: those up to {@link Opened#sequenceLast()} were accepted and the others never
     * will be. The next write takes the following sequence.
     *
     * @return the resource's state at the gateway
     * @throws io.fencegate.client.error.StaleTokenException if the token is fenced and no write is in doubt
     * @throws io.fencegate.client.error.RefusedException if the gateway refuses for another reason and no write is in
     *     doubt
     * @throws io.fencegate.client.error.InDoubtException if the gateway refuses and some writes had no response
     * @throws io.fencegate.client.error.NotReachableException if the call times out; the writer keeps trying when
     *     polled
     * @throws io.fencegate.client.error.AcknowledgedWritesLostException if the gateway has lost acknowledged writes
     * @throws io.fencegate.client.error.ForeignWritesException if another writer used the same ticket
     * @throws io.fencegate.client.error.GatewayWentBackException if the gateway's journal was replaced or restored
     * @throws IllegalStateException if this writer is closed, or the client has another writer for this grant
     */
    public Opened reopen() {
        checkNotClosed();
        thread.enterAlone();
        try {
            return blocking.reopen();
        } finally {
            thread.exit(true);
        }
    }

    /**
     * Reads the resource's last accepted record, whichever holder wrote it. The read blocks and is linearizable with
     * writes. If a successor wrote it, this writer stops as {@link StopReason#FENCED}.
     *
     * @return the record
     * @throws io.fencegate.client.error.RefusedException with {@code NO_RECORD} or {@code TRIMMED} if there is no
     *     record, or with another verdict if the gateway refuses
     * @throws io.fencegate.client.error.NotReachableException if the gateway does not respond within the call timeout
     * @throws IllegalStateException if this writer is closed
     */
    public LastRecord read() {
        checkNotClosed();
        thread.enterAlone();
        try {
            final LastRecord last = new PendingRead(gateway, () -> reads.get().links(), resource()).await();
            if (last.token() > grant.token()) {
                blocking.awaitFenced();
            }
            return last;
        } finally {
            thread.exit(true);
        }
    }

    /** Returns where the resource ended at the last open. It blocks and throws as {@link #nextOffset()} does. */
    ResourceTail tail() {
        nextOffset();
        return writer.tail();
    }

    /** Returns this writer for a log, which then takes its outcomes. */
    PolledWriter forLog(final BatchPool records, final BatchPool chunks, final long callTimeoutNs) {
        trims.onForcedTrim();
        return new PolledWriter(gateway, writer, blocking, records, chunks, callTimeoutNs);
    }

    private void checkNotClosed() {
        if (isClosed()) {
            throw new IllegalStateException("The writer is closed: resource=" + resource() + ". Open a new one.");
        }
    }

    private boolean isClosed() {
        return writer.life().state() == WriterState.CLOSED;
    }

    /** {@return the resource name} */
    public String resource() {
        return grant.resource();
    }

    /** {@return the grant that this writer uses} */
    public Grant grant() {
        return grant;
    }

    /** {@return the resource's state at the latest open, or null before the first open completes} */
    public Opened opened() {
        return writer.life().opened();
    }

    /** {@return this writer's state} */
    public WriterState state() {
        return writer.life().state();
    }

    /** {@return why this writer stopped, or null if it has not stopped} */
    public StopReason stopReason() {
        return writer.life().stopReason();
    }

    /** {@return a new exception describing why this writer stopped, or null if it has not stopped} */
    public FencegateException stopCause() {
        return WriterErrors.stopCause(writer, gateway);
    }

    /** {@return whether there is a session with the gateway} */
    public boolean isConnected() {
        return !isClosed() && gateway.session() != null;
    }

    /** {@return the last acknowledged sequence, or 0 if there is none} */
    public long sequenceAcknowledged() {
        return writer.sequenceAcknowledged();
    }

    /** {@return the number of offered writes whose outcome has not been reported} */
    public int pending() {
        return window.size();
    }

    /** {@return the gateway's maximum payload length, in bytes} */
    public int payloadLengthMax() {
        return gateway.payloadLengthMax();
    }

    /**
     * Closes this writer, but keeps its fence from being reclaimed for as long as the client's session lasts. Use it when
     * another process is going to write with the ticket.
     */
    public void abandon() {
        final boolean isOutermost = thread.enter();
        try {
            gateway.close(writer, true);
        } finally {
            thread.exit(isOutermost);
        }
    }

    /**
     * Closes this writer without releasing the lease. Writes in flight may still be accepted, but their outcomes are
     * not reported, so it logs a warning if {@link #pending()} is not 0.
     */
    @Override
    public void close() {
        final int unreported;
        final boolean isOutermost = thread.enter();
        try {
            unreported = isClosed() ? 0 : window.size();
            gateway.close(writer, false);
        } finally {
            thread.exit(isOutermost);
        }
        if (unreported > 0) {
            ClientLogger.warn("A writer was closed with writes that may not be stored: resource="
                    + NameText.printable(resource()) + " pending=" + unreported
                    + ". Poll it until pending() is 0 before you close it.");
        }
    }
}
