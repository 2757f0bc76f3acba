package io.fencegate.client.connection.engine.lock;

import io.fencegate.client.Receipt;
import io.fencegate.client.Receipts;
import io.fencegate.client.connection.engine.callback.ClientLog;
import io.fencegate.client.connection.engine.callback.OrderedCallbacks;
import io.fencegate.client.connection.engine.future.WriteFuture;
import io.fencegate.client.connection.engine.loop.CallerWait;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.connection.engine.loop.Polled;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.WriterErrors;
import io.fencegate.client.link.Server;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.Marks;
import io.fencegate.client.session.writer.OfferCode;
import io.fencegate.client.session.writer.Request;
import io.fencegate.client.session.writer.ResourceTail;
import io.fencegate.client.session.writer.SessionPort;
import io.fencegate.client.session.writer.Trim;
import io.fencegate.client.session.writer.WriteOutcome;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.Grant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The writes of one tenure. It adds futures and timeouts to a {@link WriterSession}, whose window is the only queue.
 * Public methods are thread-safe; the others need the loop's mutex.
 *
 * <p>A write that times out stays in the window and is still retried, so later writes never overtake it. If it is
 * then refused, the tenure's {@code WriteFailures} stop them.
 */
public final class LockWriter implements Polled {
    /** The state machine never gives up: timeouts are applied here. */
    private static final long NO_TIMEOUT_NS = Long.MAX_VALUE / 4;

    /** So many windows of futures may be incomplete, because their continuations are slow. */
    private static final int UNCOMPLETED_WINDOWS_MAX = 4;

    private static final long BURST_POLL_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final int BURST_WRITES_MIN = 8;

    /** Each takes an exception, and those of a large window would delay the renewals. */
    private static final int FAILURES_PER_CYCLE = 64;

    /** A deferred open follows after this time if the resource has no record, so that its fence is not reclaimed. */
    private static final long EMPTY_UNOPENED_MAX_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ClientLoop loop;
    private final Tenure tenure;
    private final GatewayLink gateway;
    private final WriterSession session;
    private final long createdNs = System.nanoTime();

    /** Whether the lock is delivered before its resource is opened. */
    private final boolean isOpenDeferred;

    private boolean hasStarted;

    /** The number of the application's futures that are not complete. Null before the first. */
    private AtomicInteger uncompleted;

    private volatile CompletableFuture<?> lastFuture;

    /** How many of the window's oldest writes have been reported as timed out. */
    private int timedOut;

    /** How many of those are trims. */
    private int trimsTimedOut;

    private long progressNs = createdNs;
    private long polledNs;
    private int offersSincePoll;

    /** Whether the last offer met back pressure. */
    private boolean mustPoll;

    private boolean isStopReported;

    /** Whether failed writes are left for the next duty cycles to report. */
    private boolean hasFailuresLeft;

    /** A write's result, attached to its entry in the window. Only library code waits on it. */
    private static final class Write<T> extends CompletableFuture<T> {
        private final Function<Receipt, T> result;

        /** The application's future, or null for a blocking write. */
        private final WriteFuture<T> future;

        /** A {@link Request}; or a payload, until it is copied; or null for a deletion. */
        private Object content;

        private long offeredNs;

        Write(final Object content, final Function<Receipt, T> result, final WriteFuture<T> future) {
            this.content = content;
            this.result = result;
            this.future = future;
        }

        boolean isBlockingAndConditional() {
            return future == null && content instanceof Batch batch && batch.offsetExpected() != WireLimits.NO_OFFSET;
        }
    }

