package io.fencegate.core.lease;

import io.fencegate.core.access.AccessTable;
import io.fencegate.core.access.Right;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseEventKind;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.core.lease.command.LeaseResponseSink;
import io.fencegate.core.lease.order.ExpiryQueue;
import io.fencegate.core.lease.order.IntrusiveList;
import io.fencegate.core.lease.order.NameTree;
import io.fencegate.core.lease.order.PooledName;
import io.fencegate.core.lease.order.TokenSequence;
import io.fencegate.core.lease.watch.WatchTable;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The leases and their wait queues. Starts and ends leases and waits, hands an ended lease to the next waiter, and
 * publishes the events. Each response is cached before it is sent.
 *
 * <p>Entries are pooled, so it allocates only when the number of leases grows past its previous peak. Not thread-safe.
 */
final class ActiveLeases {
    private static final int ORDER_BITS_PER_MS = 16;

    private final TokenSequence tokens;
    private final AccessTable access;
    private final ResponseCache cache;
    private final LeaseResponseSink responses;
    private final WatchTable watches;
    private final LongPredicate isConnected;
    private final NameTree<LeaseEntry> leases = new NameTree<>();
    private final IntrusiveList<LeaseEntry> leasesFree = new IntrusiveList<>();
    private final ExpiryQueue<LeaseEntry> leasesByDeadline = new ExpiryQueue<>();
    private final ExpiryQueue<RequestEntry> waitsByDeadline = new ExpiryQueue<>();
    private final UnsafeBuffer lookupKey = new UnsafeBuffer(new byte[0]);
    private final RecentEnds recentEnds = new RecentEnds();
    private final WithheldGrants withheld = new WithheldGrants();
    private final FirstWaiters firstWaiters = new FirstWaiters(leases);
    private final SettledNames settled;
    private long waitOrderLast;
    private LeaseEntry mostWanted;
    private long handOverWork;
    private boolean areGrantsTimed;
    private LeaseTimeSink times = LeaseTimeSink.NONE;

    ActiveLeases(
            final TokenSequence tokens,
            final AccessTable access,
            final ResponseCache cache,
            final WatchTable watches,
            final LeaseResponseSink responses,
            final LongPredicate isConnected) {
        this.isConnected = isConnected;
        this.tokens = tokens;
        this.access = access;
        this.cache = cache;
        this.watches = watches;
        this.responses = responses;
        settled = new SettledNames(tokens);
    }

    void reportTimesTo(final LeaseTimeSink sink) {
        times = sink;
    }

    /** Keeps the time of each later grant. */
    void timeGrants() {
        areGrantsTimed = true;
    }

    /** Returns the live lease of a command's resource, or null. An expired lease is ended first, and a withheld one granted. */
    LeaseEntry findLive(final DecodedCommand command, final long logTimeMs) {
        lookupKey.wrap(command.nameBuffer(), command.nameOffset(), command.nameLength());
        final LeaseEntry lease = leases.find(lookupKey);
        final LeaseEntry entry = lease != null ? lease : withheld.findDue(lookupKey, logTimeMs);
        return entry != null && survivesExpiry(entry, logTimeMs) ? entry : null;
    }

    /** Returns whether a command's client has the lease of its resource, which may be overdue. */
    boolean isHolder(final DecodedCommand command) {
        lookupKey.wrap(command.nameBuffer(), command.nameOffset(), command.nameLength());
        final LeaseEntry lease = leases.find(lookupKey);
        return lease != null && lease.holder().id() == command.clientId();
    }

    /** Returns the queue that a command's resource has while grants are withheld, or null. */
    LeaseEntry findWithheld(final DecodedCommand command) {
        lookupKey.wrap(command.nameBuffer(), command.nameOffset(), command.nameLength());
        return withheld.queues().find(lookupKey);
    }

    /** Responds with {@code DENIED}, without a holder and with the time until grants start. */
    void respondWithheld(final RequestEntry request, final long logTimeMs) {
        request.setResponse(LeaseVerdict.DENIED).withDeadline(0, withheld.endMs());
        cache.onResponded(request);
        sendResponse(request, logTimeMs);
    }

