package io.fencegate.client.connection.engine;

import io.fencegate.client.Receipt;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.WriterErrors;
import io.fencegate.client.session.writer.OfferCode;
import io.fencegate.client.session.writer.SessionPort;
import io.fencegate.client.session.writer.WriteOutcome;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The writes of one tenure. It adds futures and timeouts to a {@link WriterSession}, whose window is the only queue.
 * Public methods are thread-safe; the others need the loop's mutex.
 *
 * <p>A write that times out stays in the window and is still retried, so later writes never overtake it.
 */
public final class LockWriter {
    static final int WRITES_MAX = 256;
    static final int PAYLOADS_LENGTH_MAX = 128 << 10;

    /** The state machine never gives up: timeouts are applied here. */
    private static final long NO_TIMEOUT_NS = Long.MAX_VALUE / 4;

    private static final int UNCOMPLETED_MAX = 4 * WRITES_MAX;
    private static final long PAUSE_MIN_NS = TimeUnit.MICROSECONDS.toNanos(20);
    private static final long PAUSE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int PAUSE_DIVISOR = 8;
    private static final String STOPPED = "the gateway no longer accepts its writes";

    private final ClientLoop loop;
    private final Tenure tenure;
    private final GatewayLink gateway;
    private final WriterSession session;

    /** The number of the application's futures that are not complete. Null before the first. */
    private AtomicInteger uncompleted;

    private volatile CompletableFuture<Receipt> lastFuture;
    private FencegateException unreported;

    /** How many of the window's oldest writes have been reported as timed out. */
    private int timedOut;

    private boolean hasGap;
    private boolean isStopReported;

    /** A write's result, attached to its entry in the window. Only library code waits on it. */
    private static final class Write extends CompletableFuture<Receipt> {
        /** The application's future, or null for a blocking write. */
        private final CompletableFuture<Receipt> future;

        private long sequence;
        private long offeredNs;

        Write(final CompletableFuture<Receipt> future) {
            this.future = future;
        }
    }

    /** Starts to open the grant's resource. {@code onChange} runs when it opens, stops or has an outcome. */
    LockWriter(final ClientLoop loop, final Tenure tenure, final Grant grant, final Runnable onChange) {
        this.loop = loop;
        this.tenure = tenure;
        this.gateway = loop.client().gatewayLink(grant.resource());
        this.session = gateway.open(grant, loop.windows(), NO_TIMEOUT_NS);
        session.observe(onChange);
    }

    public Receipt write(final byte[] payload) {
        return loop.drive(offer(Objects.requireNonNull(payload, "payload"), false, null), this);
    }

    public Receipt delete() {
        return loop.drive(offer(null, true, null), this);
    }

    public CompletableFuture<Receipt> writeAsync(final byte[] payload) {
        final CompletableFuture<Receipt> future = new CompletableFuture<>();
        offer(Objects.requireNonNull(payload, "payload"), false, future);
        loop.wake();
        return future;
    }

    /** Waits for earlier writes, and throws the first asynchronous failure since the last flush. */
    public void flush() {
        awaitPending();
        loop.update(() -> {
            final FencegateException failure = unreported;
            unreported = null;
            hasGap = false;
            if (failure != null) {
                throw failure;
            }
        });
    }

    /** Waits until the gateway has responded to earlier writes, including those that timed out. */
    public void awaitSettled() {
        awaitPending();
        final long startNs = System.nanoTime();
        while (loop.locked(() -> timedOut > 0)) {
            tenure.checkHeld();
            checkTime(startNs);
            pause(startNs);
        }
    }

    /** Called without the mutex. */
    void awaitPending() {
        final CompletableFuture<Receipt> future = lastFuture;
        final Write last = loop.locked(this, writer -> writer.hasPending() ? writer.newest() : null);
        if (last != null) {
            last.exceptionally(failure -> null).join();
        }
        // Not join(), which could run the application's continuations or wait for them.
        final long startNs = System.nanoTime();
        while (future != null && !future.isDone()) {
            pause(startNs);
        }
    }

    private Write offer(final byte[] payload, final boolean isDeletion, final CompletableFuture<Receipt> future) {
        final Write write = new Write(future);
        final long startNs = System.nanoTime();
        while (!loop.locked(() -> tryOffer(payload, isDeletion, write))) {
            checkTime(startNs);
            pause(startNs);
        }
        return write;
    }

    /** Returns false on back pressure. */
    private boolean tryOffer(final byte[] payload, final boolean isDeletion, final Write write) {
        // An offer after an unseen refusal would reuse its sequence.
        if (session.window().size() > 0) {
            poll();
        }
        tenure.checkHeld();
        if (hasGap) {
            throw new IllegalStateException(
                    "An earlier asynchronous write to " + resource()
                            + " was refused. Call flush() before writing again.",
                    unreported);
        }
        if (write.future != null && uncompleted().get() >= UNCOMPLETED_MAX) {
            return false;
        }
        write.sequence = send(payload, isDeletion);
        if (write.sequence == OfferCode.TOO_LARGE) {
            throw WriterErrors.tooLarge(session.grant(), payload.length, gateway);
        }
        if (write.sequence <= 0) {
            return false;
        }
        write.offeredNs = System.nanoTime();
        session.window().attach(write);
        if (write.future != null) {
            uncompleted.incrementAndGet();
            lastFuture = write.future;
        }
        tenure.wake();
        return true;
    }