    /**
     * Starts to open the grant's resource, or defers that to the first write. {@code onChange} runs when it opens, stops
     * or has an outcome.
     */
    LockWriter(
            final ClientLoop loop, final Tenure tenure, final Grant grant, final long mark, final Runnable onChange) {
        this.loop = loop;
        this.tenure = tenure;
        this.gateway = loop.client().gatewayLink(grant.resource());
        this.session = gateway.newWriter(grant, loop.windows(), NO_TIMEOUT_NS);
        session.observe(onChange);
        final boolean isMarked = gateway.isValid(mark);
        // Without a session the open goes first, so that a known outage leaves no write in doubt.
        isOpenDeferred = isMarked || tenure.waiter.request.isSingleWrite() && gateway.session() != null;
        if (isOpenDeferred) {
            session.allowWriteWithOpen(isMarked ? mark : Marks.NONE);
            // Schedules the check.
            isOpenDue(createdNs);
        } else {
            startOpen();
        }
    }

    private boolean isOpenDue(final long nowNs) {
        return !hasStarted && !knowsOfRecord() && tenure.slot.hasPassed(createdNs + EMPTY_UNOPENED_MAX_NS, nowNs);
    }

    private void startOpen() {
        if (!hasStarted && !isClosed()) {
            gateway.start(session);
            hasStarted = true;
        }
    }

    public Receipt write(final byte[] payload) {
        return call(Objects.requireNonNull(payload, "payload"), Function.identity());
    }

    public Receipt delete() {
        return call(null, Function.identity());
    }

    /** Writes a batch, and returns the receipt of its last record. */
    public Receipt write(final Batch batch) {
        return call(batch, Function.identity());
    }

    /** Writes a batch, and returns the receipts of all its records. */
    public List<Receipt> writeAtomic(final Batch batch) {
        return call(batch, last -> Receipts.ofBatch(last, batch.count()));
    }

    public void trim(final long before) {
        call(new Trim(before), Function.identity());
    }

    public CompletableFuture<Receipt> writeAsync(final byte[] payload) {
        return start(Objects.requireNonNull(payload, "payload"), Function.identity());
    }

    /**
     * Starts to write a batch. One with {@link RecordFlags}, which is a snapshot's chunk, first throws the failure of any
     * earlier asynchronous write as {@link #flush()} does, so that no chunk follows one that failed or timed out.
     */
    public CompletableFuture<Receipt> writeAsync(final Batch batch) {
        return start(batch, Function.identity());
    }

    public CompletableFuture<List<Receipt>> writeAtomicAsync(final Batch batch) {
        return start(batch, last -> Receipts.ofBatch(last, batch.count()));
    }

    private <T> T call(final Object content, final Function<Receipt, T> result) {
        return loop.callers().await(offer(new Write<>(content, result, null)), this);
    }

    private <T> CompletableFuture<T> start(final Object content, final Function<Receipt, T> result) {
        final Write<T> write = offer(new Write<>(content, result, new WriteFuture<>()));
        loop.idle().onWrite(write.offeredNs);
        return write.future;
    }

    /** Returns the longest record of a batch, in bytes. */
    public int batchPayloadLengthMax() {
        return loop.locked(gateway, GatewayLink::batchPayloadLengthMax);
    }

    /** Waits for earlier writes, and returns the offset of the next record. */
    public long nextOffset() {
        awaitSettled();
        return withOffsets(WriterSession::offsetNext);
    }

    /** Returns where the resource ended at the last open. */
    public ResourceTail tail() {
        return withOffsets(WriterSession::tail);
    }

    /** If the gateway has reported no offsets, this opens again to see whether that has changed. */
    private <T> T withOffsets(final Function<WriterSession, T> query) {
        loop.update(() -> {
            tenure.checkHeld();
            startOpen();
            session.askForOffsets();
        });
        final AtomicReference<T> value = new AtomicReference<>();
        await(() -> {
            value.set(queryOffsets(query));
            return value.get() != null;
        });
        return value.get();
    }

    /**
     * Checks a read that found no record. A successor's deletion shows no token, so if this writer knows of a record, it
     * opens again to see whether it is fenced.
     */
    void checkEmpty() {
        loop.update(() -> {
            if (knowsOfRecord()) {
                startOpen();
                session.askAgain();
            }
        });
        await(() -> !isReopening());
    }

