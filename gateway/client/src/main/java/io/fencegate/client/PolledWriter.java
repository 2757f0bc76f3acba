package io.fencegate.client;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.WriterErrors;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.OfferCode;
import io.fencegate.client.session.writer.Request;
import io.fencegate.client.session.writer.ResourceTail;
import io.fencegate.client.session.writer.Trim;
import io.fencegate.client.session.writer.WriteOutcome;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.client.takeover.LogWriter;
import io.fencegate.codecs.RecordFlags;

/**
 * Writes a {@link PolledLog}'s batches with the session of a {@link FencedWriter}, whose window is the only queue. The
 * listener runs outside the client's poll, so a state may use the client. Used on the client's thread.
 */
final class PolledWriter implements LogWriter {
    private final GatewayLink gateway;
    private final WriterSession session;
    private final WriteWindow window;
    private final BlockingWriter blocking;
    private final ClientThread thread;
    private final CallTimer timer;
    private final BatchPool records;
    private final BatchPool chunks;
    private final long callTimeoutNs;
    private Listener listener;

    /** Whether the last offer was turned down. Until then it is no failure that the writer has stopped. */
    private boolean isOfferWaiting;

    PolledWriter(
            final GatewayLink gateway,
            final WriterSession session,
            final BlockingWriter blocking,
            final BatchPool records,
            final BatchPool chunks,
            final long callTimeoutNs) {
        this.gateway = gateway;
        this.session = session;
        this.blocking = blocking;
        this.records = records;
        this.chunks = chunks;
        this.callTimeoutNs = callTimeoutNs;
        window = session.window();
        thread = gateway.thread();
        timer = gateway.timer();
    }

    @Override
    public void reportTo(final Listener tenure) {
        listener = tenure;
    }

    @Override
    public long token() {
        return session.grant().token();
    }

    @Override
    public ResourceTail tail() {
        return session.tail();
    }

    @Override
    public int chunkLengthMax() {
        return gateway.batchPayloadLengthMax();
    }

    @Override
    public Batch newBatch() {
        return records.borrow();
    }

    @Override
    public Batch newChunk() {
        return chunks.borrow();
    }

    @Override
    public boolean offer(final Request request, final boolean waits) {
        if (!waits) {
            return tryOffer(request);
        }
        beforeWrite(request instanceof Batch batch && batch.flags() != RecordFlags.NONE);
        report();
        timer.begin(callTimeoutNs);
        while (!tryOffer(request)) {
            pollOrIdle(request);
            report();
        }
        return true;
    }

    private void beforeWrite(final boolean isChunk) {
        thread.enterAlone();
        try {
            blocking.checkSession();
            if (isChunk) {
                // A state that saves more slowly than the gateway writes never waits, and its leases would expire.
                timer.idle(1);
            }
        } catch (final RuntimeException | Error failure) {
            abandon();
            throw failure;
        } finally {
            thread.exit(true);
        }
    }

    private boolean tryOffer(final Request request) {
        final boolean isOutermost = thread.enter();
        try {
            // A write must not overtake a refused one that has not been reported.
            final long result = window.hasUnreportedGap()
                    ? OfferCode.BACK_PRESSURED
                    : session.offer(gateway.portForOffer(session), request);
            if (result == OfferCode.TOO_LARGE) {
                throw WriterErrors.tooLarge(session.grant(), (Batch) request, gateway);
            }
            isOfferWaiting = result < 0;
            return result >= 0;
        } finally {
            thread.exit(isOutermost);
        }
    }

    @Override
    public boolean settle(final boolean waits) {
        if (waits) {
            report();
            timer.begin(callTimeoutNs);
            while (window.size() > 0) {
                pollOrIdle(null);
                report();
            }
        } else if (window.size() > 0 || isOfferWaiting) {
            if (!window.hasAnswer()) {
                pollOnce();
            }
            report();
        }
        return window.size() == 0;
    }

    private void pollOnce() {
        thread.enterAlone();
        try {
            pollGateway();
        } finally {
            thread.exit(true);
        }
    }

    /** An outcome need not wait for the clock and the timeouts. */
    private int pollGateway() {
        if (isClosed()) {
            return 0;
        }
        final int received = gateway.pollResponses();
        return window.hasAnswer() ? received : received + gateway.poll(session);
    }

    /** Each outcome restarts the call timeout. {@code unsent} is the request that waits for room, or null. */
    private void pollOrIdle(final Request unsent) {
        thread.enterAlone();
        try {
            final int workCount = pollGateway();
            if (window.hasAnswer()) {
                timer.begin(callTimeoutNs);
            } else if (!timer.isOver()) {
                timer.idle(workCount);
            } else if (window.size() > 0) {
                throw blocking.timeOut();
            } else {
                throw WriterErrors.unsent(unsent instanceof Trim ? "trim" : "write", session.grant(), gateway);
            }
        } catch (final RuntimeException | Error failure) {
            abandon();
            throw failure;
        } finally {
            thread.exit(true);
        }
    }

    private void report() {
        while (window.hasAnswer()) {
            if (window.outcome() != WriteOutcome.ACCEPTED) {
                final FencegateException failure = blocking.failureOfOldest();
                abandon();
                throw failure;
            }
            reportOldest();
        }
        if (!session.life().isActive() && (isOfferWaiting || window.size() > 0)) {
            abandon();
            throw isClosed()
                    ? new IllegalStateException(
                            "The writer is closed: resource=" + session.grant().resource() + ". Open a new one.")
                    : WriterErrors.stopCause(session, gateway);
        }
    }

    private void reportOldest() {
        final Request request = window.request();
        final long offset = window.offset();
        final long generation = window.generation();
        final long position = window.position();
        window.remove();
        if (request instanceof Batch batch && batch.flags() == RecordFlags.NONE) {
            listener.onRecords(batch, offset, generation, position);
            records.recycle(batch);
        } else if (request instanceof Batch chunk) {
            listener.onChunk(offset, generation, position);
            chunks.recycle(chunk);
        }
    }

    /** Gives up the pending writes. If any was sent, the writer stops. */
    void abandon() {
        isOfferWaiting = false;
        if (!isClosed()) {
            blocking.abandonWrites();
        }
    }

    private boolean isClosed() {
        return session.life().state() == WriterState.CLOSED;
    }
}
