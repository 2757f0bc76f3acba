package io.fencegate.proxy.engine.write;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.session.writer.Marks;
import io.fencegate.client.session.writer.WriteOutcome;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The calls of one {@link LeaseWriter}, in call order: first those in the window of its {@link WriterSession}, and then
 * those that wait. A call that is certainly not stored, and was not refused on its own account, waits again.
 */
final class WriteQueue {
    private final Deque<WriterCall<?>> offered = new ArrayDeque<>(1);
    private final Deque<WriterCall<?>> waiting = new ArrayDeque<>(1);

    /**
     * A refusal takes along the rest of the window, so this restarts at 1 and grows with each acceptance. A pipeline of
     * refusals would otherwise cost quadratic time.
     */
    private int offeredMax = Integer.MAX_VALUE / 2;

    void add(final WriterCall<?> call) {
        waiting.add(call);
    }

    boolean isEmpty() {
        return offered.isEmpty() && waiting.isEmpty();
    }

    boolean hasOffered() {
        return !offered.isEmpty();
    }

    /** Returns the first waiting call, after dropping those that nobody awaits; or null. */
    WriterCall<?> next() {
        while (!waiting.isEmpty() && !waiting.peek().isAwaited()) {
            waiting.remove().end();
        }
        return waiting.peek();
    }

    /** Returns the earliest deadline. There must be a call. */
    long deadlineNs() {
        return (offered.isEmpty() ? waiting : offered).element().deadlineNs;
    }

    /** Whether two grants of one lease have the same rights. The gateway never sees the TTL. */
    static boolean isEquivalent(final Grant one, final Grant other) {
        return one.seal() == other.seal() && one.clientId() == other.clientId();
    }

    /** Offers the waiting calls while there is room, up to the first that has another grant or label than the writer. */
    void fillWindow(final WriterSession writer, final GatewayLink gateway, final UnsafeBuffer view) {
        // An offer after an unseen refusal would overtake the calls that have to wait again.
        while (offered.size() < offeredMax
                && (offered.isEmpty() || !offered.getLast().isDeletion())
                && !writer.window().hasAnswer()
                && (writer.life().state() == WriterState.OPEN || goesWithOpen(writer))) {
            final WriterCall<?> call = next();
            if (call == null
                    || !isEquivalent(call.grant, writer.grant())
                    || !Objects.equals(call.label, writer.label())) {
                return;
            }
            try {
                if (call.offer(writer, gateway, view) < 0) {
                    return;
                }
                waiting.remove();
                if (!call.isEnded()) {
                    offered.add(call);
                }
            } catch (final RefusedException tooLarge) {
                waiting.remove().onFailed(tooLarge);
            }
        }
    }

    /** Only one append is offered before the open, because what the others must check depends on its response. */
    private boolean goesWithOpen(final WriterSession writer) {
        return writer.life().state() == WriterState.OPENING
                && writer.grantMark() != Marks.NONE
                && offered.isEmpty()
                && next() instanceof AppendCall;
    }

    /** Takes the outcomes from the window, and returns whether any call was accepted. */
    boolean takeOutcomes(final WriterSession writer) {
        final WriteWindow window = writer.window();
        boolean hasAccepted = false;
        Deque<WriterCall<?>> retries = null;
        for (; window.hasAnswer(); window.remove()) {
            final WriterCall<?> call = offered.remove();
            if (window.outcome() == WriteOutcome.ACCEPTED) {
                hasAccepted = true;
                offeredMax = Math.min(offeredMax + 1, Integer.MAX_VALUE / 2);
                call.onAccepted(window.offset());
            } else if (onUnaccepted(call, writer)) {
                retries = retries == null ? new ArrayDeque<>() : retries;
                retries.push(call);
            }
        }
        if (retries != null) {
            retries.forEach(waiting::addFirst);
        }
        return hasAccepted;
    }

    /** Returns whether the call has to wait again. */
    private boolean onUnaccepted(final WriterCall<?> call, final WriterSession writer) {
        final WriteOutcome outcome = writer.window().outcome();
        final Verdict verdict = writer.window().verdict();
        if (outcome == WriteOutcome.TIMED_OUT) {
            return call.onInDoubt("the gateway did not respond in time");
        }
        if (outcome == WriteOutcome.IN_DOUBT) {
            final Object reason =
                    verdict == null || verdict.isSuccess() ? writer.life().stopReason() : verdict;
            return call.onInDoubt("its response was lost and the writer could not resume (" + reason + ")");
        }
        if (!writer.life().isActive() || verdict == Verdict.SEQUENCE_GAP || verdict == Verdict.PAYLOAD_MISMATCH) {
            return true;
        }
        offeredMax = 1;
        call.onRefused(writer);
        return false;
    }

    /** Empties the window. If a call may be at the gateway, that stops the writer. */
    void withdraw(final WriterSession writer) {
        while (writer.withdraw()) {
            waiting.addFirst(offered.removeLast());
        }
        if (!offered.isEmpty()) {
            writer.giveUp();
            takeOutcomes(writer);
        }
    }

    /** Fails the waiting calls whose deadline has passed. */
    void expire(final long nowNs, final GatewayLink gateway) {
        while (next() != null && nowNs >= waiting.element().deadlineNs) {
            final WriterCall<?> call = waiting.remove();
            call.onFailed(gateway.unreachable("resource=" + call.grant.resource() + " sent=nothing"));
        }
    }

    void failNext(final FencegateException cause) {
        waiting.remove().onFailed(cause);
    }

    /** Fails the waiting calls that have a refused grant. */
    void failAll(final Grant refused, final FencegateException cause) {
        for (int count = waiting.size(); count > 0; count--) {
            final WriterCall<?> call = waiting.remove();
            if (isEquivalent(call.grant, refused)) {
                call.onFailed(cause);
            } else {
                waiting.add(call);
            }
        }
    }
}