    private long send(final byte[] payload, final boolean isDeletion) {
        final UnsafeBuffer view = loop.payloadView();
        final boolean isOutermost = gateway.thread().enter();
        try {
            final SessionPort port = gateway.portForOffer(session);
            if (isDeletion) {
                return session.offerDeletion(port);
            }
            view.wrap(payload);
            return session.offer(port, view, 0, payload.length);
        } finally {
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

    private void checkTime(final long startNs) {
        if (System.nanoTime() - startNs > loop.timeoutNs()) {
            throw loop.timedOut("gateway", resource());
        }
    }

    private static void pause(final long startNs) {
        final boolean wasInterrupted = Thread.interrupted();
        LockSupport.parkNanos(Math.min(PAUSE_MIN_NS + (System.nanoTime() - startNs) / PAUSE_DIVISOR, PAUSE_MAX_NS));
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs a duty cycle for this writer alone, on the thread of a caller. */
    void poll() {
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

    /** Reports outcomes and timeouts after the client's duty cycle. Returns whether it completed a write. */
    boolean work(final long nowNs) {
        if (isClosed()) {
            return false;
        }
        final int pendingBefore = session.window().size() - timedOut;
        reportOutcomes();
        while (hasPending() && tenure.slot.hasPassed(oldestPending().offeredNs + loop.timeoutNs(), nowNs)) {
            timeOutOldest();
        }

        // Only here, so that a thread that writes in a loop keeps its window from one write to the next.
        session.recycleWindow();
        return session.window().size() - timedOut != pendingBefore;
    }

    boolean isOpen() {
        return session.life().opened() != null;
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

    void close() {
        while (hasPending()) {
            timeOutOldest();
        }
        final boolean isOutermost = gateway.thread().enter();
        try {
            gateway.close(session, false);
        } finally {
            gateway.thread().exit(isOutermost);
        }
        session.recycleWindow();
    }

    private boolean isClosed() {
        return session.life().state() == WriterState.CLOSED;
    }

    private void reportOutcomes() {
        final WriteWindow window = session.window();
        while (window.hasAnswer()) {
            if (timedOut > 0) {
                timedOut--;
            } else if (window.outcome() == WriteOutcome.ACCEPTED) {
                final Receipt receipt =
                        new Receipt(window.sequence(), window.verdict(), window.generation(), window.position());
                complete(oldestPending(), receipt, null);
            } else {
                complete(oldestPending(), null, failureOfOldest(window));
            }
            // Last, so that a full heap cannot leave a caller without a result.
            window.remove();
        }
        if (session.life().state() == WriterState.STOPPED && !isStopReported) {
            tenure.lose(STOPPED, stopCause());
            isStopReported = true;
        }
    }

    private FencegateException failureOfOldest(final WriteWindow window) {
        final Verdict verdict = window.verdict();
        if (window.outcome() == WriteOutcome.TIMED_OUT) {
            return unanswered(window.sequence());
        }
        if (window.outcome() == WriteOutcome.REFUSED) {
            return session.life().stopReason() == null
                    ? new RefusedException(verdict, resource(), token(), "")
                    : new LockLostException(resource(), token(), STOPPED, stopCause());
        }
        if (verdict == null || verdict.isSuccess()) {
            return stopCause();
        }
        final long sequence = window.sequence();
        return new InDoubtException(
                resource(), token(), sequence, sequence, verdict, window.fenceToken(), window.fenceClientId());
    }

    private void timeOutOldest() {
        final Write write = oldestPending();
        // A full heap may have kept an offer from attaching its result. That caller got the error instead.
        if (write != null) {
            final FencegateException failure = unanswered(write.sequence);
            if (timedOut == 0) {
                loop.log().post(System.Logger.Level.WARNING, ClientLog.Topic.GIVE_UP, failure.getMessage());
            }
            complete(write, null, failure);
        }
        timedOut++;
    }

    private FencegateException unanswered(final long sequence) {
        return WriteUnansweredException.ofHeldLock(resource(), token(), sequence, loop.noLeaderReport());
    }

    private void complete(final Write write, final Receipt receipt, final FencegateException failure) {
        if (write.future != null) {
            unreported = unreported == null ? failure : unreported;
            hasGap |= failure instanceof RefusedException;
            loop.callbacks().executeInOrder(() -> {
                uncompleted.decrementAndGet();
                settle(write.future, receipt, failure);
            });
        }
        settle(write, receipt, failure);
    }

    private static void settle(
            final CompletableFuture<Receipt> future, final Receipt receipt, final Throwable failure) {
        if (failure == null) {
            future.complete(receipt);
        } else {
            future.completeExceptionally(failure);
        }
    }

    private Write oldestPending() {
        return (Write) session.window().attachment(timedOut);
    }

    private Write newest() {
        return (Write) session.window().attachment(session.window().size() - 1);
    }

    private String resource() {
        return session.grant().resource();
    }

    private long token() {
        return session.grant().token();
    }
}
