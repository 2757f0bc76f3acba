package io.fencegate.core.lease;

import io.fencegate.core.access.AccessTable;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.Right;
import io.fencegate.core.grant.LastEnd;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.CachedCommandKind;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.core.lease.command.LeasePage;
import io.fencegate.core.lease.command.LeaseResponseSink;
import io.fencegate.core.lease.command.LeaseVisitor;
import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.core.lease.command.WaiterVisitor;
import io.fencegate.core.lease.order.NamePool;
import io.fencegate.core.lease.order.PooledName;
import io.fencegate.core.lease.order.TokenSequence;
import io.fencegate.core.lease.watch.Watch;
import io.fencegate.core.lease.watch.WatchEventSink;
import io.fencegate.core.lease.watch.WatchTable;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;

/**
 * The sequencer's lease state machine: who holds each lease, who waits for it, and the cached responses.
 *
 * <p>Each command gets one response through {@link LeaseResponseSink}. It may also cause responses to clients whose waits it
 * ends. The caller first checks {@link #isOwner}. Then the first match decides:
 * <ol>
 * <li>{@code BAD_NAME}, {@code TTL_OUT_OF_RANGE}, {@code WAIT_OUT_OF_RANGE};
 * <li>{@code NOT_ALLOWED};
 * <li>{@code TOO_MANY_CLIENTS};
 * <li>for a repeated request ID, the latest response to the original, or {@code REQUEST_MISMATCH};
 * <li>{@code REQUEST_TOO_OLD};
 * <li>the command's own rules.
 * </ol>
 *
 * <p>A lease or wait is expired from its deadline on. A command for its resource sees that at once; otherwise
 * {@link #sweep} removes it. The caller runs a short sweep before each command, and sweeps regularly when there are
 * none.
 *
 * <p>Deterministic: the same commands at the same log times give the same responses in the same order, also across a
 * snapshot. No command throws. Log time must never decrease, and the sinks must not call the table. Once the numbers of
 * leases, requests and clients have reached their peak, acquires, renewals, releases and expiries do not allocate. Not
 * thread-safe.
 */
public final class LeaseTable {
    private final LiveLimits limits;
    private final LeaseResponseSink responses;
    private final AccessTable access = new AccessTable();
    private final ResponseCache cache;
    private final Holders holders;
    private final ActiveLeases leases;
    private final WatchTable watches;
    private final Cancellation cancellation;
    private final LongPredicate isConnected;
    private final NamePool names = new NamePool();
    private LeaseTimeSink times = LeaseTimeSink.NONE;

    /**
     * Creates an empty table that hands a lease to the first connected waiter. The others keep their queue positions.
     * If none is connected, the first waiter gets the lease.
     *
     * @param limits the table's limits, which may change
     * @param tokens the source of tokens
     * @param responses receives the responses
     * @param events receives the events for watches
     * @param isConnected tests a client ID; the result must depend only on the log
     */
    public LeaseTable(
            final LiveLimits limits,
            final TokenSequence tokens,
            final LeaseResponseSink responses,
            final WatchEventSink events,
            final LongPredicate isConnected) {
        this.limits = limits;
        this.responses = responses;
        this.isConnected = isConnected;
        cache = new ResponseCache(limits);
        holders = new Holders(cache);
        watches = new WatchTable(limits, access, events);
        leases = new ActiveLeases(tokens, access, cache, watches, responses, isConnected);
        cancellation = new Cancellation(cache, leases);
    }

    /** Sets the receiver of the times of acquires, waits and leases. */
    public void reportTimesTo(final LeaseTimeSink sink) {
        times = sink;
        leases.reportTimesTo(sink);
    }