    private boolean knowsOfRecord() {
        return session.life().opened() == null ? Marks.hasRecord(session.grantMark()) : session.offsetNext() > 0;
    }

    private boolean isReopening() {
        if (!knowsOfRecord()) {
            return false;
        }
        poll();
        tenure.checkHeld();
        return session.life().state() != WriterState.OPEN;
    }

    /** Returns null while an open may still bring offsets. */
    private <T> T queryOffsets(final Function<WriterSession, T> query) {
        poll();
        tenure.checkHeld();
        if (session.offsetNext() >= 0) {
            return query.apply(session);
        }
        if (session.life().state() == WriterState.OPEN) {
            throw WriterErrors.unsupported(session.grant());
        }
        return null;
    }

    /** Waits for earlier writes, and throws the first failure since the last flush that no blocking write has thrown. */
    public void flush() {
        awaitPending();
        final long startNs = System.nanoTime();
        CallerWait.until(() -> loop.locked(() -> tryFlush(startNs)));
    }

    /** Returns false while a timed-out write may still get its outcome. A log does not wait for that: it steps down. */
    private boolean tryFlush(final long startNs) {
        throwUnflushed();
        if (timedOut == 0 || isChunk(session.window().request())) {
            return true;
        }
        if (!isClosed() && !isTimedOut(startNs)) {
            return false;
        }
        throw unanswered(0);
    }

    private void throwUnflushed() {
        if (tenure.hasFailures()) {
            tenure.failures().flush();
        }
    }

    private static boolean isChunk(final Object content) {
        return content instanceof Batch batch && batch.flags() != RecordFlags.NONE;
    }

    /** Waits until the gateway has responded to earlier writes, including those that timed out. */
    public void awaitSettled() {
        awaitPending();
        await(() -> {
            if (timedOut > 0) {
                tenure.checkHeld();
            }
            return timedOut == 0;
        });
    }

    /** Called without the mutex. */
    void awaitPending() {
        final CompletableFuture<?> future = lastFuture;
        final Write<?> last = loop.locked(this, writer -> writer.hasPending() ? writer.newest() : null);
        if (last != null) {
            loop.callers().cycleUntil(last, Long.MAX_VALUE);
            last.exceptionally(failure -> null).join();
        }
        // Not join(), which could run the application's continuations or wait for them.
        if (future != null && !future.isDone()) {
            CallerWait.until(() -> {
                OrderedCallbacks.beforeWait();
                return future.isDone();
            });
        }
    }

    /** Whether a pending write could fail without the application seeing that. */
    boolean hasUnhandled() {
        for (int i = timedOut; i < session.window().size(); i++) {
            if (session.window().attachment(i) instanceof Write<?> write
                    && write.future != null
                    && !write.future.isHandled()) {
                return true;
            }
        }
        return false;
    }

    private <T> Write<T> offer(final Write<T> write) {
        if (!loop.locked(this, write, LockWriter::tryOffer)) {
            await(() -> tryOffer(write));
        }
        return write;
    }

