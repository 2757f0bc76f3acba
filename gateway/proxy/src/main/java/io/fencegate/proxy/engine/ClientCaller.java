package io.fencegate.proxy.engine;

import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.WaitCancelledException;
import io.fencegate.client.fetch.PendingFeed;
import io.fencegate.client.fetch.ReadStart;
import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.FeedPage;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.query.HolderQuery;
import io.fencegate.client.query.ListQuery;
import io.fencegate.client.relay.ProxyStatus;
import io.fencegate.client.semaphore.ClaimsQuery;
import io.fencegate.client.semaphore.FreeSlots;
import io.fencegate.client.semaphore.FreeSlotsQuery;
import io.fencegate.client.semaphore.SemaphoreNames;
import io.fencegate.client.session.lease.InspectedLease;
import io.fencegate.client.session.lease.WaiterPage;
import io.fencegate.client.session.writer.Marks;
import io.fencegate.client.session.writer.Trim;
import io.fencegate.codecs.FetchModes;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LastEnd;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.TicketException;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.proxy.backend.AcquireStatus;
import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.backend.Caller;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.backend.Page;
import io.fencegate.proxy.backend.Renewed;
import io.fencegate.proxy.backend.RequestId;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.backend.StoredRecord;
import io.fencegate.proxy.backend.Upstreams;
import io.fencegate.proxy.engine.call.Callbacks;
import io.fencegate.proxy.engine.call.Failures;
import io.fencegate.proxy.engine.call.MemoryBudget;
import io.fencegate.proxy.engine.call.Session;
import io.fencegate.proxy.engine.ids.RequestKey;
import io.fencegate.proxy.engine.lease.AcquireCall;
import io.fencegate.proxy.engine.lease.FreeSlotsCall;
import io.fencegate.proxy.engine.lease.LeaseCommands;
import io.fencegate.proxy.engine.lease.Leases;
import io.fencegate.proxy.engine.lease.RepeatableAcquireCall;
import io.fencegate.proxy.engine.login.ConnectionScope;
import io.fencegate.proxy.engine.login.Logins;
import io.fencegate.proxy.engine.login.PrincipalState;
import io.fencegate.proxy.engine.read.BookmarkReadCall;
import io.fencegate.proxy.engine.read.FeedCall;
import io.fencegate.proxy.engine.read.ListCall;
import io.fencegate.proxy.engine.read.OffsetReadCall;
import io.fencegate.proxy.engine.read.TrimCheckCall;
import io.fencegate.proxy.engine.status.StatusCalls;
import io.fencegate.proxy.engine.write.AppendCall;
import io.fencegate.proxy.engine.write.LeaseWriter;
import io.fencegate.proxy.engine.write.LeaseWriters;
import io.fencegate.proxy.engine.write.RemovalCall;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** The calls of one connection: validates their arguments, and starts them in its principal's session. */
final class ClientCaller implements Caller {
    private final ConnectionScope scope;
    private final Logins logins;
    private final StatusCalls statuses;
    private final Function<Session, Upstreams> servers;
    private final Consumer<ClientCaller> onClosed;

    ClientCaller(
            final PrincipalState principal,
            final Logins logins,
            final StatusCalls statuses,
            final Function<Session, Upstreams> servers,
            final Consumer<ClientCaller> onClosed) {
        this.servers = servers;
        this.scope = new ConnectionScope(principal);
        this.logins = logins;
        this.statuses = statuses;
        this.onClosed = onClosed;
    }

    @Override
    public void login(final String principal, final String secret, final Result<Void> result) {
        scope.track(logins.login(scope, principal, secret, result));
    }

    @Override
    public void status(final Result<ProxyStatus> result) {
        scope.track(statuses.start(scope, result));
    }

    @Override
    public void status(final String principal, final String secret, final Result<ProxyStatus> result) {
        scope.track(statuses.start(scope, principal, secret, result));
    }

    @Override
    public boolean isLoginEnded() {
        return scope.principal().isLoginEnded;
    }

    @Override
    public void acquire(final String name, final long ttlMs, final long waitMs, final Result<Acquired> result) {
        if (checkAcquire(name, ttlMs, waitMs, result)
                && isAdmitted(leases().outsideReleases.refusalOf(name), result)) {
            scope.track(new AcquireCall(scope, leases(), name, ttlMs, waitMs, result));
        }
    }

    @Override
    public void acquire(
            final String name,
            final long ttlMs,
            final long waitMs,
            final RequestId request,
            final long blockMs,
            final Result<AcquireStatus> result) {
        final RequestKey key = checkAcquire(name, ttlMs, waitMs, result) ? keyOf(name, request, result) : null;
        if (key != null) {
            scope.track(new RepeatableAcquireCall(scope, leases(), key, ttlMs, waitMs, blockMs, result));
        }
    }

    @Override
    public void cancel(final String name, final RequestId request, final Result<Void> result) {
        final RequestKey key = checkName(name, result) ? keyOf(name, request, result) : null;
        if (key != null) {
            leases().requests.remove(key, Failures.of(new WaitCancelledException(name)));
            scope.track(LeaseCommands.cancel(scope, leases(), key, result));
        }
    }