    /**
     * Acquires a lease. The response is {@code GRANTED}, or if another client holds it, {@code QUEUED} with a wait and
     * {@code DENIED} without. The holder gets its own grant again, extended. The refusals are {@code TOO_MANY_LEASES},
     * {@code TOO_MANY_WAITERS_FOR_RESOURCE}, {@code TOO_MANY_WAITERS} and {@code TOKENS_EXHAUSTED}.
     *
     * <p>A wait ends with a second response to the same request: {@code GRANTED}, {@code WAIT_TIMED_OUT},
     * {@code NOT_ALLOWED} or {@code TOKENS_EXHAUSTED}. A lease granted to a waiter lasts at most
     * {@link LeaseLimits#PUSHED_RUN_MAX_MS} until the holder renews or acquires it.
     *
     * <p>While grants are {@linkplain #withholdUntil withheld}, every resource counts as held, but by nobody.
     *
     * @param command uses the name, {@code ttlMs} and {@code waitMs} (0 for no wait)
     */
    public void acquire(final DecodedCommand command, final long logTimeMs) {
        final ClientEntry client = admit(CachedCommandKind.ACQUIRE, command, logTimeMs);
        if (client == null) {
            return;
        }
        final LeaseEntry lease = leases.findLive(command, logTimeMs);
        final RequestEntry request =
                cache.addRequest(client, CachedCommandKind.ACQUIRE, command, nameOf(command, lease));
        if (lease == null && withheldMs(logTimeMs) > 0) {
            withhold(request, leases.findWithheld(command), logTimeMs);
        } else if (lease == null && isFull()) {
            leases.respond(request, LeaseVerdict.TOO_MANY_LEASES, null, logTimeMs);
        } else if (lease == null) {
            leases.grant(request, logTimeMs);
        } else if (lease.isHeldBy(client)) {
            leases.extend(lease, command.ttlMs(), logTimeMs);
            leases.respond(request, LeaseVerdict.GRANTED, lease, logTimeMs);
        } else if (command.waitMs() == 0) {
            leases.respond(request, LeaseVerdict.DENIED, lease, logTimeMs);
        } else if (refusalOfWait(lease) != null) {
            leases.respond(request, refusalOfWait(lease), lease, logTimeMs);
        } else {
            leases.enqueue(request, lease, logTimeMs);
        }
        cache.touch(client, logTimeMs);
        times.onAcquireDecided();
    }

    /**
     * Extends a lease, and never shortens it. The response is {@code RENEWED}, or {@code LEASE_LOST} with how the lease
     * ended and who holds it now.
     *
     * @param command uses the name, {@code token} and {@code ttlMs}
     */
    public void renew(final DecodedCommand command, final long logTimeMs) {
        final ClientEntry client = admit(CachedCommandKind.RENEW, command, logTimeMs);
        if (client == null) {
            return;
        }
        final LeaseEntry lease = leases.findLive(command, logTimeMs);
        final RequestEntry request = cache.addRequest(client, CachedCommandKind.RENEW, command, nameOf(command, lease));
        if (lease != null && lease.isHeldBy(client, command.token())) {
            leases.extend(lease, command.ttlMs(), logTimeMs);
            leases.respond(request, LeaseVerdict.RENEWED, lease, logTimeMs);
        } else {
            leases.respondLost(request, lease, logTimeMs);
        }
        cache.touch(client, logTimeMs);
    }

    /**
     * Releases a lease, and grants it to the next waiter. The response is {@code RELEASED} or {@code LEASE_LOST}.
     *
     * <p>With a delay, the holder gives the lease up at once, but it ends only after the delay, whatever its deadline
     * was. Until then it can only be revoked: its holder's acquires are treated as another client's, and its renewals and
     * releases get {@code LEASE_LOST}. So no late command changes the time. Watches get {@code RENEWED} with the delay,
     * and {@code RELEASED} at the end.
     *
     * <p>A mark says that no token up to this one can write any more. The resource's next grant {@linkplain #markOf has
     * it}, unless the table has forgotten it by then.
     *
     * @param command uses the name, {@code token}, {@code mark}, and {@code ttlMs} as the delay
     */
    public void release(final DecodedCommand command, final long logTimeMs) {
        final ClientEntry client = admit(CachedCommandKind.RELEASE, command, logTimeMs);
        if (client == null) {
            return;
        }
        final LeaseEntry lease = leases.findLive(command, logTimeMs);
        final RequestEntry request =
                cache.addRequest(client, CachedCommandKind.RELEASE, command, nameOf(command, lease));
        if (lease != null && lease.isHeldBy(client, command.token())) {
            leases.respond(request, LeaseVerdict.RELEASED, lease, logTimeMs);
            if (command.mark() != 0) {
                leases.onSettled(lease, command.mark());
            }
            leases.release(lease, command.ttlMs(), logTimeMs);
        } else {
            leases.respondLost(request, lease, logTimeMs);
        }
        cache.touch(client, logTimeMs);
    }