    /** Returns false on back pressure. */
    private boolean tryOffer(final Write<?> write) {
        final long nowNs = System.nanoTime();
        if (session.window().size() > 0) {
            pollBeforeOffer(write.future != null, nowNs);
        }
        mustPoll = true;
        tenure.checkHeld();
        if (tenure.hasFailures()) {
            if (isChunk(write.content)) {
                throwUnflushed();
            }
            tenure.failures().checkNoGap(resource());
        }
        // A refused trim takes no write along, so one that was queued after it would overtake it.
        if (trimsTimedOut > 0 || hasFailuresLeft) {
            return false;
        }
        if (write.future != null
                && uncompleted().get()
                        >= UNCOMPLETED_WINDOWS_MAX * session.window().writesMax()) {
            return false;
        }
        // A mismatch is routine, and would take along the writes that other threads had queued after it.
        if (hasPending() && newest() != null && newest().isBlockingAndConditional()) {
            return false;
        }
        startOpen();
        final long sequence = send(write.content, write.future != null);
        if (sequence == OfferCode.TOO_LARGE) {
            throw write.content instanceof Batch batch
                    ? WriterErrors.tooLarge(session.grant(), batch, gateway)
                    : WriterErrors.tooLarge(session.grant(), ((byte[]) write.content).length, gateway);
        }
        if (sequence < 0) {
            return false;
        }
        write.content = write.content instanceof Request ? write.content : null;
        write.offeredNs = nowNs;
        mustPoll = false;
        offersSincePoll++;
        session.window().attach(write);
        if (write.future != null) {
            uncompleted.incrementAndGet();
            lastFuture = write.future;
        }
        tenure.wake();
        return true;
    }

    /** In a burst, the writes between two polls share their datagrams. */
    private void pollBeforeOffer(final boolean isAsync, final long nowNs) {
        if (!isAsync || mustPoll || nowNs - polledNs >= BURST_POLL_INTERVAL_NS) {
            poll();
            polledNs = System.nanoTime();
            if (isAsync && (mustPoll || offersSincePoll >= BURST_WRITES_MIN)) {
                loop.idle().onBurst(polledNs);
            }
            offersSincePoll = 0;
        } else if (!isClosed() && !loop.isDamaged()) {
            // An offer after an unreported refusal would reuse its sequence.
            reportOutcomes();
        }
    }

    private long send(final Object content, final boolean isAsync) {
        final UnsafeBuffer view = loop.payloadView();
        final boolean isOutermost = gateway.thread().enter();
        try {
            final SessionPort port = gateway.portForOffer(session);
            gateway.allowDelay(isAsync);
            if (content instanceof byte[] payload) {
                view.wrap(payload);
                return session.offer(port, view, 0, payload.length);
            }
            return content == null ? session.offerDeletion(port) : session.offer(port, (Request) content);
        } finally {
            gateway.allowDelay(false);
            view.wrap(ArrayUtil.EMPTY_BYTE_ARRAY);
            gateway.thread().exit(isOutermost);
        }
    }

    private AtomicInteger uncompleted() {
        if (uncompleted == null) {
            uncompleted = new AtomicInteger();
        }
        return uncompleted;
    }

    /** Blocks until a condition holds, which is tested with the mutex. Throws if the gateway stops making progress. */
    private void await(final BooleanSupplier isOver) {
        final long startNs = System.nanoTime();
        final Supplier<Boolean> test = () -> {
            if (isOver.getAsBoolean()) {
                return true;
            }
            if (isTimedOut(startNs)) {
                throw loop.timedOut(Server.GATEWAY, resource());
            }
            return false;
        };
        CallerWait.until(() -> loop.locked(test));
    }

    private boolean isTimedOut(final long startNs) {
        final long nowNs = System.nanoTime();
        return nowNs - startNs > loop.timeoutNs() && nowNs - progressNs(startNs) > loop.timeoutNs();
    }

    /** Returns when this writer's requests last came closer to their responses, but no time before {@code sinceNs}. */
    long progressNs(final long sinceNs) {
        if (hasStarted && session.isAwaitingTurn()) {
            progressNs = gateway.progressNs(progressNs);
        }
        return sinceNs + Math.max(0, progressNs - sinceNs);
    }

    boolean isLoggingIn() {
        return gateway.isLoggingIn();
    }

    /** Runs a duty cycle for this writer alone, on the thread of a caller. */
    @Override
    public void poll() {
        if (isClosed() || loop.isDamaged()) {
            return;
        }
        final boolean isOutermost = gateway.thread().enter();
        try {
            if (gateway.pollResponses() > 0) {
                reportOutcomes();
            }
            gateway.poll(session);
            reportOutcomes();
        } finally {
            gateway.thread().exit(isOutermost);
        }
    }

