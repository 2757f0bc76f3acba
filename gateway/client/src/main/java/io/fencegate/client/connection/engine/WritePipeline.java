package io.fencegate.client.connection.engine;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.Receipt;
import io.fencegate.client.WriteListener;
import io.fencegate.client.WriterConfig;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.client.session.writer.Deletion;
import io.fencegate.client.session.writer.StopReason;
import io.fencegate.core.grant.Verdict;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The writes of one tenure. Public methods are thread-safe; the others need the loop's mutex.
 *
 * <p>A write that times out stays in the writer's window and is still retried, so later writes never overtake it.
 */
public final class WritePipeline {
    /** The window of each held lock. The writer itself never gives up: timeouts are applied here. */
    public static final WriterConfig WRITER = new WriterConfig(128 << 10, 256, Long.MAX_VALUE / 4);

    private static final int UNCOMPLETED_MAX = 4 * WRITER.writesMax();
    private static final long PAUSE_MIN_NS = TimeUnit.MICROSECONDS.toNanos(20);
    private static final long PAUSE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int PAUSE_DIVISOR = 8;
    private static final String STOPPED = "the gateway no longer accepts its writes";

    /** Only library code waits on {@code result}. {@code future} is the user's, and null for a blocking write. */
    private record Write(
            long sequence, long offeredNs, CompletableFuture<Receipt> result, CompletableFuture<Receipt> future) {}

    private final Deque<Write> pending = new ArrayDeque<>();
    private final AtomicInteger uncompleted = new AtomicInteger();
    private final WriteListener responses = new Responses();
    private final ClientLoop loop;
    private final Tenure tenure;
    private final FencedWriter writer;
    private volatile CompletableFuture<Receipt> lastFuture = CompletableFuture.completedFuture(null);
    private FencegateException unreported;
    private boolean hasGap;
    private int timedOut;
    private boolean isClosed;

    WritePipeline(final ClientLoop loop, final Tenure tenure, final FencedWriter writer) {
        this.loop = loop;
        this.tenure = tenure;
        this.writer = writer;
    }

    public Receipt write(final byte[] payload) {
        return loop.drive(offer(bufferOf(payload), null).result(), this::poll);
    }

    /** {@return the receipt of a deletion, after waiting for it} */
    public Receipt delete() {
        return loop.drive(offer(Deletion.PAYLOAD, null).result(), this::poll);
    }

    public CompletableFuture<Receipt> writeAsync(final byte[] payload) {
        final CompletableFuture<Receipt> future = new CompletableFuture<>();
        offer(bufferOf(payload), future);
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
        final long beganNs = System.nanoTime();
        while (loop.locked(() -> timedOut > 0)) {
            tenure.checkHeld();
            checkTime(beganNs);
            pause(beganNs);
        }
    }

    /** Called without the mutex. */
    void awaitPending() {
        final CompletableFuture<Receipt> future = lastFuture;
        final Write last = loop.locked(pending::peekLast);
        if (last != null) {
            last.result().exceptionally(failure -> null).join();
        }
        // Not join(), which could run the user's continuations or wait for them.
        final long beganNs = System.nanoTime();
        while (!future.isDone()) {
            pause(beganNs);
        }
    }

    private static DirectBuffer bufferOf(final byte[] payload) {
        return new UnsafeBuffer(Objects.requireNonNull(payload, "payload"));
    }

    private Write offer(final DirectBuffer buffer, final CompletableFuture<Receipt> future) {
        final long beganNs = System.nanoTime();
        while (true) {
            final Write write = loop.locked(() -> tryOffer(buffer, future));
            if (write != null) {
                return write;
            }
            checkTime(beganNs);
            pause(beganNs);
        }
    }

    private Write tryOffer(final DirectBuffer payload, final CompletableFuture<Receipt> future) {
        // An offer after an unseen refusal would reuse its sequence.
        if (writer.pending() > 0) {
            poll();
        }
        tenure.checkHeld();
        if (hasGap) {
            throw new IllegalStateException(
                    "An earlier asynchronous write to " + writer.resource()
                            + " was refused. Call flush() before writing again.",
                    unreported);
        }
        if (future != null && uncompleted.get() >= UNCOMPLETED_MAX) {
            return null;
        }
        final long sequence = writer.offer(payload, 0, payload.capacity());
        if (sequence == FencedWriter.TOO_LARGE) {
            throw new RefusedException(
                    Verdict.TOO_LARGE,
                    writer.resource(),
                    token(),
                    "length=" + payload.capacity() + " payloadLengthMax=" + writer.payloadLengthMax());
        }
        if (sequence <= 0) {
            return null;
        }
        if (future != null) {
            uncompleted.incrementAndGet();
            lastFuture = future;
        }
        final Write write = new Write(sequence, System.nanoTime(), new CompletableFuture<>(), future);
        pending.add(write);
        return write;
    }