    /** Returns the mark of the settled release that a live lease has followed, or 0. A sink may call this. */
    public long markOf(final DirectBuffer name, final int offset, final int length, final long token) {
        return leases.markOf(name, offset, length, token);
    }

    /**
     * Cancels a wait. The response is {@code CANCELLED}, after which the acquire's response is {@code WAIT_CANCELLED},
     * or {@code NOT_WAITING}. An acquire that has not arrived yet, but may have been sent before this command, is
     * cancelled too and will never be granted.
     *
     * @param command uses the name and {@code waitRequestId}
     */
    public void cancelWait(final DecodedCommand command, final long logTimeMs) {
        final ClientEntry client = admit(CachedCommandKind.CANCEL_WAIT, command, logTimeMs);
        if (client == null) {
            return;
        }
        final LeaseEntry lease = leases.findLive(command, logTimeMs);
        final RequestEntry request =
                cache.addRequest(client, CachedCommandKind.CANCEL_WAIT, command, nameOf(command, lease));
        if (cache.retired().covers(client.id(), command.waitRequestId())) {
            // That acquire has left no lease. A proxy would take a newer one for its result, and release it.
            leases.respond(request, LeaseVerdict.NOT_WAITING, null, logTimeMs);
        } else if (cancellation.run(request, lease, logTimeMs)) {
            leases.respond(request, LeaseVerdict.CANCELLED, null, logTimeMs);
        } else {
            leases.respond(request, LeaseVerdict.NOT_WAITING, lease, logTimeMs);
        }
        cache.touch(client, logTimeMs);
    }

    /**
     * Revokes any client's lease if the token matches, and grants it to the next waiter. The response is
     * {@code REVOKED} with a fresh token that has no lease, {@code LEASE_LOST} with the current token, or
     * {@code TOKENS_EXHAUSTED}.
     *
     * @param command uses the name and {@code token}
     */
    public void revoke(final DecodedCommand command, final long logTimeMs) {
        final ClientEntry client = admit(CachedCommandKind.REVOKE, command, logTimeMs);
        if (client == null) {
            return;
        }
        final LeaseEntry lease = leases.findLive(command, logTimeMs);
        final RequestEntry request =
                cache.addRequest(client, CachedCommandKind.REVOKE, command, nameOf(command, lease));
        if (lease != null && lease.token() == command.token()) {
            leases.revoke(request, lease, logTimeMs);
        } else {
            leases.respondLost(request, lease, logTimeMs);
        }
        cache.touch(client, logTimeMs);
    }

    /**
     * Raises the token floor above a token that an earlier incarnation of the sequencer issued. The response is
     * {@code FLOOR_RAISED}, or {@code FLOOR_KEPT} if the next token is already higher. The refusals are
     * {@code BAD_SEAL}, {@code TOKENS_EXHAUSTED}, and {@code MALFORMED} for an invalid token.
     *
     * @param kind {@code RAISE_FLOOR}, which has a name and a gateway's proof, or an operator's {@code SET_FLOOR}
     * @param command uses {@code token}
     * @param isProven whether the caller has verified the proof, or trusts the operator
     */
    public void raiseFloor(
            final CachedCommandKind kind, final DecodedCommand command, final boolean isProven, final long logTimeMs) {
        final ClientEntry client = admit(kind, command, logTimeMs);
        if (client == null) {
            return;
        }
        final RequestEntry request = cache.addRequest(client, kind, command, names.copy(command));
        leases.raiseFloor(request, isProven, logTimeMs);
        cache.touch(client, logTimeMs);
    }

