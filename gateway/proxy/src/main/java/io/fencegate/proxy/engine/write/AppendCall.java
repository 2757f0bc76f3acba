package io.fencegate.proxy.engine.write;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.OffsetMismatchException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.WriterErrors;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.OfferCode;
import io.fencegate.client.session.writer.SessionPort;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.core.grant.Grant;
import io.fencegate.proxy.backend.Caller;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.engine.call.Callbacks;
import io.fencegate.proxy.engine.call.Failures;
import io.fencegate.proxy.engine.call.Scope;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Appends records. One without an offset is sent again only if it is certainly not stored. One with an offset may be
 * sent again until a deletion makes that offset valid again. Its refusal is checked against the log, since it may
 * repeat an append that has succeeded.
 */
public final class AppendCall extends WriterCall<Long> {
    /** Stands for the objects of a call. */
    private static final int OVERHEAD_LENGTH = 128;

    /** Stands for the array of each payload, so that empty ones count too. */
    private static final int PAYLOAD_OVERHEAD_LENGTH = 32;

    private final long offset;
    private final List<byte[]> payloads;
    private final long footprint;
    private final boolean mayBeResent;

    /** Why an earlier attempt may have been stored, or null. */
    private String doubt;

    /** The writer's {@link LeaseWriter#baseOffset base offset} at the latest attempt. */
    private long baseOffset;

    /** Null until it is offered, and for a plain write. */
    private Batch batch;

    /** The caller has taken the footprint from the budget. */
    public AppendCall(
            final Scope scope,
            final Grant grant,
            final long offset,
            final List<byte[]> payloads,
            final long footprint,
            final boolean mayBeResent,
            final Result<Long> result) {
        super(scope, grant, result);
        this.offset = offset;
        this.payloads = payloads;
        this.footprint = footprint;
        this.mayBeResent = mayBeResent;
    }

    public static long footprintOf(final List<byte[]> payloads) {
        long length = OVERHEAD_LENGTH;
        for (int i = 0; i < payloads.size(); i++) {
            length += PAYLOAD_OVERHEAD_LENGTH + payloads.get(i).length;
        }
        return length;
    }

    @Override
    long offer(final WriterSession writer, final GatewayLink gateway, final UnsafeBuffer view) {
        if (doubt != null && baseOffset != owner.baseOffset()) {
            final String reason = doubt + ", and its ticket has deleted the resource";
            fail(Failures.inDoubt("append", grant, reason, "Repeat it only if you sent it after the deletion."));
            return 0;
        }
        baseOffset = owner.baseOffset();
        // After a deletion with sequence d, the base is -d. The sequences below it may have been appends.
        if (mayBeResent && offset != Caller.ANY_OFFSET && baseOffset < -1) {
            final DeletionGuard guard = owner.deletionGuard();
            if (!guard.tryLoad(grant, -baseOffset)) {
                return OfferCode.BACK_PRESSURED;
            }
            final Failure refusal = guard.refusalOf(grant, payloads);
            if (refusal != null) {
                fail(refusal);
                return 0;
            }
        }
        return send(writer, gateway, view);
    }

    private long send(final WriterSession writer, final GatewayLink gateway, final UnsafeBuffer view) {
        final SessionPort port = gateway.portForOffer(writer);
        if (offset == Caller.ANY_OFFSET && payloads.size() == 1) {
            view.wrap(payloads.get(0));
            final long sequence = writer.offer(port, view, 0, view.capacity());
            if (sequence == OfferCode.TOO_LARGE) {
                throw WriterErrors.tooLarge(grant, view.capacity(), gateway);
            }
            return sequence;
        }
        if (batch == null) {
            batch = offset == Caller.ANY_OFFSET
                    ? Batch.of(payloads)
                    : Batch.of(payloads).ifNext(offset);
        }
        final long sequence = writer.offer(port, batch);
        if (sequence == OfferCode.TOO_LARGE) {
            throw WriterErrors.tooLarge(grant, batch, gateway);
        }
        return sequence;
    }

    @Override
    void onAccepted(final long lastOffset) {
        succeed(lastOffset - payloads.size() + 1);
    }

    @Override
    void onRefused(final WriterSession writer) {
        final FencegateException refusal = WriterErrors.refusalOfOldest(writer);
        if (refusal instanceof OffsetMismatchException mismatch
                && (offset < owner.baseOffset() || offset > mismatch.nextOffset() - payloads.size())) {
            fail(refusal);
        } else {
            onFailed(refusal);
        }
    }

    @Override
    void onFailed(final FencegateException cause) {
        final boolean isFinal = cause instanceof OffsetMismatchException || cause instanceof StaleTokenException;
        if (isFinal && offset != Caller.ANY_OFFSET && isAwaited()) {
            final Result<Boolean> check = new Callbacks<>(isStored -> onChecked(isStored, cause), this::fail);
            new RepeatCheck(session, grant, offset, payloads, Failures.of(cause).verdict(), check).start();
        } else if (doubt != null) {
            final String reason =
                    doubt + ", and its retry failed with " + Failures.of(cause).verdict();
            fail(Failures.inDoubt("append", grant, reason, "Repeat it with the same offset."));
        } else {
            fail(cause);
        }
    }

    private void onChecked(final boolean isStored, final FencegateException refusal) {
        if (isStored) {
            succeed(offset);
        } else {
            fail(refusal);
        }
    }

    @Override
    boolean onInDoubt(final String cause) {
        if (offset == Caller.ANY_OFFSET) {
            fail(Failures.inDoubt("append", grant, cause, "Read the log before you repeat it, or give an offset."));
            return false;
        }
        doubt = cause;
        return true;
    }

    @Override
    protected void onEnd() {
        context.appends.giveBack(footprint);
    }
}