    /** Grants a resource that has no lease. */
    void grant(final RequestEntry request, final long logTimeMs) {
        final long token = tokens.next();
        if (token == TokenSequence.EXHAUSTED) {
            respond(request, LeaseVerdict.TOKENS_EXHAUSTED, null, logTimeMs);
            return;
        }
        final LeaseEntry lease = newLease(request.name());
        lease.start(request.client(), token, request.ttlMs(), logTimeMs + request.ttlMs(), grantTime(logTimeMs));
        lease.mark(settled.take(lease.name()));
        add(lease);
        publishEvent(LeaseEventKind.GRANTED, lease, logTimeMs);
        respond(request, LeaseVerdict.GRANTED, lease, logTimeMs);
    }

    /** Extends a lease to a full TTL from now. */
    void extend(final LeaseEntry lease, final long ttlMs, final long logTimeMs) {
        if (lease.extend(ttlMs, ttlMs, logTimeMs)) {
            onDeadlineMoved(lease, logTimeMs);
        }
    }

    /** Notes that a lease, which is about to be released, is settled. */
    void onSettled(final LeaseEntry lease, final long mark) {
        settled.add(lease.name(), lease.token(), mark);
    }

    /** Returns the mark of a lease, or 0 if it has none or has ended. */
    long markOf(final DirectBuffer name, final int offset, final int length, final long token) {
        lookupKey.wrap(name, offset, length);
        final LeaseEntry lease = leases.find(lookupKey);
        return lease != null && lease.token() == token ? lease.mark() : 0;
    }

    /** Ends a lease now, or after a delay. */
    void release(final LeaseEntry lease, final long delayMs, final long logTimeMs) {
        if (delayMs == 0) {
            end(lease, LeaseEnd.RELEASED, logTimeMs);
        } else {
            lease.releaseAt(logTimeMs + delayMs);
            onDeadlineMoved(lease, logTimeMs);
        }
    }

    /** Appends a request to a lease's queue, and responds with {@code QUEUED}. */
    void enqueue(final RequestEntry request, final LeaseEntry lease, final long logTimeMs) {
        // A snapshot lacks the orders of ended waits. With the time, all nodes still agree, as a page's cursor needs.
        final long order = Math.max(waitOrderLast + 1, areGrantsTimed ? logTimeMs << ORDER_BITS_PER_MS : 0);
        add(request, lease, logTimeMs + request.waitMs(), order);
        responses.onQueued(request.client().id(), request.id(), lease.queue().size());
    }

    /** Returns the length of the longest queue, as of the last wait that joined one. It is for monitoring only. */
    int longestQueue() {
        return Math.max(mostWanted == null ? 0 : waitersOf(mostWanted), Math.min(1, firstWaiters.count()));
    }

    private static int waitersOf(final LeaseEntry lease) {
        return lease.queue().size() + (lease.isOfFirstWaiter() ? 1 : 0);
    }

    /** Cancels a wait. If it has already expired, times it out and returns false. */
    boolean cancel(final RequestEntry wait, final long logTimeMs) {
        if (wait.isExpired(logTimeMs)) {
            timeOut(wait, logTimeMs);
            return false;
        }
        abandon(wait, LeaseVerdict.WAIT_CANCELLED, wait.lease(), logTimeMs);
        return true;
    }

    /** Revokes a lease. The requester gets a higher token, which has no lease. */
    void revoke(final RequestEntry request, final LeaseEntry lease, final long logTimeMs) {
        final long token = tokens.next();
        if (token == TokenSequence.EXHAUSTED) {
            respond(request, LeaseVerdict.TOKENS_EXHAUSTED, lease, logTimeMs);
            return;
        }
        request.setResponse(LeaseVerdict.REVOKED).withLease(lease.holder().id(), token);
        cache.onResponded(request);
        sendResponse(request, logTimeMs);
        end(lease, LeaseEnd.REVOKED, logTimeMs);
    }