    /** Reports who holds the named resource, or refuses with {@code BAD_NAME} or {@code NOT_ALLOWED}. Not cached. */
    public void describe(final DecodedCommand command, final long logTimeMs) {
        final LeaseVerdict error = CommandValidator.validateQuery(Right.WATCH, command, access);
        if (error != null) {
            refuse(command, error);
            return;
        }
        final LeaseEntry lease = leases.findLive(command, logTimeMs);
        if (lease == null) {
            final LeaseEntry queue = leases.findWithheld(command);
            responses.onDescribed(
                    command,
                    0,
                    0,
                    0,
                    withheldMs(logTimeMs),
                    queue == null ? 0 : queue.queue().size());
        } else {
            responses.onDescribed(
                    command,
                    lease.holder().id(),
                    lease.token(),
                    lease.ttlMs(),
                    lease.remainingMs(logTimeMs),
                    lease.queue().size());
        }
    }

    /**
     * Reports when the named resource's last lease ended. It needs the right to acquire, and is not cached. Snapshots do
     * not store the ends, so a restored table may give a less precise result.
     *
     * @return null if the command has been refused with {@code BAD_NAME} or {@code NOT_ALLOWED}
     */
    public LastEnd lastEnd(final DecodedCommand command, final long logTimeMs) {
        final LeaseVerdict error = CommandValidator.validateQuery(Right.ACQUIRE, command, access);
        if (error != null) {
            refuse(command, error);
            return null;
        }
        leases.findLive(command, logTimeMs);
        return leases.recentEnds().of(command, logTimeMs);
    }

    /**
     * Grants no lease before a log time, because the leases of a lost sequencer may last until then. Call it before the
     * first command. Log time advances only with entries, so the caller must sweep regularly until that time.
     */
    public void withholdUntil(final long logTimeMs) {
        leases.withheld().until(logTimeMs);
    }

    /** Sets for how much longer grants are withheld. A delay that has ended does not start again. */
    public void changeWithholding(final long remainingMs, final long logTimeMs) {
        if (withheldMs(logTimeMs) > 0) {
            // An end of 0 stands for no delay, and so for no queues.
            withholdUntil(Math.max(1, logTimeMs + remainingMs));
        }
    }

    /** Returns for how much longer grants are withheld, or 0. */
    public long withheldMs(final long logTimeMs) {
        return leases.withheld().remainingMs(logTimeMs);
    }

    /** Sets the leader's wall-clock time at the current log time. Only {@link #lastEnd} depends on it. */
    public void onClock(final long timestampMs, final long logTimeMs) {
        leases.recentEnds().onClock(timestampMs, logTimeMs);
    }

    /**
     * Starts a watch, whose events go to {@link WatchEventSink}. A repeated request refers to the same watch. The refusals
     * are {@code BAD_NAME}, {@code NOT_ALLOWED} (which also ends the principal's existing watch),
     * {@code REQUEST_MISMATCH}, {@code REQUEST_TOO_OLD} (the watch is bound to a newer session) and
     * {@code TOO_MANY_WATCHES}.
     *
     * @param command its name is the prefix to watch, and may be empty
     * @param sessionId the command's session; session IDs increase
     */
    public void watch(final DecodedCommand command, final long sessionId) {
        final LeaseVerdict invalid = CommandValidator.validateWatch(command, access);
        final LeaseVerdict error = invalid == LeaseVerdict.NOT_ALLOWED && isOwnLease(command) ? null : invalid;
        final LeaseVerdict refusal = error == null ? watches.watch(command, sessionId) : error;
        if (error == LeaseVerdict.NOT_ALLOWED) {
            watches.unwatch(command.clientId(), command.requestId(), command.principal());
        }
        if (refusal != null) {
            refuse(command, refusal);
        }
    }

    /** From feature level 8, a holder may watch its lease's name without the right, and gets only its own events. */
    private boolean isOwnLease(final DecodedCommand command) {
        return access.governsGateways()
                && CommandValidator.validateQuery(Right.ACQUIRE, command, access) == null
                && leases.isHolder(command);
    }

    /**
     * Ends a watch if it exists, or refuses with {@code NOT_ALLOWED} if it is another principal's.
     *
     * @param command its {@code waitRequestId} is the watch's request ID
     */
    public void unwatch(final DecodedCommand command) {
        final long watchRequestId = command.waitRequestId();
        if (watches.unwatch(command.clientId(), watchRequestId, command.principal())) {
            responses.onUnwatched(command.clientId(), command.requestId(), watchRequestId);
        } else {
            refuse(command, LeaseVerdict.NOT_ALLOWED);
        }
    }