    @Override
    public void renew(final String ticket, final long ttlMs, final Result<Renewed> result) {
        final Grant grant = grantOf(ticket, writers().find(ticket), result);
        if (grant != null) {
            scope.track(LeaseCommands.renew(
                    scope, leases(), grant, ttlMs == TTL_OF_TICKET ? grant.ttlMs() : ttlMs, result));
        }
    }

    @Override
    public void release(final String ticket, final long delayMs, final Result<Void> result) {
        final Grant grant = grantOf(ticket, writers().find(ticket), result);
        if (grant != null) {
            scope.track(LeaseCommands.release(scope, leases(), grant, delayMs, Marks.NONE, result));
        }
    }

    @Override
    public void releaseSettled(final String ticket, final Result<Void> result) {
        final Grant grant = grantOf(ticket, writers().find(ticket), result);
        if (grant != null) {
            scope.track(
                    LeaseCommands.release(scope, leases(), grant, 0, writers().settledMark(grant), result));
        }
    }

    @Override
    public void lastEnd(final String ticket, final Result<LastEnd> result) {
        final Grant grant = grantOf(ticket, writers().find(ticket), result);
        if (grant != null) {
            scope.track(LeaseCommands.lastEnd(scope, grant, result));
        }
    }

    @Override
    public void append(
            final String ticket,
            final long offset,
            final List<byte[]> payloads,
            final boolean mayBeResent,
            final Result<Long> result) {
        final LeaseWriter cached = writers().find(ticket);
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
            cached.submit(new AppendCall(scope, grant, offset, payloads, footprint, mayBeResent, result));
        } else {
            writers().submit(new AppendCall(scope, grant, offset, payloads, footprint, mayBeResent, result));
        }
    }

    @Override
    public void get(final String name, final Result<StoredRecord> result) {
        if (checkName(name, result)) {
            scope.track(scope.principal().lastRecords.start(scope, name, result));
        }
    }

    @Override
    public void read(
            final String name,
            final long offset,
            final int count,
            final long blockMs,
            final Result<List<StoredRecord>> result) {
        if (!checkRead(name, count, blockMs, result)) {
            return;
        }
        if (offset < 0 && offset != FIRST_OFFSET && offset != NEXT_OFFSET) {
            result.onFailure(Failures.malformed("An offset cannot be negative: offset=" + offset));
        } else {
            final long special = offset == FIRST_OFFSET ? FetchModes.OFFSET_FIRST : FetchModes.OFFSET_NEXT;
            scope.track(new OffsetReadCall(scope, name, offset < 0 ? special : offset, count, blockMs, result));
        }
    }

    @Override
    public void read(
            final String name, final Bookmark from, final int count, final long blockMs, final Result<Page> result) {
        if (!checkRead(name, count, blockMs, result)) {
            return;
        }
        final ReadStart start;
        try {
            start = ReadStart.of(name, from);
        } catch (final IllegalArgumentException ofAnotherResource) {
            result.onFailure(new Failure(Verdict.MALFORMED.name(), ofAnotherResource.getMessage()));
            return;
        }
        scope.track(new BookmarkReadCall(scope, start, count, blockMs, result));
    }

    @Override
    public void feed(
            final String prefix,
            final FeedBookmark from,
            final int count,
            final long blockMs,
            final Result<FeedPage> result) {
        if (!prefix.isEmpty() && !ResourceName.isValid(prefix)) {
            result.onFailure(Failures.badName("prefix"));
        } else if (!from.position().isFor(prefix)) {
            result.onFailure(Failures.malformed("The bookmark is from the feed of another prefix"));
        } else if (checkPage(count, blockMs, result)) {
            scope.track(new FeedCall(scope, new PendingFeed(prefix, from, count), blockMs, result));
        }
    }

    @Override
    public void trim(final String ticket, final long before, final boolean isForced, final Result<Void> result) {
        if (before < 0) {
            result.onFailure(Failures.malformed("An offset cannot be negative: before=" + before));
        } else if (isForced || before == 0) {
            remove(ticket, new Trim(before), false, result);
        } else {
            final Grant grant = grantOf(ticket, writers().find(ticket), result);
            if (grant != null) {
                final Result<Void> checked =
                        new Callbacks<>(safe -> remove(ticket, new Trim(before), false, result), result::onFailure);
                scope.track(new TrimCheckCall(scope, grant.resource(), before, checked));
            }
        }
    }

    @Override
    public void delete(final String ticket, final boolean isOnce, final Result<Void> result) {
        remove(ticket, null, isOnce, result);
    }

    private void remove(final String ticket, final Trim trim, final boolean isOnce, final Result<Void> result) {
        final Grant grant = grantOf(ticket, writers().find(ticket), result);
        if (grant != null) {
            writers().submit(new RemovalCall(scope, grant, trim, isOnce, result));
        }
    }

    @Override
    public void list(
            final String prefix, final String after, final int count, final Result<List<ResourceInfo>> result) {
        if (checkPage(prefix, after, count, result)) {
            scope.track(new ListCall(scope, prefix, after, count, result));
        }
    }

    @Override
    public void leases(
            final String prefix, final String after, final int count, final Result<List<InspectedLease>> result) {
        if (checkPage(prefix, after, count, result)) {
            scope.track(LeaseCommands.query(scope, new ListQuery(prefix, after, count), result));
        }
    }

    @Override
    public void holder(final String name, final Result<InspectedLease> result) {
        if (checkName(name, result)) {
            scope.track(LeaseCommands.query(
                    scope,
                    new HolderQuery(name),
                    new Callbacks<>(lease -> result.onSuccess(lease.orElse(null)), result::onFailure)));
        }
    }

    @Override
    public void waiters(final String name, final long cursor, final Result<WaiterPage> result) {
        if (checkName(name, result)) {
            scope.track(LeaseCommands.waiters(scope, name, cursor, result));
        }
    }

    @Override
    public void freeSlots(final String name, final int permits, final long blockMs, final Result<FreeSlots> result) {
        if (checkSemaphore(name, result)) {
            final SemaphoreNames names = new SemaphoreNames(name, permits);
            scope.track(
                    blockMs == 0
                            ? LeaseCommands.query(scope, new FreeSlotsQuery(names), result)
                            : new FreeSlotsCall(scope, names, blockMs, result));
        }
    }

    @Override
    public void claims(final String name, final Result<List<Integer>> result) {
        if (checkSemaphore(name, result)) {
            scope.track(LeaseCommands.query(scope, new ClaimsQuery(name), result));
        }
    }

    @Override
    public void label(final String label) {
        scope.label = label;
    }

    private boolean checkSemaphore(final String name, final Result<?> result) {
        return checkName(name, result) && checkName(SemaphoreNames.settingsOf(name), result);
    }

    private static boolean checkPage(final String prefix, final String after, final int count, final Result<?> result) {
        if (!prefix.isEmpty() && !ResourceName.isValid(prefix)) {
            result.onFailure(Failures.badName("prefix"));
        } else if (!after.isEmpty() && !ResourceName.isValid(after)) {
            result.onFailure(Failures.badName("name to continue after"));
        } else if (count < 1 || count > ListCall.COUNT_MAX) {
            result.onFailure(Failures.malformed("The count must be 1 to " + ListCall.COUNT_MAX + ": count=" + count));
        } else {
            return true;
        }
        return false;
    }

    private Leases leases() {
        return scope.principal().leases;
    }

    private LeaseWriters writers() {
        return scope.principal().writers;
    }

    /** Returns false after reporting an invalid name. */
    private static boolean checkName(final String name, final Result<?> result) {
        final boolean isValid = ResourceName.isValid(name);
        if (!isValid) {
            result.onFailure(Failures.badName("name"));
        }
        return isValid;
    }

    /** Returns false after reporting an invalid argument. */
    private static boolean checkAcquire(
            final String name, final long ttlMs, final long waitMs, final Result<?> result) {
        if (!checkName(name, result)) {
            return false;
        }
        final boolean isTtlValid = ttlMs >= LeaseLimits.TTL_MIN_MS && ttlMs <= LeaseLimits.TTL_MAX_MS;
        if (isTtlValid && waitMs >= 0 && waitMs <= LeaseLimits.WAIT_MAX_MS) {
            return true;
        }
        final LeaseVerdict verdict = isTtlValid ? LeaseVerdict.WAIT_OUT_OF_RANGE : LeaseVerdict.TTL_OUT_OF_RANGE;
        result.onFailure(Failures.of(new LeaseRefusedException(verdict, name, 0)));
        return false;
    }

    /** Returns false after reporting an invalid argument. */
    private static boolean checkRead(final String name, final int count, final long blockMs, final Result<?> result) {
        return checkName(name, result) && checkPage(count, blockMs, result);
    }

    private static boolean checkPage(final int count, final long blockMs, final Result<?> result) {
        if (count < 1) {
            result.onFailure(Failures.malformed("The count must be positive: count=" + count));
        } else if (blockMs < 0 || blockMs > LeaseLimits.WAIT_MAX_MS) {
            result.onFailure(Failures.malformed("A read can block for 0 ms to 24 h: blockMs=" + blockMs));
        } else {
            return true;
        }
        return false;
    }

    /** Returns false after reporting a refusal, unless that is null. */
    private static boolean isAdmitted(final Failure refusal, final Result<?> result) {
        if (refusal != null) {
            result.onFailure(refusal);
        }
        return refusal == null;
    }

    /** Returns null after reporting that the principal has used too many IDs. */
    private RequestKey keyOf(final String name, final RequestId request, final Result<?> result) {
        final RequestKey key = RequestKey.of(scope.session.login.principal().name(), name, request);
        return isAdmitted(leases().recentIds.tryUse(key.clientId()), result) ? key : null;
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
    public Upstreams upstreams() {
        return servers.apply(scope.session);
    }

    @Override
    public void close() {
        if (!scope.isClosed()) {
            scope.close();
            onClosed.accept(this);
        }
    }
}
