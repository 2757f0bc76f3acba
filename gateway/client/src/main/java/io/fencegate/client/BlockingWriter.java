package io.fencegate.client;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.WriterErrors;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.OfferCode;
import io.fencegate.client.session.writer.Opened;
import io.fencegate.client.session.writer.Request;
import io.fencegate.client.session.writer.SessionPort;
import io.fencegate.client.session.writer.StopReason;
import io.fencegate.client.session.writer.Trim;
import io.fencegate.client.session.writer.WriteOutcome;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.transport.wakeup.DriverAccess;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * The blocking calls of a {@link FencedWriter}. Each polls the writer until it has its result or the call times out.
 *
 * <p>Used on the client's thread.
 */
final class BlockingWriter {
    private static final int OFFERS_PER_POLL = 64;

    private final GatewayLink gateway;
    private final WriterSession writer;
    private final WriteWindow window;
    private final CallTimer timer;
    private final long callTimeoutNs;

    /** False if the application chose its own idle strategy. */
    private final boolean maySleepInDriver;

    private boolean isWriting;

    BlockingWriter(final GatewayLink gateway, final WriterSession writer, final ClientConfig config) {
        this.gateway = gateway;
        this.writer = writer;
        this.window = writer.window();
        this.timer = gateway.timer();
        this.callTimeoutNs = config.callTimeoutNs();
        this.maySleepInDriver = config.idleStrategies() == ClientConfig.IDLE_STRATEGIES_DEFAULT;
    }

    /** Waits until the writer is open. Throws if it stops or the call times out. */
    void awaitOpen() {
        timer.begin(callTimeoutNs);
        while (writer.life().state() != WriterState.OPEN) {
            final int workCount = poll();
            checkNotStopped();
            if (writer.life().state() != WriterState.OPEN) {
                if (timer.isOver()) {
                    throw gateway.unreachable("resource=" + writer.grant().resource() + " state="
                            + writer.life().state());
                }
                timer.idle(workCount);
            }
        }
    }

    /** Opens again, so that the gateway's refusal stops a fenced writer. After a timeout, a later poll does that. */
    void awaitFenced() {
        writer.askAgain();
        timer.begin(callTimeoutNs);
        while (writer.life().state() == WriterState.RESUMING && !timer.isOver()) {
            timer.idle(poll());
        }
    }

    Opened reopen() {
        final StopReason reason = writer.life().stopReason();
        if (reason != null && !reason.mayReopen()) {
            throw WriterErrors.stopCause(writer, gateway);
        }
        gateway.writers().checkAlone(writer);
        writer.reopen();
        try {
            awaitOpen();
        } catch (final RefusedException refused) {
            throw writer.life().stopReason() == null ? refused : WriterErrors.doubtOrStopCause(writer, gateway);
        }
        return writer.life().opened();
    }

    Receipt write(final DirectBuffer buffer, final int offset, final int length) {
        return submit(Objects.requireNonNull(buffer, "buffer"), offset, length, null);
    }

    Receipt delete() {
        return submit(null, 0, 0, null);
    }

    /** Returns the receipt of a batch's last record, and nothing of use for a trim. */
    Receipt submit(final Request request) {
        return submit(null, 0, 0, request);
    }

    /** Returns the next offset. If the gateway has reported none, it opens again to see whether that has changed. */
    long awaitOffsets() {
        writer.askForOffsets();
        awaitOpen();
        if (writer.offsetNext() < 0) {
            throw WriterErrors.unsupported(writer.grant());
        }
        return writer.offsetNext();
    }

    /** Submits the request if there is one, or else the payload if there is one, or else a deletion. */
    private Receipt submit(final DirectBuffer buffer, final int offset, final int length, final Request request) {
        startWrite();
        // A batch may wait for room to send its other parts, and no response would end that sleep.
        final DriverAccess driver = maySleepInDriver && request == null ? gateway.watchedDriver() : null;
        if (driver != null) {
            driver.startWait();
        }
        try {
            checkSession();
            offer(buffer, offset, length, request);
            while (!window.hasAnswer()) {
                if (timer.isOver()) {
                    throw timeOut();
                }
                pollOrIdle(driver);
            }
            return takeReceipt();
        } finally {
            if (driver != null) {
                driver.endWait();
            }
            isWriting = false;
        }
    }

    /** Keeps the window full. Each receipt restarts the call timeout. */
    void writeAll(final Iterator<? extends DirectBuffer> payloads, final Consumer<Receipt> receipts) {
        startWrite();
        try {
            checkSession();
            DirectBuffer next = nextOf(payloads);
            while (next != null || window.size() > 0) {
                if (window.size() == 0) {
                    // A payload that cannot be offered may end the call only when no earlier write is pending.
                    offer(next, 0, next.capacity(), null);
                    next = nextOf(payloads);
                }
                for (int i = 0; i < OFFERS_PER_POLL && next != null && tryOffer(next); i++) {
                    next = nextOf(payloads);
                }
                collect(receipts);
            }
        } finally {
            gateway.sendDelayed();
            abandonWrites();
            isWriting = false;
        }
    }

    /** Whether a blocking write is in progress. A listener that runs meanwhile must not offer another one. */
    boolean isWriting() {
        return isWriting;
    }