    /** Reports outcomes and timeouts after the client's duty cycle. Returns whether there was progress. */
    boolean work(final long nowNs) {
        if (isClosed()) {
            return false;
        }
        if (isOpenDue(nowNs)) {
            startOpen();
            return true;
        }
        final int pendingBefore = session.window().size() - timedOut;
        reportOutcomes();
        timeOutOverdue(nowNs);

        // Only here, so that a thread that writes in a loop keeps its window from one write to the next.
        session.recycleWindow();
        return session.window().size() - timedOut != pendingBefore;
    }

    private void timeOutOverdue(final long nowNs) {
        for (int left = FAILURES_PER_CYCLE; hasPending() && !hasFailuresLeft; left--) {
            if (!tenure.slot.hasPassed(progressNs(oldestPending().offeredNs) + loop.timeoutNs(), nowNs)) {
                return;
            }
            if (left == 0) {
                tenure.wake();
                return;
            }
            timeOutOldest();
        }
    }

    /** Whether the lock need not wait for the open any longer. */
    boolean isOpen() {
        return isOpenDeferred || session.life().opened() != null;
    }

    /** See {@link WriterSession#settledMark}. */
    long settledMark() {
        return session.settledMark();
    }

    /** Whether a write has no result yet. */
    boolean hasPending() {
        return session.window().size() > timedOut;
    }

    /** Returns why the writer stopped, or null. */
    FencegateException stopCause() {
        return WriterErrors.stopCause(session, gateway);
    }

    void onRenewed(final Grant grant) {
        session.onRenewed(grant);
    }

    void timeOutPending() {
        if (hasFailuresLeft) {
            completeWrites(Integer.MAX_VALUE);
        }
        while (hasPending()) {
            timeOutOldest();
        }
    }

    void close(final boolean keepsFence) {
        timeOutPending();
        final boolean isOutermost = gateway.thread().enter();
        try {
            // A fence with a record is not reclaimed anyway, so a short tenure saves the message.
            gateway.close(session, keepsFence || isOpenDeferred && session.offsetNext() > 0);
        } finally {
            gateway.thread().exit(isOutermost);
        }
        session.recycleWindow();
    }

    private boolean isClosed() {
        return session.life().state() == WriterState.CLOSED;
    }

    private void reportOutcomes() {
        completeWrites(FAILURES_PER_CYCLE);
        if (hasFailuresLeft) {
            tenure.wake();
        }
        if (session.life().state() == WriterState.STOPPED && !isStopReported) {
            tenure.lose(LossReason.FENCED, stopCause());
            isStopReported = true;
        }
    }

    private void completeWrites(final int failuresMax) {
        final WriteWindow window = session.window();
        if (window.hasAnswer()) {
            progressNs = gateway.progressNs(progressNs);
        }
        for (int failures = 0; window.hasAnswer() && failures < failuresMax; ) {
            failures += window.outcome() == WriteOutcome.ACCEPTED ? 0 : 1;
            if (timedOut > 0) {
                reportLate(window);
            } else if (window.outcome() == WriteOutcome.ACCEPTED) {
                succeed(oldestPending(), Receipts.ofOldest(window));
            } else {
                fail(oldestPending(), this::failureOfOldest);
            }
            // Last, so that a full heap cannot leave a caller without a result.
            window.remove();
        }
        hasFailuresLeft = window.hasAnswer();
        loop.callbacks().completions().start();
    }

    /** Records the outcome of a write whose call or future has already reported a timeout. */
    private void reportLate(final WriteWindow window) {
        final WriteFuture<?> future = window.attachment(0) instanceof Write<?> write ? write.future : null;
        switch (window.outcome()) {
            case ACCEPTED -> tenure.failures().onSettledLate(future, null);
            case REFUSED -> tenure.failures().onSettledLate(future, failureOfOldest());
            default -> tenure.failures().onInDoubtLate(failureOfOldest());
        }
        trimsTimedOut -= window.attachment(0) instanceof Write<?> write && write.content instanceof Trim ? 1 : 0;
        timedOut--;
    }