    /**
     * Ends a lease and grants it to the next waiter. Waits at the head of the queue that cannot take it are refused.
     *
     * @return whether the lease continues with a new holder
     */
    private boolean end(final LeaseEntry lease, final LeaseEnd end, final long logTimeMs) {
        final long endMs = Math.min(lease.deadlineMs(), logTimeMs);
        if (lease.grantedMs() != LeaseEntry.TIME_UNKNOWN) {
            times.onLeaseEnded(lease.ageMs(endMs));
            if (lease.isOfFirstWaiter()) {
                times.onWaitEnded(lease.ageMs(endMs));
            }
        }
        firstWaiters.onEnded(lease);
        recentEnds.add(lease.name(), endMs, end != LeaseEnd.RELEASED || lease.isReleased());
        watches.publish(
                switch (end) {
                    case RELEASED -> LeaseEventKind.RELEASED;
                    case REVOKED -> LeaseEventKind.REVOKED;
                    default -> LeaseEventKind.EXPIRED;
                },
                lease.holder().id(),
                lease.token(),
                0,
                lease.name());
        lease.holder().leaseEnded(lease.token(), end);
        cache.touch(lease.holder(), logTimeMs);
        return passOn(lease, logTimeMs);
    }

    /** Grants a resource without a holder to its next waiter, or else removes it. Returns whether it was granted. */
    private boolean passOn(final LeaseEntry lease, final long logTimeMs) {
        for (RequestEntry head = lease.queue().first();
                head != null;
                head = lease.queue().first()) {
            if (!refuseIfIneligible(head, lease, logTimeMs)) {
                handOver(lease, successor(lease, logTimeMs), logTimeMs);
                return true;
            }
        }
        leases.remove(lease);
        leasesByDeadline.remove(lease);
        lease.clear();
        leasesFree.push(lease);
        return false;
    }

    /** Sends a request's response again. For a wait, any expiry of the lease or the wait is applied first. */
    void repeat(final RequestEntry request, final long logTimeMs) {
        if (!request.isQueued()) {
            sendResponse(request, logTimeMs);
            return;
        }
        survivesExpiry(request.lease(), logTimeMs);
        if (request.isQueued()) { // Otherwise the expiry has just sent its response.
            if (request.isExpired(logTimeMs)) {
                timeOut(request, logTimeMs);
            } else {
                sendResponse(request, logTimeMs);
            }
        }
    }

    /** Times out the wait that expired first. Returns false if none has expired. */
    boolean expireOneWait(final long logTimeMs) {
        final RequestEntry wait = waitsByDeadline.firstExpired(logTimeMs);
        if (wait == null) {
            return false;
        }
        timeOut(wait, logTimeMs);
        return true;
    }

    /**
     * Ends the lease that expired first, or else the wait at the head of its queue if that cannot take it. The end of
     * the grant delay counts as an expiry for each queue. Returns false if no lease has expired.
     */
    boolean expireOneLease(final long logTimeMs) {
        final LeaseEntry due = withheld.firstDue(logTimeMs);
        final LeaseEntry lease = due != null ? due : leasesByDeadline.firstExpired(logTimeMs);
        if (lease == null) {
            return false;
        }
        final RequestEntry head = lease.queue().first();
        if (head == null || !refuseIfIneligible(head, lease, logTimeMs)) {
            endAtDeadline(lease, logTimeMs);
        } else {
            removeIfUnused(lease);
        }
        return true;
    }

    /** Caches and sends a request's final response, which reports the given lease unless that is null. */
    void respond(final RequestEntry request, final LeaseVerdict verdict, final LeaseEntry lease, final long logTimeMs) {
        request.setResponse(verdict);
        if (lease != null) {
            request.withLease(lease.holder().id(), lease.token()).withDeadline(lease.ttlMs(), lease.deadlineMs());
        }
        cache.onResponded(request);
        sendResponse(request, logTimeMs);
    }

    /** Responds with {@code LEASE_LOST}: how the client's lease ended, and who holds the resource now. */
    void respondLost(final RequestEntry request, final LeaseEntry lease, final long logTimeMs) {
        final boolean isReleased =
                lease != null && lease.holder() == request.client() && lease.token() == request.token();
        request.setResponse(LeaseVerdict.LEASE_LOST)
                .withEnd(
                        isReleased
                                ? LeaseEnd.RELEASED
                                : request.client().ended().of(request.token()));
        if (lease != null) {
            request.withLease(lease.holder().id(), lease.token());
        }
        cache.onResponded(request);
        sendResponse(request, logTimeMs);
    }

