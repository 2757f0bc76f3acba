package io.fencegate.proxy.engine;

import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.client.session.writer.Trim;
import io.fencegate.codecs.FetchModes;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.TicketException;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.backend.Caller;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.backend.Renewed;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.backend.StoredRecord;
import java.util.List;
import java.util.function.Consumer;

/** The calls of one connection: validates their arguments, and starts them in its principal's session. */
final class ClientCaller implements Caller {
    private final Scope scope;
    private final Logins logins;
    private final Consumer<ClientCaller> onClosed;

    ClientCaller(final Session session, final Logins logins, final Consumer<ClientCaller> onClosed) {
        this.scope = new Scope(session);
        this.logins = logins;
        this.onClosed = onClosed;
        session.onConnected();
    }

    @Override
    public void login(final String principal, final String secret, final Result<Void> result) {
        scope.track(logins.login(scope, principal, secret, result));
    }

    @Override
    public void acquire(final String name, final long ttlMs, final long waitMs, final Result<Acquired> result) {
        if (!checkName(name, result)) {
            return;
        }
        if (ttlMs < LeaseLimits.TTL_MIN_MS || ttlMs > LeaseLimits.TTL_MAX_MS) {
            result.onFailure(Failures.of(new LeaseRefusedException(LeaseVerdict.TTL_OUT_OF_RANGE, name, 0)));
        } else if (waitMs < 0 || waitMs > LeaseLimits.WAIT_MAX_MS) {
            result.onFailure(Failures.of(new LeaseRefusedException(LeaseVerdict.WAIT_OUT_OF_RANGE, name, 0)));
        } else {
            final Failure refusal = scope.session.outsideReleases.refusalOf(name);
            if (refusal == null) {
                scope.track(new AcquireCall(scope, name, ttlMs, waitMs, result));
            } else {
                result.onFailure(refusal);
            }
        }
    }

    @Override
    public void renew(final String ticket, final Result<Renewed> result) {
        final Grant grant = grantOf(ticket, scope.session.writers.find(ticket), result);
        if (grant != null) {
            scope.track(LeaseCommands.renew(scope, grant, result));
        }
    }

    @Override
    public void release(final String ticket, final Result<Void> result) {
        final Grant grant = grantOf(ticket, scope.session.writers.find(ticket), result);
        if (grant != null) {
            scope.track(LeaseCommands.release(scope, grant, result));
        }
    }

    @Override
    public void append(final String ticket, final long offset, final List<byte[]> payloads, final Result<Long> result) {
        final LeaseWriter cached = scope.session.writers.find(ticket);
        final Grant grant = grantOf(ticket, cached, result);
        if (grant == null) {
            return;
        }
        final MemoryBudget budget = scope.session.context.appends;
        final long footprint = AppendCall.footprintOf(payloads);
        if (offset < ANY_OFFSET) {
            result.onFailure(Failures.malformed("An offset cannot be negative: offset=" + offset));
        } else if (payloads.isEmpty()) {
            result.onFailure(Failures.malformed("An append needs at least one payload"));
        } else if (!budget.tryTake(footprint)) {
            result.onFailure(budget.overloaded());
        } else if (cached != null) {
            cached.submit(new AppendCall(scope, grant, offset, payloads, footprint, result));
        } else {
            scope.session.writers.submit(new AppendCall(scope, grant, offset, payloads, footprint, result));
        }
    }

    @Override
    public void get(final String name, final Result<StoredRecord> result) {
        if (checkName(name, result)) {
            scope.track(scope.session.lastRecords.start(scope, name, result));
        }
    }

    @Override
    public void read(
            final String name,
            final long offset,
            final int count,
            final long blockMs,
            final Result<List<StoredRecord>> result) {
        if (!checkName(name, result)) {
            return;
        }
        if (offset < 0 && offset != FIRST_OFFSET && offset != NEXT_OFFSET) {
            result.onFailure(Failures.malformed("An offset cannot be negative: offset=" + offset));
        } else if (count < 1) {
            result.onFailure(Failures.malformed("The count must be positive: count=" + count));
        } else if (blockMs < 0 || blockMs > LeaseLimits.WAIT_MAX_MS) {
            result.onFailure(Failures.malformed("A read can block for 0 ms to 24 h: blockMs=" + blockMs));
        } else {
            final long special = offset == FIRST_OFFSET ? FetchModes.OFFSET_FIRST : FetchModes.OFFSET_NEXT;
            scope.track(new ReadCall(scope, name, offset < 0 ? special : offset, count, blockMs, result));
        }
    }

    @Override
    public void trim(final String ticket, final long before, final boolean isForced, final Result<Void> result) {
        if (before < 0) {
            result.onFailure(Failures.malformed("An offset cannot be negative: before=" + before));
        } else if (isForced || before == 0) {
            remove(ticket, new Trim(before), result);
        } else {
            final Grant grant = grantOf(ticket, scope.session.writers.find(ticket), result);
            if (grant != null) {
                final Result<Void> checked =
                        new Callbacks<>(safe -> remove(ticket, new Trim(before), result), result::onFailure);
                scope.track(new TrimCheckCall(scope, grant.resource(), before, checked));
            }
        }
    }

    @Override
    public void delete(final String ticket, final Result<Void> result) {
        remove(ticket, null, result);
    }

    private void remove(final String ticket, final Trim trim, final Result<Void> result) {
        final Grant grant = grantOf(ticket, scope.session.writers.find(ticket), result);
        if (grant != null) {
            scope.session.writers.submit(new RemovalCall(scope, grant, trim, result));
        }
    }

    @Override
    public void list(
            final String prefix, final String after, final int count, final Result<List<ResourceInfo>> result) {
        if (!prefix.isEmpty() && !ResourceName.isValid(prefix)) {
            result.onFailure(Failures.badName("prefix"));
        } else if (!after.isEmpty() && !ResourceName.isValid(after)) {
            result.onFailure(Failures.badName("name to continue after"));
        } else if (count < 1 || count > ListCall.COUNT_MAX) {
            result.onFailure(Failures.malformed("The count must be 1 to " + ListCall.COUNT_MAX + ": count=" + count));
        } else {
            scope.track(new ListCall(scope, prefix, after, count, result));
        }
    }

    @Override
    public void holder(final String name, final Result<LeaseState> result) {
        if (checkName(name, result)) {
            scope.track(LeaseCommands.describe(scope, name, result));
        }
    }

    /** Returns false after reporting an invalid name. */
    private static boolean checkName(final String name, final Result<?> result) {
        final boolean isValid = ResourceName.isValid(name);
        if (!isValid) {
            result.onFailure(Failures.badName("name"));
        }
        return isValid;
    }

    /** Returns null after reporting an invalid ticket. */
    private static Grant grantOf(final String ticket, final LeaseWriter cached, final Result<?> result) {
        try {
            return cached == null ? Ticket.parse(ticket) : cached.confirmed();
        } catch (final TicketException invalid) {
            result.onFailure(new Failure(Failures.BAD_TICKET, "Invalid ticket (" + invalid.getMessage() + ")."));
            return null;
        }
    }

    @Override
    public void close() {
        if (!scope.isClosed()) {
            scope.close();
            scope.session.onDisconnected();
            onClosed.accept(this);
        }
    }
}
