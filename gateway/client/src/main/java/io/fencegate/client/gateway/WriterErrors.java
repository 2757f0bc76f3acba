package io.fencegate.client.gateway;

import io.fencegate.client.error.AcknowledgedWritesLostException;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.ForeignWritesException;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.NotOwnerException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.OffsetMismatchException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.client.error.WrongIssuerException;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.Request;
import io.fencegate.client.session.writer.Trim;
import io.fencegate.client.session.writer.WriteOutcome;
import io.fencegate.client.session.writer.WriteWindow;
import io.fencegate.client.session.writer.WriterLife;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;

/** Turns the reason why a writer stopped, or a refusal of one of its writes, into an exception. */
public final class WriterErrors {
    private WriterErrors() {}

    /** Returns why a writer stopped, or null if it has not. */
    public static FencegateException stopCause(final WriterSession writer, final GatewayLink gateway) {
        final WriterLife life = writer.life();
        if (life.stopReason() == null) {
            return null;
        }
        final Grant grant = writer.grant();
        return switch (life.stopReason()) {
            case FENCED, SUPERSEDED, REFUSED ->
                refusal(grant, life.verdict(), life.fenceToken(), life.fenceClientId(), life.proof());
            case ACKNOWLEDGED_WRITES_LOST ->
                new AcknowledgedWritesLostException(
                        grant.resource(),
                        grant.token(),
                        writer.sequenceAcknowledged(),
                        life.opened().sequenceLast());
            case FOREIGN_WRITES ->
                new ForeignWritesException(
                        grant.resource(),
                        grant.token(),
                        writer.sequenceNext() - 1,
                        life.opened().sequenceLast());
            case GATEWAY_WENT_BACK -> gateway.wentBack();
            case TIMED_OUT ->
                life.doubtFirst() == 0
                        ? unsent("writes", grant, gateway)
                        : unanswered(writer, life.doubtFirst(), gateway);
        };
    }

    /** Like {@link #stopCause}, but reports the writes in doubt if a refused open has left any. */
    public static FencegateException doubtOrStopCause(final WriterSession writer, final GatewayLink gateway) {
        final WriterLife life = writer.life();
        final boolean isRefused = life.verdict() != null && life.verdict() != Verdict.OPENED;
        if (!isRefused || life.doubtFirst() <= 0) {
            return stopCause(writer, gateway);
        }
        return new InDoubtException(
                writer.grant().resource(),
                writer.grant().token(),
                life.doubtFirst(),
                life.doubtLast(),
                life.verdict(),
                life.fenceToken(),
                life.fenceClientId());
    }

    /** Returns a timeout before which nothing was sent. {@code what} names what was not sent. */
    public static FencegateException unsent(final String what, final Grant grant, final GatewayLink gateway) {
        return NotReachableException.ofGateway(
                "unreachable=gateway unsent=" + what + " resource=" + grant.resource() + gateway.noLeaderReport(),
                gateway.lastError());
    }

    /** Returns a timeout of the writes from {@code sequence} on, which were sent. */
    public static FencegateException unanswered(
            final WriterSession writer, final long sequence, final GatewayLink gateway) {
        return new WriteUnansweredException(
                writer.grant().resource(),
                writer.grant().token(),
                sequence,
                Math.max(sequence, writer.life().doubtLast()),
                gateway.noLeaderReport(),
                gateway.lastError());
    }

    public static FencegateException tooLarge(final Grant grant, final int length, final GatewayLink gateway) {
        return new RefusedException(
                Verdict.TOO_LARGE,
                grant.resource(),
                grant.token(),
                "length=" + length + " payloadLengthMax=" + gateway.payloadLengthMax());
    }

    public static FencegateException tooLarge(final Grant grant, final Batch batch, final GatewayLink gateway) {
        return new RefusedException(
                Verdict.TOO_LARGE, grant.resource(), grant.token(), batch.excess(gateway.batchPayloadLengthMax()));
    }

    /** Returns the failure of a call that needs offsets at a gateway that has none. */
    public static FencegateException unsupported(final Grant grant) {
        return refusal(grant, Verdict.UNSUPPORTED, 0, 0, 0);
    }

    /** Returns a timeout of a trim that may have been sent. */
    public static FencegateException unansweredTrim(final Grant grant, final Trim trim, final GatewayLink gateway) {
        return new NotReachableException(
                "A trim received no response and may have been accepted: unanswered=trim resource=" + grant.resource()
                        + " before=" + trim.before() + gateway.noLeaderReport() + ". It is safe to repeat it.",
                gateway.lastError());
    }

    /** Returns the refusal of the oldest write of a writer that it did not stop. */
    public static FencegateException refusalOfOldest(final WriterSession writer) {
        final WriteWindow window = writer.window();
        final Grant grant = writer.grant();
        if (window.verdict() != Verdict.OFFSET_MISMATCH) {
            return refusal(grant, window.verdict(), 0, 0, 0);
        }
        final Request request = window.request();
        final long requested = request instanceof Batch batch ? batch.offsetExpected() : WireLimits.NO_OFFSET;
        return new OffsetMismatchException(
                grant.resource(),
                grant.token(),
                request instanceof Trim trim ? trim.before() : requested,
                window.sequenceExpected());
    }

    /** Returns the failure of the oldest write if it is in doubt, as one exception for all records of a batch. */
    public static FencegateException doubtOfOldest(final WriterSession writer, final GatewayLink gateway) {
        final WriteWindow window = writer.window();
        final Verdict verdict = window.verdict();
        if (verdict == null || verdict.isSuccess()) {
            return stopCause(writer, gateway);
        }
        final Grant grant = writer.grant();
        if (window.request() instanceof Trim trim) {
            return InDoubtException.ofTrim(
                    grant.resource(),
                    grant.token(),
                    trim.before(),
                    verdict,
                    window.fenceToken(),
                    window.fenceClientId());
        }
        return new InDoubtException(
                grant.resource(),
                grant.token(),
                window.sequence()
                        - (window.request() == null ? 0 : window.request().count() - 1),
                window.sequence(),
                verdict,
                window.fenceToken(),
                window.fenceClientId());
    }

    /** Returns the failure of the oldest entry, which is a trim that was not accepted. */
    public static FencegateException failureOfTrim(final WriterSession writer, final GatewayLink gateway) {
        final WriteWindow window = writer.window();
        if (window.outcome() == WriteOutcome.TIMED_OUT) {
            return unansweredTrim(writer.grant(), (Trim) window.request(), gateway);
        }
        if (window.outcome() == WriteOutcome.IN_DOUBT) {
            return doubtOfOldest(writer, gateway);
        }
        return writer.life().stopReason() == null ? refusalOfOldest(writer) : stopCause(writer, gateway);
    }

    static FencegateException refusal(
            final Grant grant,
            final Verdict verdict,
            final long fenceToken,
            final long fenceClientId,
            final long proof) {
        return switch (verdict) {
            case STALE_TOKEN ->
                new StaleTokenException(grant.resource(), grant.token(), fenceToken, fenceClientId, proof);
            case NOT_OWNER -> new NotOwnerException(grant.resource(), grant.token(), fenceToken, fenceClientId, proof);
            case WRONG_ISSUER -> new WrongIssuerException(grant.resource(), grant.token(), fenceToken);
            default -> new RefusedException(verdict, grant.resource(), grant.token(), "");
        };
    }
}