    /** Raises the token floor above the request's token if that is proven and necessary, and responds. */
    void raiseFloor(final RequestEntry request, final boolean isProven, final long logTimeMs) {
        final LeaseVerdict verdict = isProven ? tokens.raiseAbove(request.token()) : LeaseVerdict.BAD_SEAL;
        request.setResponse(verdict);
        if (!verdict.isRefusal()) {
            request.withTermOffset(tokens.termOffset());
        }
        cache.onResponded(request);
        sendResponse(request, logTimeMs);
    }

    /** Takes an entry from the pool for a lease that has not started yet. */
    LeaseEntry newLease(final PooledName name) {
        final LeaseEntry free = leasesFree.poll();
        return (free == null ? new LeaseEntry() : free).init(name);
    }

    /** Indexes a lease that has started. */
    void add(final LeaseEntry lease) {
        leases.add(lease);
        leasesByDeadline.add(lease);
        lease.holder().leaseStarted();
        firstWaiters.onStarted(lease);
    }

    /** Appends a wait to its lease's queue. */
    void add(final RequestEntry wait, final LeaseEntry lease, final long deadlineMs, final long order) {
        waitOrderLast = Math.max(waitOrderLast, order);
        wait.waitFor(lease, deadlineMs, order);
        lease.queue().append(wait);
        if (waitersOf(lease) >= longestQueue()) {
            mostWanted = lease;
        }
        waitsByDeadline.add(wait);
        wait.client().waitStarted();
    }

    LeaseEntry find(final DirectBuffer name) {
        return leases.find(name);
    }

    void visit(final LeaseStateVisitor visitor) {
        final DecodedCommand command = new DecodedCommand();
        for (LeaseEntry lease = leases.first(); lease != null; lease = leases.next(lease)) {
            final DirectBuffer name = lease.name();
            final long ttlMs = lease.isReleased() ? -lease.ttlMs() : lease.ttlMs();
            final long holder = lease.holder().id();
            if (lease.grantedMs() == LeaseEntry.TIME_UNKNOWN) {
                visitor.onLease(holder, lease.token(), ttlMs, lease.deadlineMs(), name, 0, name.capacity());
            } else {
                visitor.onTimedLease(holder, lease.token(), ttlMs, lease.deadlineMs(), lease.grantedMs(), name);
            }
            visitWaits(lease, command, visitor);
        }
        if (withheld.endMs() > 0) {
            visitor.onGrantsWithheld(withheld.endMs());
        }
        final NameTree<LeaseEntry> queues = withheld.queues();
        for (LeaseEntry queue = queues.first(); queue != null; queue = queues.next(queue)) {
            visitor.onLease(
                    0, 0, 0, withheld.endMs(), queue.name(), 0, queue.name().capacity());
            visitWaits(queue, command, visitor);
        }
    }

    private static void visitWaits(
            final LeaseEntry lease, final DecodedCommand command, final LeaseStateVisitor visitor) {
        for (RequestEntry wait = lease.queue().first(); wait != null; wait = wait.next()) {
            wait.copyTo(command);
            visitor.onWait(command, wait.deadlineMs(), wait.order());
        }
    }

    /** Returns the leases by name, including expired ones that have not been ended. The caller must not modify them. */
    NameTree<LeaseEntry> byName() {
        return leases;
    }

    RecentEnds recentEnds() {
        return recentEnds;
    }

    WithheldGrants withheld() {
        return withheld;
    }

    /** Returns the number of leases, and of the queues that become leases when the grant delay ends. */
    int resources() {
        return leases.size() + withheld.queues().size();
    }

    int leases() {
        return leases.size();
    }

    /** Returns the running count of waits that hand-overs have skipped or also satisfied, as a measure of work. */
    long handOverWork() {
        return handOverWork;
    }

    int firstWaiters() {
        return firstWaiters.count();
    }

