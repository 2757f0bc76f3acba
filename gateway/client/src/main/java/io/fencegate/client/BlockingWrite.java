package io.fencegate.client;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.session.writer.WriteOutcome;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.codecs.wakeup.DriverAccess;
import io.fencegate.core.grant.Verdict;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Blocking writes, one or many at a time: offers them, and drives the writer until they are settled or the call's time is
 * over.
 *
 * <p>The client's thread.
 */
final class BlockingWrite {
    private static final int OFFERS_PER_POLL = 64;

    private final WriterLink link;
    private final WriterSession writer;
    private final WriteWindow window;
    private final CallTimer timer;

    private boolean isUnderWay;

    BlockingWrite(final WriterLink link) {
        this.link = link;
        this.writer = link.writer();
        this.window = writer.window();
        this.timer = link.gateway().timer();
    }

    Receipt write(final DirectBuffer buffer, final int offset, final int length) {
        begin();
        final DriverAccess driver = link.gateway().sleepingDriver();
        if (driver != null) {
            driver.beginWait();
        }
        try {
            checkSession();
            final long sequence = offer(buffer, offset, length);
            while (!window.hasAnswer()) {
                if (timer.isOver()) {
                    throw late(sequence);
                }
                pass(driver);
            }
            return receipt();
        } finally {
            if (driver != null) {
                driver.endWait();
            }
            isUnderWay = false;
        }
    }

    /** Keeps the window full. The call's time begins again with each receipt. */
    void writeAll(final Iterator<? extends DirectBuffer> payloads, final Consumer<Receipt> receipts) {
        begin();
        try {
            checkSession();
            DirectBuffer next = nextOf(payloads);
            while (next != null || window.size() > 0) {
                if (window.size() == 0) {
                    // Only with nothing under way may a payload that cannot be offered end the call.
                    offer(next, 0, next.capacity());
                    next = nextOf(payloads);
                }
                for (int i = 0; i < OFFERS_PER_POLL && next != null && link.offer(next, 0, next.capacity()) > 0; i++) {
                    next = nextOf(payloads);
                }
                collect(receipts);
            }
        } finally {
            takeBack();
            isUnderWay = false;
        }
    }

    /** After a pause the open waits until the write is offered, so that the record of its refusal describes the write. */
    private void checkSession() {
        if (!link.askIfAway()) {
            link.poll();
        }
    }

    private void begin() {
        if (link.isClosed() || window.size() > 0) {
            throw new IllegalStateException(
                    (link.isClosed() ? "The writer is closed" : "Poll for the pending writes before a blocking write")
                            + ": closed=" + link.isClosed() + " pending=" + window.size());
        }
        timer.begin(link.gateway().config().callTimeoutNs());
        isUnderWay = true;
    }

    private static DirectBuffer nextOf(final Iterator<? extends DirectBuffer> payloads) {
        return payloads.hasNext() ? Objects.requireNonNull(payloads.next(), "payload") : null;
    }

    /** Takes every response: an offer after an unseen refusal would reuse its sequence and leave a hole in the data. */
    private void collect(final Consumer<Receipt> receipts) {
        final int workCount = link.poll();
        if (window.hasAnswer()) {
            while (window.hasAnswer()) {
                receipts.accept(receipt());
            }
            timer.begin(link.gateway().config().callTimeoutNs());
        } else if (timer.isOver()) {
            throw late(window.sequence());
        }
        if (window.size() > 0) {
            timer.idle(workCount);
        }
    }

    /** Whether a write waits for its receipt: a listener that is told meanwhile must not slip another one in. */
    boolean isUnderWay() {
        return isUnderWay;
    }

    private long offer(final DirectBuffer buffer, final int offset, final int length) {
        while (true) {
            link.checkMayWrite();
            final long result = link.offer(buffer, offset, length);
            if (result > 0) {
                return result;
            }
            if (result == FencedWriter.TOO_LARGE) {
                throw new RefusedException(
                        Verdict.TOO_LARGE,
                        link.grant().resource(),
                        link.grant().token(),
                        "length=" + length + " payloadLengthMax=" + link.payloadLengthMax());
            }
            if (timer.isOver()) {
                throw unsent();
            }
            timer.idle(link.poll());
        }
    }

    /**
     * Passes the time until the answer. What the host's listeners throw meanwhile ends this write as if its time were over:
     * where it is on its way, the writer must be opened again.
     */
    private void pass(final DriverAccess driver) {
        try {
            int workCount = link.gateway().pollResponses();
            if (!window.hasAnswer()) {
                workCount += link.poll();
            }
            if (!window.hasAnswer()) {
                // Not beside an answer: it would be hidden by what a listener throws, and the record written again.
                final boolean hasSlept = workCount == 0 && driver != null && driver.trySleep();
                timer.idle(hasSlept ? 1 : workCount);
            }
        } catch (final RuntimeException | Error thrown) {
            takeBack();
            throw thrown;
        }
    }

    private FencegateException late(final long sequence) {
        return takeBack() ? unsent() : link.unanswered(sequence);
    }

    /** Ends the wait for an answer. @return false if the write may be at the gateway: the writer must be opened again */
    private boolean takeBack() {
        while (window.unsent() > 0) {
            writer.withdraw();
        }
        final boolean isInFlight = window.inFlight() > 0;
        if (isInFlight) {
            writer.giveUp();
        }
        while (window.hasAnswer()) {
            window.remove();
        }
        return !isInFlight;
    }

    private FencegateException unsent() {
        return NotReachableException.ofGateway(
                "unreachable=gateway unsent=write resource=" + link.grant().resource()
                        + link.gateway().noLeader(),
                link.gateway().lastError());
    }

    private Receipt receipt() {
        final Receipt answer = new Receipt(window.sequence(), window.verdict(), window.generation(), window.position());
        final WriteOutcome outcome = window.outcome();
        window.remove();
        if (outcome == WriteOutcome.ACCEPTED) {
            return answer;
        }
        if (writer.life().stopReason() != null) {
            throw outcome == WriteOutcome.IN_DOUBT ? link.stopOrDoubt() : link.stopCause();
        }
        throw link.refusal(answer.verdict(), 0, 0, 0);
    }
}
