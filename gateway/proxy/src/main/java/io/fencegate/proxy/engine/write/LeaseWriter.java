package io.fencegate.proxy.engine.write;

import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.WriterErrors;
import io.fencegate.client.session.writer.Marks;
import io.fencegate.client.session.writer.StopReason;
import io.fencegate.client.session.writer.WriterLife;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterState;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.proxy.engine.call.Session;
import io.fencegate.proxy.engine.call.Task;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Runs all of a principal's writes under one token, on a {@link WriterSession} that it replaces as needed: after
 * another process has used the ticket, after a timeout, for a ticket with another seal, which only the gateway can
 * verify, and for another label, because the journal attributes a write to the last open.
 *
 * <p>An idle session is closed after a while. If the resource has no record, it stays open for as long as the lease may
 * live, because the gateway could otherwise reclaim the fence.
 */
public final class LeaseWriter extends Task {
    /** The limit on sessions in a row that lose the resource to another user of the ticket. */
    private static final int TAKEOVERS_MAX = 16;

    private static final long BACKOFF_FIRST_NS = TimeUnit.MICROSECONDS.toNanos(250);
    private static final long BACKOFF_MAX_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Covers a renewal that is on its way. */
    private static final long LEASE_MARGIN_NS = TimeUnit.SECONDS.toNanos(1);

    /** The state machine never gives up: deadlines are applied here. */
    private static final long NO_TIMEOUT_NS = Long.MAX_VALUE / 4;

    final LeaseWriters.Key key;

    /** Whether this proxy has acquired the lease, from a sequencer that accepts a settled release. */
    boolean maySettle;

    private final WriteQueue queue = new WriteQueue();
    private final Session session;
    private final LeaseWriters writers;
    private final GatewayLink gateway;

    /** Null while the resource is not open. */
    private WriterSession writer;

    /** Null until the token has deleted records and appends again. */
    private DeletionGuard deletionGuard;

    private Grant confirmed;
    private String ticket;

    /** That of the call whose turn it is or last was. */
    private String label;

    /** Names the gateway's run in which the earlier holders are known to be fenced, or is {@link Marks#NONE}. */
    private long mark;

    /** The next offset at the grant if the open was skipped. */
    private long offsetAtGrant;

    private boolean hasHadWriter;
    private long usedNs;
    private long leaseEndNs;
    private long reopenNs;
    private int takeovers;
    private boolean isEmptyResource;
    private boolean hasLeaseEnded;
    private boolean isClosed;

    LeaseWriter(final Session session, final LeaseWriters writers, final LeaseWriters.Key key) {
        super(session.context);
        this.session = session;
        this.writers = writers;
        this.key = key;
        gateway = session.client.gatewayLink(key.resource());
    }

    /** Returns the grant that the gateway has last opened or the sequencer renewed, or null. */
    public Grant confirmed() {
        return confirmed;
    }

    DeletionGuard deletionGuard() {
        if (deletionGuard == null) {
            deletionGuard = new DeletionGuard(session, this::wake);
        }
        return deletionGuard;
    }

    boolean isIdle() {
        return queue.isEmpty();
    }

    /** Queues a call, and sends it at once if the resource is open. */
    public void submit(final WriterCall<?> call) {
        call.owner = this;
        queue.add(call);
        usedNs = call.startNs;
        extendLease(call.startNs, call.grant.ttlMs());
        if (writer == null || writer.life().state() != WriterState.OPEN || call instanceof OpenCall) {
            wake();
            return;
        }
        final boolean isOutermost = session.thread.enter();
        try {
            queue.fillWindow(writer, gateway, writers.view);
        } finally {
            session.thread.exit(isOutermost);
        }
        if (queue.hasOffered()) {
            wakeBy(queue.deadlineNs());
        } else {
            wake();
        }
    }

    void onRenewed(final Grant grant, final long remainingMs) {
        hasLeaseEnded = false;
        extendLease(context.nowNs(), remainingMs);
        confirm(grant);
        if (writer != null && writer.life().opened() != null) {
            writer.onRenewed(grant);
        }
        wake();
    }

    void onMarked(final Grant grant, final long grantMark, final long nextOffset) {
        maySettle = true;
        if (!hasHadWriter) {
            mark = grantMark;
            offsetAtGrant = nextOffset;
        }
        onRenewed(grant, grant.ttlMs());
    }

    long settledMark() {
        return maySettle && isIdle() ? mark : Marks.NONE;
    }

    /** Each record of a token takes a sequence and an offset, so none is below this. Only a deletion changes it. */
    long baseOffset() {
        return writer.life().opened() == null ? offsetAtGrant : writer.offsetNext() - writer.sequenceAcknowledged();
    }

    void onFoundEmpty() {
        isEmptyResource = true;
        wake();
    }

    void onLeaseEnded() {
        hasLeaseEnded = true;
        wake();
    }

    private void extendLease(final long nowNs, final long ttlMs) {
        final long ttlNs = TimeUnit.MILLISECONDS.toNanos(Math.min(ttlMs, LeaseLimits.TTL_MAX_MS));
        leaseEndNs = Math.max(leaseEndNs, nowNs + ttlNs + LEASE_MARGIN_NS);
    }

    @Override
    protected void work(final long nowNs) {
        if (isClosed) {
            return;
        }
        final boolean isOutermost = session.thread.enter();
        try {
            if (writer != null) {
                takeOutcomes(nowNs);
            }
            if (writer != null && !writer.life().isActive()) {
                onStopped(nowNs);
            }
            queue.expire(nowNs, gateway);
            openAndOffer(nowNs);
            schedule(nowNs);
        } finally {
            session.thread.exit(isOutermost);
        }
    }