    /**
     * Switches to the rules of feature level 7. Idle clients make room for new ones, watches are limited for each client
     * and move to any session, the default limits rise, and new leases have an age.
     */
    public void enableSharedSessions() {
        limits.raiseDefaults();
        leases.timeGrants();
        cache.enableSharedSessions();
        watches.enableSharedSessions();
    }

    /** Ends the watches that one client has in a session. Its leases and waits continue. */
    public void detach(final long clientId, final long sessionId) {
        watches.detach(clientId, sessionId);
    }

    /** Ends the watches of a closed session. Its clients' leases and waits continue. */
    public void endSession(final long sessionId) {
        watches.endSession(sessionId);
    }

    /**
     * Removes expired waits, then expired leases, each in deadline order, and then evicts idle clients. Before a lease
     * expires, the waits at the head of its queue that cannot take it are ended.
     *
     * <p>Each of these steps counts as one unit of work, as does each event sent to a watch, and each other wait that a
     * hand-over skips or satisfies. One step sends a watch at most three events: the end, a grant and a renewal.
     *
     * @param workMax no further step starts once this much work is done
     * @return the work done; less than {@code workMax} if nothing is left to do
     */
    public long sweep(final long logTimeMs, final int workMax) {
        final long before = watches.eventsSent() + leases.handOverWork();
        long ended = 0;
        long work = 0;
        while (work < workMax && sweepOne(logTimeMs)) {
            ended++;
            work = ended + watches.eventsSent() + leases.handOverWork() - before;
        }
        return work;
    }

    /**
     * Lists one page of live leases in name order. Paging to the end visits every lease that is live throughout.
     *
     * @return the name after which the next page starts, valid until the next command; null after the last page
     */
    public DirectBuffer list(final LeasePage page, final long logTimeMs, final LeaseVisitor visitor) {
        return LeaseLister.visit(leases.byName(), page, logTimeMs, visitor);
    }

    /**
     * Lists one page of the named resource's waiters. It needs the right to watch, and is not cached. Paging to the end
     * visits every waiter that waits throughout, once.
     *
     * @param after what the previous page returned, or 0
     * @param visitor has room for at least one waiter
     * @return where the next page starts; 0 after the last page; or -1 if the command has been refused with
     *     {@code BAD_NAME} or {@code NOT_ALLOWED}
     */
    public long listWaiters(
            final DecodedCommand command, final long after, final long logTimeMs, final WaiterVisitor visitor) {
        final LeaseVerdict error = CommandValidator.validateQuery(Right.WATCH, command, access);
        if (error != null) {
            refuse(command, error);
            return -1;
        }
        final LeaseEntry live = leases.findLive(command, logTimeMs);
        final LeaseEntry lease = live != null ? live : leases.findWithheld(command);
        return lease == null ? 0 : LeaseLister.visitWaiters(lease, after, logTimeMs, isConnected, visitor);
    }

    /** Returns the number of leases, including expired ones that have not been swept. */
    public int leases() {
        return leases.leases();
    }

    /** Returns the number of waits, including expired ones that have not been swept. */
    public int waiters() {
        return leases.waits();
    }

    /** Returns the number of semaphores that have a first waiter, who holds a lease and so is not among {@link #waiters}. */
    public int firstWaiters() {
        return leases.firstWaiters();
    }

    /** Returns the length of the longest queue. A queue that no wait has joined lately may be overlooked. */
    public int waitersPerResource() {
        return leases.longestQueue();
    }

    /** Returns the number of clients in the response cache. */
    public int clients() {
        return cache.size();
    }

    /** Returns the number of clients that count towards their limit. */
    public int clientsCounted() {
        return cache.clientsCounted();
    }

    /** Returns the number of watches. */
    public int watches() {
        return watches.size();
    }

    /** Returns the number of watches of the client, or below feature level 7 the session, that has the most. */
    public int watchesPerSession() {
        return watches.mostPerSession();
    }

    /** Returns the number of lease events so far, watched or not. */
    public long revision() {
        return watches.revision();
    }

    /** Visits the watches in the order of their creation. */
    public void forEachWatch(final Consumer<Watch> visitor) {
        watches.forEach(visitor);
    }