    int waits() {
        return waitsByDeadline.size();
    }

    /** Returns the first connected waiter that can take the lease, or else the head, which the caller has checked. */
    private RequestEntry successor(final LeaseEntry lease, final long logTimeMs) {
        for (RequestEntry wait = lease.queue().first(); wait != null; wait = wait.next()) {
            if (isConnected.test(wait.client().id()) && !wait.isExpired(logTimeMs) && mayHold(wait, lease)) {
                return wait;
            }
            handOverWork++;
        }
        return lease.queue().first();
    }

    private long grantTime(final long logTimeMs) {
        return areGrantsTimed ? logTimeMs : LeaseEntry.TIME_UNKNOWN;
    }

    private void publishEvent(final LeaseEventKind kind, final LeaseEntry lease, final long logTimeMs) {
        watches.publish(kind, lease.holder().id(), lease.token(), lease.remainingMs(logTimeMs), lease.name());
    }

    private void onDeadlineMoved(final LeaseEntry lease, final long logTimeMs) {
        leasesByDeadline.changed(lease);
        publishEvent(LeaseEventKind.RENEWED, lease, logTimeMs);
    }

    private boolean survivesExpiry(final LeaseEntry lease, final long logTimeMs) {
        return !lease.isExpired(logTimeMs) || endAtDeadline(lease, logTimeMs);
    }

    private boolean endAtDeadline(final LeaseEntry lease, final long logTimeMs) {
        if (lease.isWithheld()) {
            withheld.queues().remove(lease);
            leases.add(lease);
            leasesByDeadline.add(lease);
            return passOn(lease, logTimeMs);
        }
        return end(lease, lease.isReleased() ? LeaseEnd.RELEASED : LeaseEnd.EXPIRED, logTimeMs);
    }

    /** Refuses the wait at the head of a queue if it cannot take the lease. Returns whether it did. */
    private boolean refuseIfIneligible(final RequestEntry head, final LeaseEntry lease, final long logTimeMs) {
        final LeaseVerdict refusal;
        if (head.isExpired(logTimeMs)) {
            refusal = LeaseVerdict.WAIT_TIMED_OUT;
        } else if (!mayHold(head, lease)) {
            refusal = LeaseVerdict.NOT_ALLOWED;
        } else if (tokens.isExhausted()) {
            refusal = LeaseVerdict.TOKENS_EXHAUSTED;
        } else {
            return false;
        }
        remove(head, logTimeMs);
        respond(head, refusal, null, logTimeMs);
        return true;
    }

    private void handOver(final LeaseEntry lease, final RequestEntry head, final long logTimeMs) {
        final ClientEntry holder = head.client();
        remove(head, logTimeMs);
        lease.start(holder, tokens.next(), head.ttlMs(), logTimeMs + handOverTtlMs(head), grantTime(logTimeMs));
        lease.mark(settled.take(lease.name()));
        leasesByDeadline.changed(lease);
        holder.leaseStarted();
        firstWaiters.onStarted(lease);
        cache.touch(holder, logTimeMs);
        publishEvent(LeaseEventKind.GRANTED, lease, logTimeMs);
        respond(head, LeaseVerdict.GRANTED, lease, logTimeMs);
        boolean isExtended = false;
        RequestEntry wait = lease.queue().first();
        while (wait != null && holder.isWaiting()) {
            final RequestEntry next = wait.next();
            if (wait.client() == holder) {
                isExtended |= grantToHolder(lease, wait, logTimeMs);
            }
            wait = next;
        }
        if (isExtended) { // One event, however many waits there were.
            onDeadlineMoved(lease, logTimeMs);
        }
    }

    /**
     * Satisfies another wait of the new holder, which must not wait for itself. Returns whether the lease was extended.
     */
    private boolean grantToHolder(final LeaseEntry lease, final RequestEntry wait, final long logTimeMs) {
        remove(wait, logTimeMs);
        handOverWork++;
        if (wait.isExpired(logTimeMs)) {
            respond(wait, LeaseVerdict.WAIT_TIMED_OUT, lease, logTimeMs);
            return false;
        }
        final boolean isExtended = lease.extend(wait.ttlMs(), handOverTtlMs(wait), logTimeMs);
        respond(wait, LeaseVerdict.GRANTED, lease, logTimeMs);
        return isExtended;
    }

