package io.fencegate.proxy.engine.lease;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.gateway.SealRetry;
import io.fencegate.client.session.engine.LeaseMachine;
import io.fencegate.client.session.writer.Marks;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Ticket;
import io.fencegate.proxy.backend.Renewed;
import io.fencegate.proxy.engine.call.Call;
import io.fencegate.proxy.engine.call.Callbacks;
import io.fencegate.proxy.engine.call.Task;
import io.fencegate.proxy.engine.read.NextOffsetCall;
import io.fencegate.proxy.engine.write.OpenCall;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Raises the fence of a lease that was just granted, and renews it for another seal as {@link SealRetry} allows. After a
 * settled release it only reads the next offset, and leaves the open to the first append.
 */
final class FirstOpen extends Task {
    private static final int READ_TIMEOUT_DIVISOR = 10;

    private final Leases leases;
    private final String label;
    private final SealRetry retry;
    private final Consumer<Long> success;
    private final Consumer<FencegateException> failure;
    private final boolean hasMarks;
    private final long mark;
    private Grant grant;
    private long confirmedUntilNs;
    private Call<?> call;

    /** The refusal that a renewal is to follow, or null. */
    private FencegateException refusal;

    /** {@code success} receives the next offset. */
    FirstOpen(
            final Leases leases,
            final LeaseMachine lease,
            final String label,
            final Consumer<Long> success,
            final Consumer<FencegateException> failure) {
        super(leases.session.context);
        this.leases = leases;
        this.label = label;
        this.success = success;
        this.failure = failure;
        retry = new SealRetry(context.callTimeoutNs);
        grant = lease.grant();
        hasMarks = lease.hasMarks(grant);
        mark = lease.markOf(grant);
        confirmedUntilNs = lease.firstSentNs() + TimeUnit.MILLISECONDS.toNanos(lease.remainingMs());
    }

    void start() {
        // The fence of a resource without a record is raised at once, because the gateway may reclaim the old one.
        if (!Marks.hasRecord(mark)
                || !leases.session.client.gatewayLink(grant.resource()).isValid(mark)) {
            open();
            return;
        }
        final NextOffsetCall read = new NextOffsetCall(
                leases.session.background, grant.resource(), new Callbacks<>(this::onNextOffset, unread -> open()));
        // The gateway may serve writers while it refuses or delays readers.
        read.deadlineNs = read.startNs + context.callTimeoutNs / READ_TIMEOUT_DIVISOR;
        call = read;
        read.start();
    }

    private void onNextOffset(final long nextOffset) {
        if (nextOffset == 0) {
            open();
        } else {
            leases.writers.onMarked(grant, mark, nextOffset);
            success.accept(nextOffset);
        }
    }

    private void open() {
        final OpenCall open = new OpenCall(leases.session, grant, label, success, this::onRefused);
        call = open;
        leases.writers.submitFirst(open, hasMarks);
    }

    /** Returns the grant with its latest seal. */
    Grant grant() {
        return grant;
    }

    boolean hasLeaseRunOut() {
        return System.nanoTime() - confirmedUntilNs >= 0;
    }

    void abandon() {
        refusal = null;
        context.scheduler.cancelTimer(this);
        call.abandon();
    }

    private void onRefused(final FencegateException cause) {
        if (retry.shouldRetry(cause, context.nowNs())) {
            refusal = cause;
            wakeBy(context.nowNs() + Math.min(SealRetry.PAUSE_NS, TimeUnit.MILLISECONDS.toNanos(grant.ttlMs()) / 3));
        } else {
            failure.accept(cause);
        }
    }

    @Override
    protected void work(final long nowNs) {
        if (refusal == null) {
            return;
        }
        final FencegateException cause = refusal;
        final long sentNs = System.nanoTime();
        refusal = null;
        call = LeaseCommands.renew(
                leases.session.background,
                leases,
                grant,
                grant.ttlMs(),
                new Callbacks<>(renewed -> onRenewed(renewed, sentNs), unrenewed -> failure.accept(cause)));
    }

    private void onRenewed(final Renewed renewed, final long sentNs) {
        grant = Ticket.parse(renewed.ticket());
        confirmedUntilNs = sentNs + TimeUnit.MILLISECONDS.toNanos(renewed.remainingMs());
        open();
    }
}