    private void startWrite() {
        if (isClosed() || window.size() > 0) {
            throw new IllegalStateException(
                    (isClosed() ? "The writer is closed" : "Poll for the pending writes before a blocking write")
                            + ": closed=" + isClosed() + " pending=" + window.size());
        }
        timer.begin(callTimeoutNs);
        isWriting = true;
    }

    /** After a pause the open waits until the write is offered, so that the record of its refusal describes the write. */
    void checkSession() {
        if (!gateway.reopenAfterPause(writer)) {
            poll();
        }
    }

    private static DirectBuffer nextOf(final Iterator<? extends DirectBuffer> payloads) {
        return payloads.hasNext() ? Objects.requireNonNull(payloads.next(), "payload") : null;
    }

    /** Takes every response: an offer after an unseen refusal would reuse its sequence and leave a hole in the data. */
    private void collect(final Consumer<Receipt> receipts) {
        final int workCount = poll();
        if (window.hasAnswer()) {
            takeReceipts(receipts);
            timer.begin(callTimeoutNs);
        } else if (timer.isOver()) {
            throw timeOut();
        }
        if (window.size() > 0) {
            timer.idle(workCount);
        }
    }

    private void takeReceipts(final Consumer<Receipt> receipts) {
        while (window.hasAnswer()) {
            receipts.accept(takeReceipt());
        }
    }

    /** A poll follows soon, so the write may wait for it, and share a frame with the next ones. */
    private boolean tryOffer(final DirectBuffer payload) {
        final SessionPort port = gateway.portForOffer(writer);
        gateway.allowDelay(true);
        try {
            return writer.offer(port, payload, 0, payload.capacity()) > 0;
        } finally {
            gateway.allowDelay(false);
        }
    }

    private void offer(final DirectBuffer buffer, final int offset, final int length, final Request request) {
        while (true) {
            checkNotStopped();
            final long result = tryOffer(buffer, offset, length, request);
            if (result >= 0) {
                return;
            }
            if (result == OfferCode.TOO_LARGE) {
                throw request instanceof Batch batch
                        ? WriterErrors.tooLarge(writer.grant(), batch, gateway)
                        : WriterErrors.tooLarge(writer.grant(), length, gateway);
            }
            if (timer.isOver()) {
                throw WriterErrors.unsent("write", writer.grant(), gateway);
            }
            timer.idle(poll());
        }
    }

    private long tryOffer(final DirectBuffer buffer, final int offset, final int length, final Request request) {
        final SessionPort port = gateway.portForOffer(writer);
        if (request != null) {
            return writer.offer(port, request);
        }
        return buffer == null ? writer.offerDeletion(port) : writer.offer(port, buffer, offset, length);
    }

    /** An exception from a listener ends the write as a timeout does: if it was sent, the writer must be reopened. */
    private void pollOrIdle(final DriverAccess driver) {
        try {
            int workCount = gateway.pollResponses();
            if (!window.hasAnswer()) {
                workCount += poll();
            }
            // Idling calls listeners. Their exception would hide a response, and the record would be written again.
            if (!window.hasAnswer()) {
                final boolean hasSlept = workCount == 0 && driver != null && driver.trySleep();
                timer.idle(hasSlept ? 1 : workCount);
            }
        } catch (final RuntimeException | Error thrown) {
            abandonWrites();
            throw thrown;
        }
    }

    private int poll() {
        return isClosed() ? 0 : gateway.poll(writer);
    }

    private boolean isClosed() {
        return writer.life().state() == WriterState.CLOSED;
    }

    private void checkNotStopped() {
        if (writer.life().stopReason() != null) {
            throw WriterErrors.stopCause(writer, gateway);
        }
    }

    FencegateException timeOut() {
        final Request request = window.request();
        if (!abandonWrites()) {
            return WriterErrors.unsent(request instanceof Trim ? "trim" : "write", writer.grant(), gateway);
        }
        return request instanceof Trim trim
                ? WriterErrors.unansweredTrim(writer.grant(), trim, gateway)
                : WriterErrors.unanswered(writer, writer.life().doubtFirst(), gateway);
    }

    /** Empties the window. Returns whether a write was in flight, in which case the writer has stopped. */
    boolean abandonWrites() {
        boolean isWithdrawn = true;
        while (isWithdrawn) {
            isWithdrawn = writer.withdraw();
        }
        final boolean isInFlight = window.unsettled() > 0;
        if (isInFlight) {
            writer.giveUp();
        }
        while (window.hasAnswer()) {
            window.remove();
        }
        return isInFlight;
    }

    private Receipt takeReceipt() {
        try {
            if (window.outcome() != WriteOutcome.ACCEPTED) {
                throw failureOfOldest();
            }
            return Receipts.ofOldest(window);
        } finally {
            window.remove();
        }
    }

    FencegateException failureOfOldest() {
        if (window.request() instanceof Trim) {
            return WriterErrors.failureOfTrim(writer, gateway);
        }
        if (writer.life().stopReason() == null) {
            return WriterErrors.refusalOfOldest(writer);
        }
        return window.outcome() == WriteOutcome.IN_DOUBT
                ? WriterErrors.doubtOrStopCause(writer, gateway)
                : WriterErrors.stopCause(writer, gateway);
    }
}