    /** The right is checked again at the hand-over, because it may have been removed during the wait. */
    private boolean mayHold(final RequestEntry head, final LeaseEntry lease) {
        final DirectBuffer name = lease.name();
        return access.allows(head.client().principal(), Right.ACQUIRE, name, 0, name.capacity());
    }

    private static long handOverTtlMs(final RequestEntry wait) {
        return Math.min(wait.ttlMs(), LeaseLimits.PUSHED_RUN_MAX_MS);
    }

    private void timeOut(final RequestEntry wait, final long logTimeMs) {
        final LeaseEntry lease = wait.lease();
        abandon(wait, LeaseVerdict.WAIT_TIMED_OUT, lease.isExpired(logTimeMs) ? null : lease, logTimeMs);
    }

    /** Ends a wait without a grant. The response names the holder of {@code reported}, if there is one. */
    private void abandon(
            final RequestEntry wait, final LeaseVerdict verdict, final LeaseEntry reported, final long logTimeMs) {
        final LeaseEntry lease = wait.lease();
        remove(wait, logTimeMs);
        respond(wait, verdict, lease.isWithheld() ? null : reported, logTimeMs);
        removeIfUnused(lease);
    }

    private void removeIfUnused(final LeaseEntry lease) {
        if (lease.isWithheld() && lease.queue().size() == 0) {
            withheld.queues().remove(lease);
            lease.clear();
            leasesFree.push(lease);
        }
    }

    private void remove(final RequestEntry wait, final long logTimeMs) {
        times.onWaitEnded(wait.waitMs() - Math.max(0, wait.deadlineMs() - logTimeMs));
        wait.lease().queue().remove(wait);
        waitsByDeadline.remove(wait);
        wait.client().waitEnded();
        cache.touch(wait.client(), logTimeMs);
    }

    private void sendResponse(final RequestEntry request, final long logTimeMs) {
        final long clientId = request.client().id();
        final long id = request.id();
        final long token = request.responseToken();
        final long ttlMs = request.responseTtlMs();
        final long remainingMs = remainingMs(request, logTimeMs);
        final DirectBuffer name = request.name();
        final int length = name.capacity();
        switch (request.verdict()) {
            case GRANTED -> responses.onGranted(clientId, id, token, ttlMs, remainingMs, name, 0, length);
            case RENEWED -> responses.onRenewed(clientId, id, token, ttlMs, remainingMs, name, 0, length);
            case QUEUED -> responses.onQueued(clientId, id, request.lease().queuePosition(request));
            case DENIED -> responses.onDenied(clientId, id, request.responseHolder(), token, remainingMs);
            case RELEASED -> responses.onReleased(clientId, id, token);
            case CANCELLED -> responses.onCancelled(clientId, id, request.waitRequestId());
            case FLOOR_RAISED -> responses.onFloor(clientId, id, true, token);
            case FLOOR_KEPT -> responses.onFloor(clientId, id, false, token);
            case REVOKED ->
                responses.onRevoked(clientId, id, token, request.token(), request.responseHolder(), name, 0, length);
            default ->
                responses.onRefused(clientId, id, request.verdict(), token, request.responseHolder(), request.end());
        }
    }

    /** Computed from the response's fixed deadline; 0 if the lease has ended early, or its holder has given it up. */
    private long remainingMs(final RequestEntry request, final long logTimeMs) {
        if (request.isExpired(logTimeMs)) {
            return 0;
        }
        if (request.verdict() == LeaseVerdict.DENIED && request.responseToken() == 0) {
            return withheld.remainingMs(logTimeMs);
        }
        final LeaseEntry lease = leases.find(request.name());
        if (lease == null || lease.token() != request.responseToken()) {
            return 0;
        }
        if (!lease.isReleased()) {
            return request.deadlineMs() - logTimeMs;
        }
        return request.verdict() == LeaseVerdict.DENIED ? Math.max(0, lease.remainingMs(logTimeMs)) : 0;
    }
}