    /** Returns the clients' labels and principals. */
    public Holders holders() {
        return holders;
    }

    /** Returns the mutable access rules. */
    public AccessTable access() {
        return access;
    }

    /** Returns the mutable limits. */
    public LiveLimits limits() {
        return limits;
    }

    /** Returns whether a principal may use a client ID. If not, the caller refuses with {@code NOT_ALLOWED}. */
    public boolean isOwner(final Principal principal, final long clientId) {
        final ClientEntry client = cache.find(clientId);
        return client == null || client.principal().equals(principal);
    }

    WatchTable watchTable() {
        return watches;
    }

    ResponseCache cache() {
        return cache;
    }

    ActiveLeases activeLeases() {
        return leases;
    }

    NamePool names() {
        return names;
    }

    /** Returns the client of a new, valid command. For a refusal or a repeat, it responds and returns null. */
    private ClientEntry admit(final CachedCommandKind kind, final DecodedCommand command, final long logTimeMs) {
        final LeaseVerdict error = CommandValidator.validate(kind, command, access);
        if (error != null) {
            return refuse(command, error);
        }
        final ClientEntry known = cache.find(command.clientId());
        final RequestEntry first = known == null ? null : known.find(command.requestId());
        if (first == null
                && kind == CachedCommandKind.ACQUIRE
                && cache.retired().covers(command.clientId(), command.requestId())) {
            return refuse(command, LeaseVerdict.REQUEST_TOO_OLD);
        }
        if (known == null) {
            final ClientEntry client = cache.admit(command, logTimeMs);
            return client == null
                    ? refuse(command, LeaseVerdict.TOO_MANY_CLIENTS)
                    : Holders.labelled(client, kind, command.label());
        }
        if (first == null) {
            return known.hasEvicted(command.requestId())
                    ? refuse(command, LeaseVerdict.REQUEST_TOO_OLD)
                    : Holders.labelled(known, kind, command.label());
        }
        if (!first.isSame(kind, command)) {
            return refuse(command, LeaseVerdict.REQUEST_MISMATCH);
        }
        leases.repeat(first, logTimeMs);
        cache.touch(known, logTimeMs);
        return null;
    }

    /** Denies or queues an acquire while grants are withheld. {@code queue} is null if its resource has no waiter. */
    private void withhold(final RequestEntry request, final LeaseEntry queue, final long logTimeMs) {
        final LeaseVerdict refusal = queue == null && isFull() ? LeaseVerdict.TOO_MANY_LEASES : refusalOfWait(queue);
        if (request.waitMs() == 0) {
            leases.respondWithheld(request, logTimeMs);
        } else if (refusal != null) {
            leases.respond(request, refusal, null, logTimeMs);
        } else {
            leases.enqueue(
                    request, queue != null ? queue : leases.withheld().add(leases.newLease(request.name())), logTimeMs);
        }
    }

    /** Returns the limit that another wait would exceed, or null. {@code lease} is null if there is no queue yet. */
    private LeaseVerdict refusalOfWait(final LeaseEntry lease) {
        if (lease != null && lease.queue().size() >= limits.current().waitersPerResource()) {
            return LeaseVerdict.TOO_MANY_WAITERS_FOR_RESOURCE;
        }
        return leases.waits() >= limits.current().waiters() ? LeaseVerdict.TOO_MANY_WAITERS : null;
    }

    private boolean isFull() {
        return leases.resources() >= limits.current().leases();
    }

    private boolean sweepOne(final long logTimeMs) {
        return leases.expireOneWait(logTimeMs)
                || leases.expireOneLease(logTimeMs)
                || cache.evictOneClient(logTimeMs)
                || cache.forgetOneRetired(logTimeMs);
    }

    private ClientEntry refuse(final DecodedCommand command, final LeaseVerdict verdict) {
        responses.onRefused(command.clientId(), command.requestId(), verdict, 0, 0, LeaseEnd.UNKNOWN);
        return null;
    }

    /** Returns the lease's copy of the command's name, or a new copy if there is no lease. */
    private PooledName nameOf(final DecodedCommand command, final LeaseEntry lease) {
        return lease == null ? names.copy(command) : lease.name();
    }
}
