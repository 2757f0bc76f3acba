package io.fencegate.client.session.engine;

import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LastEnd;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a scheduled job may use a grant that came late. An acquire that was delayed past the end of another
 * host's minimum hold is granted, although that host has run the tick. So the job runs only if no lease of the resource
 * has ended since its call. If the sequencer cannot say, it runs only after a delay that the minimum is meant to cover.
 *
 * <p>Times are those of the monotonic clock. Not thread-safe.
 */
public final class TickCheck {
    /** A delay of up to this part of the minimum counts as skew between the hosts, and costs no query. */
    private static final int UNCHECKED_DIVISOR = 10;

    /** If a lease may have ended meanwhile, a delay of half the minimum is accepted, or of this long if that is more. */
    private static final long INEXACT_MIN_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The same without a response. */
    private static final long UNANSWERED_MIN_NS = TimeUnit.SECONDS.toNanos(1);

    /** Every result but {@link #PENDING} is final. */
    public enum Result {
        PENDING,
        RUN,
        /** The lock was held at some time during the call. */
        TAKEN,
        /** The tick may have run elsewhere. */
        UNKNOWN
    }

    private final Grant grant;
    private final long minimumNs;
    private final long calledNs;
    private final long delayNs;
    private LeaseCommand query;
    private Result result;

    /** {@code calledNs} is when the job asked for the lock, and {@code grantedNs} when the grant arrived. */
    public TickCheck(final Grant grant, final long minimumNs, final long calledNs, final long grantedNs) {
        this.grant = grant;
        this.minimumNs = minimumNs;
        this.calledNs = calledNs;
        this.delayNs = grantedNs - calledNs;
        this.result = minimumNs == 0 || delayNs <= minimumNs / UNCHECKED_DIVISOR ? Result.RUN : Result.PENDING;
    }

    /** Returns whether the grant is so late that the result depends on the previous lease's end. */
    public boolean isPending() {
        return result == Result.PENDING;
    }

    /** Starts the query or applies its response. {@code owner} is woken when the query is done, and may be null. */
    public Result poll(final LeaseEngine engine, final LeaseCommand.Owner owner, final long realNs) {
        if (result != Result.PENDING) {
            return result;
        }
        if (query == null && !engine.session().isFull()) {
            query = LeaseCommand.describeLastEnd(engine.requestIds().next(), grant);
            query.owner(owner);
            engine.start(query, realNs);
        } else if (query != null && query.isDone()) {
            result = decide(query.answer().lastEnd(), realNs - calledNs);
        }
        return result;
    }

    /** {@code last} is null after a timeout or a refusal. */
    Result decide(final LastEnd last, final long elapsedNs) {
        if (last != null && TimeUnit.MILLISECONDS.toNanos(last.agoMs()) >= elapsedNs) {
            return Result.RUN;
        }
        if (last != null && last.isExact()) {
            return Result.TAKEN;
        }
        final long acceptedNs = Math.max(minimumNs / 2, last == null ? UNANSWERED_MIN_NS : INEXACT_MIN_NS);
        return delayNs <= acceptedNs ? Result.RUN : Result.UNKNOWN;
    }

    /** Returns the error message for {@link Result#UNKNOWN}. */
    public String unknownMessage() {
        return "Gave up on a lock that was granted so late that another host may have run this tick:"
                + " unreachable=sequencer resource=" + grant.resource() + " delayMs="
                + TimeUnit.NANOSECONDS.toMillis(delayNs) + " minimumHoldMs=" + TimeUnit.NANOSECONDS.toMillis(minimumNs)
                + ". A minimum hold time of twice the connection's timeout avoids this.";
    }
}