    private FencegateException failureOfOldest() {
        final WriteWindow window = session.window();
        if (window.outcome() == WriteOutcome.TIMED_OUT) {
            return unanswered(0);
        }
        if (window.outcome() == WriteOutcome.REFUSED) {
            return session.life().stopReason() == null
                    ? WriterErrors.refusalOfOldest(session)
                    : new LockLostException(resource(), token(), LossReason.FENCED.clause(), stopCause());
        }
        return WriterErrors.doubtOfOldest(session, gateway);
    }

    private void timeOutOldest() {
        final Write<?> write = oldestPending();
        // A full heap may have kept an offer from attaching its result. That caller got the error instead.
        if (write != null) {
            if (timedOut == 0) {
                // Without the advice, which depends on whether the lock belongs to a log.
                final String warning =
                        "A write under a lock has timed out: " + unanswered(0).details();
                loop.log().post(System.Logger.Level.WARNING, ClientLog.Topic.GIVE_UP, warning);
            }
            fail(write, () -> unanswered(timedOut));
            trimsTimedOut += write.content instanceof Trim ? 1 : 0;
        }
        timedOut++;
        loop.callbacks().completions().start();
    }

    /** Returns the timeout of an entry of the window, whose oldest has the index 0. */
    private FencegateException unanswered(final int index) {
        final Object content = session.window().attachment(index) instanceof Write<?> write ? write.content : null;
        if (content instanceof Trim trim) {
            return WriterErrors.unansweredTrim(session.grant(), trim, gateway);
        }
        final long last = session.window().sequence(index);
        final long first = last - (content instanceof Batch batch ? batch.count() - 1 : 0);
        final WriteUnansweredException timeout =
                WriteUnansweredException.ofHeldLock(resource(), token(), first, last, loop.noLeaderReport());
        final boolean hasEnded = tenure.isLost() || tenure.holdCount() == 0 || isClosed();
        return hasEnded ? WriteUnansweredException.ofEndedLock(timeout) : timeout;
    }

    private <T> void succeed(final Write<T> write, final Receipt receipt) {
        final T result = write.result.apply(receipt);
        final WriteFuture<T> future = write.future;
        if (future != null) {
            loop.callbacks().completions().add(() -> {
                uncompleted.decrementAndGet();
                future.succeed(result);
            });
        }
        loop.observers().onWrite(resource(), true, write.offeredNs);
        write.complete(result);
    }

    private void fail(final Write<?> write, final Supplier<FencegateException> newFailure) {
        final FencegateException failure = newFailure.get();
        final WriteFuture<?> future = write.future;
        if (future != null) {
            tenure.failures().onFailed(future, write.offeredNs, failure, newFailure);
            loop.callbacks().completions().add(() -> {
                uncompleted.decrementAndGet();
                future.fail(failure);
            });
        } else if (failure instanceof LockLostException) {
            tenure.onLossThrown();
        }
        final boolean isRetried = tenure.waiter.request.isSingleWrite() && SingleWrite.isRetriedAfter(failure);
        if (!isRetried) {
            loop.observers().onWrite(resource(), false, write.offeredNs);
        }
        // A wait for this result would describe the exception, which counts as the application seeing it.
        if (future == null) {
            write.completeExceptionally(failure);
        } else {
            write.complete(null);
        }
    }

    private Write<?> oldestPending() {
        return (Write<?>) session.window().attachment(timedOut);
    }

    private Write<?> newest() {
        return (Write<?>) session.window().attachment(session.window().size() - 1);
    }

    private String resource() {
        return session.grant().resource();
    }

    private long token() {
        return session.grant().token();
    }
}