    private void checkTime(final long beganNs) {
        if (System.nanoTime() - beganNs > loop.timeoutNs()) {
            throw loop.timedOut("gateway", writer.resource());
        }
    }

    private static void pause(final long beganNs) {
        final boolean wasInterrupted = Thread.interrupted();
        LockSupport.parkNanos(Math.min(PAUSE_MIN_NS + (System.nanoTime() - beganNs) / PAUSE_DIVISOR, PAUSE_MAX_NS));
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    boolean work(final long nowNs) {
        final int before = pending.size();
        if (writer.pending() > 0 || writer.stopReason() != null) {
            poll();
        }
        while (!pending.isEmpty() && nowNs - pending.peek().offeredNs() > loop.timeoutNs()) {
            timeOutOldest();
        }
        return pending.size() != before;
    }

    boolean isOpen() {
        return writer.opened() != null;
    }

    boolean isIdle() {
        return pending.isEmpty();
    }

    FencegateException stopCause() {
        return writer.stopCause();
    }

    void close() {
        isClosed = true;
        while (!pending.isEmpty()) {
            timeOutOldest();
        }
        writer.close();
    }

    private void poll() {
        if (!isClosed && !loop.isDamaged()) {
            writer.poll(responses, Integer.MAX_VALUE);
        }
    }

    private long token() {
        return writer.grant().token();
    }

    private void timeOutOldest() {
        final Write write = pending.element();
        final FencegateException failure = unanswered(write.sequence());
        if (timedOut == 0) {
            loop.log().post(System.Logger.Level.WARNING, ClientLog.Topic.GIVE_UP, failure.getMessage());
        }
        completeOldest(null, failure);
        timedOut++;
    }

    private FencegateException unanswered(final long sequence) {
        return WriteUnansweredException.ofHeldLock(writer.resource(), token(), sequence, loop.noLeaderReport());
    }

    private void onResponse(final Receipt receipt, final FencegateException failure) {
        if (timedOut > 0) {
            timedOut--;
        } else {
            completeOldest(receipt, failure);
        }
    }

    /** Removes the write last, so that a full heap cannot leave its caller without a result. */
    private void completeOldest(final Receipt receipt, final FencegateException failure) {
        final Write write = pending.element();
        if (write.future() != null) {
            unreported = unreported == null ? failure : unreported;
            hasGap |= failure instanceof RefusedException;
            loop.callbacks().executeInOrder(() -> {
                uncompleted.decrementAndGet();
                settle(write.future(), receipt, failure);
            });
        }
        settle(write.result(), receipt, failure);
        pending.remove();
    }

    private static void settle(
            final CompletableFuture<Receipt> future, final Receipt receipt, final Throwable failure) {
        if (failure == null) {
            future.complete(receipt);
        } else {
            future.completeExceptionally(failure);
        }
    }

    /** Receives one response per write, in order. */
    private final class Responses implements WriteListener {
        @Override
        public void onAccepted(final long sequence, final Verdict verdict, final long generation, final long position) {
            onResponse(new Receipt(sequence, verdict, generation, position), null);
        }

        @Override
        public void onRefused(
                final long sequence,
                final Verdict verdict,
                final long fenceToken,
                final long fenceClientId,
                final long sequenceExpected) {
            onResponse(
                    null,
                    writer.stopReason() == null
                            ? new RefusedException(verdict, writer.resource(), token(), "")
                            : new LockLostException(writer.resource(), token(), STOPPED, writer.stopCause()));
        }

        @Override
        public void onInDoubt(
                final long sequence, final Verdict verdict, final long fenceToken, final long fenceClientId) {
            onResponse(
                    null,
                    verdict == null || verdict.isSuccess()
                            ? writer.stopCause()
                            : new InDoubtException(
                                    writer.resource(),
                                    token(),
                                    sequence,
                                    sequence,
                                    verdict,
                                    fenceToken,
                                    fenceClientId));
        }

        @Override
        public void onTimedOut(final long sequence) {
            onResponse(null, unanswered(sequence));
        }

        @Override
        public void onStopped(final StopReason reason) {
            tenure.lose(STOPPED, writer.stopCause());
        }
    }
}