    private void takeOutcomes(final long nowNs) {
        if (queue.takeOutcomes(writer)) {
            takeovers = 0;
        }
        if (queue.hasOffered() && nowNs >= queue.deadlineNs()) {
            queue.withdraw(writer);
        }
        if (writer.life().state() != WriterState.OPEN) {
            return;
        }
        if (writer.offsetNext() < 0 && !queue.hasOffered()) {
            queue.failAll(writer.grant(), WriterErrors.unsupported(writer.grant()));
            confirm(null);
            closeWriter(false);
            return;
        }
        isEmptyResource = writer.offsetNext() == 0;
        mark = Marks.of(writer.life().identity(), !isEmptyResource);
        if (confirmed == null || !WriteQueue.isEquivalent(confirmed, writer.grant())) {
            confirm(writer.grant());
        }
    }

    private void onStopped(final long nowNs) {
        final WriterLife life = writer.life();
        final StopReason reason = life.stopReason();
        final Grant grant = writer.grant();
        final boolean hasCalls = queue.next() != null;
        if (!hasCalls && (reason == StopReason.ACKNOWLEDGED_WRITES_LOST || reason == StopReason.GATEWAY_WENT_BACK)) {
            // The holder's next call reports it.
            return;
        }
        final boolean isTakenOver = reason == StopReason.FOREIGN_WRITES
                || reason == StopReason.SUPERSEDED
                        && (life.fenceClientId() == 0 || life.fenceClientId() == grant.clientId());
        if (isTakenOver) {
            // The other process keeps the fence now.
            isEmptyResource = false;
            backOff(nowNs, hasCalls);
        } else if (reason != StopReason.TIMED_OUT) {
            queue.failAll(grant, WriterErrors.stopCause(writer, gateway));
            if (confirmed != null && WriteQueue.isEquivalent(confirmed, grant)) {
                confirm(null);
            }
        }
        closeWriter(false);
    }

    /** Two proxies that reopen at once could keep taking the resource from each other before either has written. */
    private void backOff(final long nowNs, final boolean hasCalls) {
        if (hasCalls && takeovers == TAKEOVERS_MAX) {
            takeovers = 0;
            queue.failNext(WriterErrors.stopCause(writer, gateway));
        } else if (hasCalls && takeovers++ > 0) {
            reopenNs = nowNs
                    + ThreadLocalRandom.current().nextLong(Math.min(BACKOFF_FIRST_NS << takeovers, BACKOFF_MAX_NS));
        }
    }

    private void openAndOffer(final long nowNs) {
        if (writer != null) {
            queue.fillWindow(writer, gateway, writers.view);
            writer.recycleWindow();
        }
        final WriterCall<?> next = queue.next();
        final Grant wanted = next != null ? next.grant : keepsFence(nowNs) ? confirmed : null;
        label = next != null ? next.label : label;
        if (writer != null && !queue.hasOffered()) {
            if (wanted != null && !isWriterFor(wanted)) {
                closeWriter(keepsFence(nowNs));
            } else if (wanted == null && nowNs >= closeNs()) {
                closeWriter(false);
            }
        }
        if (writer == null && wanted != null && nowNs >= reopenNs) {
            writer = gateway.open(wanted, writers.windows, NO_TIMEOUT_NS);
            writer.label(label);
            writer.observe(this::wake);
            if (mark != Marks.NONE && !hasHadWriter) {
                writer.allowWriteWithOpen(mark);
                queue.fillWindow(writer, gateway, writers.view);
            }
            hasHadWriter = true;
        }
    }

    private boolean isWriterFor(final Grant grant) {
        return WriteQueue.isEquivalent(grant, writer.grant()) && Objects.equals(label, writer.label());
    }

    private boolean keepsFence(final long nowNs) {
        return isEmptyResource && mayBeHeld(nowNs);
    }

    private boolean mayBeHeld(final long nowNs) {
        return confirmed != null && !hasLeaseEnded && nowNs < leaseEndNs;
    }

    /** Returns when the idle session is closed. */
    private long closeNs() {
        if (confirmed == null || hasLeaseEnded) {
            return 0;
        }
        if (isEmptyResource || !writer.life().isActive()) {
            return leaseEndNs;
        }
        return writer.life().opened() == null ? 0 : usedNs + context.limits.idleNs();
    }

    private void schedule(final long nowNs) {
        if (writer == null && nowNs < reopenNs) {
            wakeBy(reopenNs);
        }
        if (!queue.isEmpty()) {
            wakeBy(queue.deadlineNs());
        } else if (writer != null) {
            wakeBy(closeNs());
        } else if (mayBeHeld(nowNs)) {
            wakeBy(leaseEndNs);
        } else {
            close();
        }
    }

    private void confirm(final Grant grant) {
        if (!Objects.equals(grant, confirmed)) {
            final String before = ticket;
            confirmed = grant;
            ticket = grant == null ? null : Ticket.format(grant);
            writers.onConfirmed(this, before, ticket);
        }
    }

    private void closeWriter(final boolean keepsFence) {
        gateway.close(writer, keepsFence);
        writer.recycleWindow();
        writer = null;
    }

    /** Closes an idle writer, and removes it from the cache. */
    void close() {
        final boolean isOutermost = session.thread.enter();
        try {
            if (writer != null) {
                closeWriter(false);
            }
        } finally {
            session.thread.exit(isOutermost);
        }
        isClosed = true;
        confirm(null);
        context.scheduler.cancelTimer(this);
        writers.onClosed(this);
    }
}
