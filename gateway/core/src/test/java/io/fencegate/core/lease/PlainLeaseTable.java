package io.fencegate.core.lease;

import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.AccessTable;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.Right;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.lease.command.CachedCommandKind;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.core.lease.command.LeasePage;
import io.fencegate.core.lease.command.LeaseVisitor;
import io.fencegate.core.lease.command.LiveLimits;
import io.fencegate.core.lease.order.TokenSequence;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The twin of the lease table: slow and obvious, it looks through everything each time. */
final class PlainLeaseTable implements LeaseRules {
    private final LiveLimits limits;
    private final ResponseLog answers;
    private final TokenSequence tokens = new TokenSequence();
    private final Map<String, Held> leases = new TreeMap<>();
    private final Map<Long, Caller> callers = new LinkedHashMap<>();
    private final Map<String, Long> endsMs = new TreeMap<>();
    private final AccessTable access = new AccessTable();
    private final PlainWatches watches;
    private long asked;
    private long touches;
    private long servedBesides;
    private long now;

    PlainLeaseTable(final LeaseLimits limits, final ResponseLog answers) {
        this.limits = new LiveLimits(limits);
        this.answers = answers;
        watches = new PlainWatches(this.limits, answers);
    }

    @Override
    public void acquire(final DecodedCommand command, final long logTimeMs) {
        now = logTimeMs;
        final Asked request = admit("acquire", command);
        if (request == null) {
            return;
        }
        final Held lease = leases.get(request.name);
        if (lease == null) {
            grantFree(request);
        } else if (lease.isHeldBy(request.caller)) {
            prolong(lease, request.ttlMs, now + request.ttlMs);
            answer(request, LeaseVerdict.GRANTED, lease);
        } else if (request.waitMs == 0) {
            answer(request, LeaseVerdict.DENIED, lease);
        } else if (lease.queue.size() >= limits.current().waitersPerResource()) {
            answer(request, LeaseVerdict.TOO_MANY_WAITERS_FOR_RESOURCE, lease);
        } else if (waits().size() >= limits.current().waiters()) {
            answer(request, LeaseVerdict.TOO_MANY_WAITERS, lease);
        } else {
            lease.queue.add(request);
            request.deadlineMs = now + request.waitMs;
            request.verdict = LeaseVerdict.QUEUED;
            say(request);
        }
        touch(request.caller);
    }

    @Override
    public void renew(final DecodedCommand command, final long logTimeMs) {
        now = logTimeMs;
        final Asked request = admit("renew", command);
        if (request == null) {
            return;
        }
        final Held lease = leases.get(request.name);
        if (lease != null && lease.isHeldBy(request.caller) && lease.token == command.token()) {
            prolong(lease, request.ttlMs, now + request.ttlMs);
            answer(request, LeaseVerdict.RENEWED, lease);
        } else {
            answer(request, LeaseVerdict.LEASE_LOST, lease);
        }
        touch(request.caller);
    }

    @Override
    public void release(final DecodedCommand command, final long logTimeMs) {
        now = logTimeMs;
        final Asked request = admit("release", command);
        if (request == null) {
            return;
        }
        final Held lease = leases.get(request.name);
        if (lease != null && lease.isHeldBy(request.caller) && lease.token == command.token()) {
            answer(request, LeaseVerdict.RELEASED, lease);
            if (request.ttlMs == 0) {
                end(lease, LeaseEnd.RELEASED);
            } else {
                lease.isReleased = true;
                lease.deadlineMs = now + request.ttlMs;
                event("RENEWED", lease, request.ttlMs);
            }
        } else {
            answer(request, LeaseVerdict.LEASE_LOST, lease);
        }
        touch(request.caller);
    }

    @Override
    public void cancelWait(final DecodedCommand command, final long logTimeMs) {
        now = logTimeMs;
        final Asked request = admit("cancelWait", command);
        if (request == null) {
            return;
        }
        final boolean isCancelled = cancel(request, command.waitRequestId());
        final Held lease = leases.get(request.name);
        answer(request, isCancelled ? LeaseVerdict.CANCELLED : LeaseVerdict.NOT_WAITING, lease);
        touch(request.caller);
    }

    private boolean cancel(final Asked request, final long waitId) {
        final Caller caller = request.caller;
        final Asked wait = caller.asked.get(waitId);
        final Held lease = leases.get(request.name);
        if (wait == null) {
            final long behind = request.id - waitId;
            if (behind < 1 || behind >= 1L << 32 || caller.isForgotten(waitId)) {
                return false;
            }
            final Asked unheard = new Asked();
            unheard.caller = caller;
            unheard.content = "acquire " + request.name + " unheard";
            unheard.id = waitId;
            unheard.name = request.name;
            caller.asked.put(waitId, unheard);
            answer(unheard, LeaseVerdict.WAIT_CANCELLED, lease);
            return true;
        }
        if (!wait.content.startsWith("acquire " + request.name + " ")) {
            return false;
        }
        if (wait.verdict != LeaseVerdict.QUEUED) {
            return wait.verdict == LeaseVerdict.WAIT_CANCELLED;
        }
        if (wait.deadlineMs <= now) {
            timeOut(wait);
            return false;
        }
        lease.queue.remove(wait);
        touch(caller);
        answer(wait, LeaseVerdict.WAIT_CANCELLED, lease);
        return true;
    }

    @Override
    public void revoke(final DecodedCommand command, final long logTimeMs) {
        now = logTimeMs;
        final Asked request = admit("revoke", command);
        if (request == null) {
            return;
        }
        final Held lease = leases.get(request.name);
        if (lease == null || lease.token != command.token()) {
            answer(request, LeaseVerdict.LEASE_LOST, lease);
        } else {
            final long token = tokens.next();
            if (token == 0) {
                answer(request, LeaseVerdict.TOKENS_EXHAUSTED, lease);
            } else {
                request.fresh = token;
                answer(request, LeaseVerdict.REVOKED, lease);
                end(lease, LeaseEnd.REVOKED);
            }
        }
        touch(request.caller);
    }

    @Override
    public void raiseFloor(final CachedCommandKind kind, final DecodedCommand command, final long logTimeMs) {
        now = logTimeMs;
        final Asked request = admit(kind == CachedCommandKind.SET_FLOOR ? "setFloor" : "raiseFloor", command);
        if (request == null) {
            return;
        }
        if (kind == CachedCommandKind.RAISE_FLOOR && command.proof() != 1) {
            answer(request, LeaseVerdict.BAD_SEAL, null);
        } else {
            final long before = tokens.termOffset();
            request.fresh = PlainFloor.offsetAbove(command.token(), tokens);
            if (request.fresh == PlainFloor.NONE) {
                answer(request, LeaseVerdict.TOKENS_EXHAUSTED, null);
            } else {
                tokens.restore(request.fresh, tokens.leadershipTermId(), tokens.serial());
                answer(request, request.fresh > before ? LeaseVerdict.FLOOR_RAISED : LeaseVerdict.FLOOR_KEPT, null);
            }
        }
        touch(request.caller);
    }

    @Override
    public void describe(final DecodedCommand command, final long logTimeMs) {
        now = logTimeMs;
        if (!ResourceName.isValid(command.nameBuffer(), command.nameOffset(), command.nameLength())) {
            refuse(command, LeaseVerdict.BAD_NAME);
            return;
        }
        final String name = ResponseLog.text(command.nameBuffer(), command.nameOffset(), command.nameLength());
        if (!mayDo(command.principal(), Right.WATCH, name)) {
            refuse(command, LeaseVerdict.NOT_ALLOWED);
            return;
        }
        endIfOver(leases.get(name));
        final Held lease = leases.get(name);
        if (lease == null) {
            answers.onDescribed(command, 0, 0, 0, 0, 0);
        } else {
            final long left = lease.deadlineMs - now;
            answers.onDescribed(command, lease.holder.id, lease.token, lease.ttlMs, left, lease.queue.size());
        }
    }

    /** Returns when the last lease of a name ended, or null if none has. */
    Long lastEndMs(final String name) {
        return endsMs.get(name);
    }

    @Override
    public void watch(final DecodedCommand command, final long sessionId) {
        final String prefix = ResponseLog.text(command.nameBuffer(), command.nameOffset(), command.nameLength());
        if (prefix.length() <= 128 && !mayDo(command.principal(), Right.WATCH, prefix)) {
            watches.end(command, command.requestId());
            refuse(command, LeaseVerdict.NOT_ALLOWED);
            return;
        }
        watches.watch(command, sessionId);
    }

    @Override
    public void unwatch(final DecodedCommand command) {
        watches.unwatch(command);
    }

    @Override
    public AccessTable access() {
        return access;
    }

    @Override
    public LiveLimits limits() {
        return limits;
    }

    @Override
    public boolean isOwner(final Principal principal, final long clientId) {
        return !callers.containsKey(clientId) || callers.get(clientId).principal.equals(principal);
    }

    private boolean mayDo(final Principal principal, final Right right, final String name) {
        boolean may = access.rules().isEmpty();
        for (final AccessRule rule : access.rules()) {
            final UnsafeBuffer prefix = new UnsafeBuffer(rule.prefix().getBytes(StandardCharsets.UTF_8));
            may |= (rule.principal().equals("*") || rule.principal().equals(principal.name()))
                    && Right.of(rule.rights()).contains(right)
                    && name.startsWith(ResponseLog.text(prefix, 0, prefix.capacity()));
        }
        return may;
    }

    @Override
    public void endSession(final long sessionId) {
        watches.endSession(sessionId);
    }

    private void event(final String kind, final Held lease, final long remainingMs) {
        watches.event(kind, lease.token, lease.holder.id, remainingMs, lease.name);
    }

    private void prolong(final Held lease, final long ttlMs, final long deadlineMs) {
        if (lease.extend(ttlMs, deadlineMs)) {
            event("RENEWED", lease, deadlineMs - now);
        }
    }

    @Override
    public long sweep(final long logTimeMs, final int workMax) {
        now = logTimeMs;
        final long before = watches.told() + servedBesides;
        long ended = 0;
        while (ended + watches.told() + servedBesides - before < workMax && sweepOne()) {
            ended++;
        }
        return ended + watches.told() + servedBesides - before;
    }

    @Override
    public DirectBuffer list(final LeasePage page, final long logTimeMs, final LeaseVisitor visitor) {
        final String prefix = ResponseLog.text(page.prefix(), 0, page.prefix().capacity());
        String last = ResponseLog.text(page.after(), 0, page.after().capacity());
        int shown = 0;
        int looks = 0;
        for (final Held lease : leases.values()) {
            if (!lease.name.startsWith(prefix) || lease.name.compareTo(last) <= 0) {
                continue;
            }
            final boolean isLive = lease.deadlineMs > logTimeMs;
            if (looks == page.scansMax() || isLive && (shown == page.leasesMax() || !show(lease, logTimeMs, visitor))) {
                return bytes(last);
            }
            looks++;
            shown += isLive ? 1 : 0;
            last = lease.name;
        }
        return null;
    }

    private static boolean show(final Held lease, final long logTimeMs, final LeaseVisitor visitor) {
        final UnsafeBuffer name = bytes(lease.name);
        final long remainingMs = lease.deadlineMs - logTimeMs;
        final int waiters = lease.queue.size();
        return visitor.onLease(lease.holder.id, lease.token, remainingMs, waiters, name, 0, name.capacity());
    }

    private static UnsafeBuffer bytes(final String name) {
        return new UnsafeBuffer(name.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public TokenSequence tokens() {
        return tokens;
    }

    @Override
    public String counts() {
        return "leases=" + leases.size() + " waiters=" + waits().size() + " clients=" + callers.size() + " watches="
                + watches.size();
    }

    @Override
    public LeaseRules snapshotAndRestore() {
        return this;
    }

    private Asked admit(final String verb, final DecodedCommand command) {
        final LeaseVerdict flaw = flawOf(verb, command);
        if (flaw != null) {
            return refuse(command, flaw);
        }
        final String name = ResponseLog.text(command.nameBuffer(), command.nameOffset(), command.nameLength());
        final boolean mayDo = verb.equals("setFloor")
                ? access.mayOperate(command.principal())
                : mayDo(command.principal(), verb.equals("revoke") ? Right.REVOKE : Right.ACQUIRE, name);
        if (!mayDo) {
            return refuse(command, LeaseVerdict.NOT_ALLOWED);
        }
        Caller caller = callers.get(command.clientId());
        if (caller == null) {
            final int most = limits.current().clients();
            if (callers.size() >= most && (!forgetOne() || callers.size() >= most)) {
                return refuse(command, LeaseVerdict.TOO_MANY_CLIENTS);
            }
            caller = new Caller();
            caller.id = command.clientId();
            caller.principal = command.principal();
            caller.forgotten = command.requestId() - limits.current().answersPerClient();
            callers.put(caller.id, caller);
        }
        final String content = verb + " " + ResponseLog.describe(command);
        final Asked first = caller.asked.get(command.requestId());
        final String unheard = verb + " " + content.split(" ")[1] + " unheard";
        if (first != null && !first.content.equals(content) && !first.content.equals(unheard)) {
            return refuse(command, LeaseVerdict.REQUEST_MISMATCH);
        }
        if (first == null && caller.isForgotten(command.requestId())) {
            return refuse(command, LeaseVerdict.REQUEST_TOO_OLD);
        }
        if (first != null) {
            repeat(first);
            touch(caller);
            return null;
        }
        final Asked request = new Asked();
        request.caller = caller;
        request.order = ++asked;
        request.content = content;
        request.id = command.requestId();
        request.about = command.token();
        request.aboutRequest = command.waitRequestId();
        request.name = name;
        request.ttlMs = command.ttlMs();
        request.waitMs = command.waitMs();
        if (!verb.endsWith("Floor")) {
            endIfOver(leases.get(request.name));
        }
        caller.asked.put(request.id, request);
        return request;
    }

    private static LeaseVerdict flawOf(final String verb, final DecodedCommand command) {
        if (!verb.equals("setFloor")
                && !ResourceName.isValid(command.nameBuffer(), command.nameOffset(), command.nameLength())) {
            return LeaseVerdict.BAD_NAME;
        }
        if (verb.endsWith("Floor") && (command.token() <= 0 || command.token() % (1L << 40) == 0)) {
            return LeaseVerdict.MALFORMED;
        }
        if ((verb.equals("acquire") || verb.equals("renew"))
                && (command.ttlMs() < 50 || command.ttlMs() > 86_400_000)) {
            return LeaseVerdict.TTL_OUT_OF_RANGE;
        }
        if (verb.equals("release") && (command.ttlMs() < 0 || command.ttlMs() > 86_400_000)) {
            return LeaseVerdict.TTL_OUT_OF_RANGE;
        }
        if (verb.equals("acquire") && (command.waitMs() < 0 || command.waitMs() > 86_400_000)) {
            return LeaseVerdict.WAIT_OUT_OF_RANGE;
        }
        return null;
    }

    private Asked refuse(final DecodedCommand command, final LeaseVerdict verdict) {
        answers.onRefused(command.clientId(), command.requestId(), verdict, 0, 0, LeaseEnd.UNKNOWN);
        return null;
    }

    private void repeat(final Asked first) {
        final boolean wasQueued = first.verdict == LeaseVerdict.QUEUED;
        if (wasQueued) {
            endIfOver(leases.get(first.name));
            if (first.verdict == LeaseVerdict.QUEUED && first.deadlineMs <= now) {
                timeOut(first);
            }
        }
        if (wasQueued == (first.verdict == LeaseVerdict.QUEUED)) {
            say(first);
        }
    }

    private void grantFree(final Asked request) {
        if (leases.size() >= limits.current().leases()) {
            answer(request, LeaseVerdict.TOO_MANY_LEASES, null);
            return;
        }
        final long token = tokens.next();
        if (token == 0) {
            answer(request, LeaseVerdict.TOKENS_EXHAUSTED, null);
            return;
        }
        final Held lease = new Held();
        lease.name = request.name;
        lease.begin(request, token, now + request.ttlMs);
        leases.put(lease.name, lease);
        event("GRANTED", lease, request.ttlMs);
        answer(request, LeaseVerdict.GRANTED, lease);
    }

    private void endIfOver(final Held lease) {
        if (lease != null && lease.deadlineMs <= now) {
            end(lease, lease.isReleased ? LeaseEnd.RELEASED : LeaseEnd.EXPIRED);
        }
    }

    private void end(final Held lease, final LeaseEnd end) {
        event(end.toString(), lease, 0);
        endsMs.put(lease.name, Math.min(now, lease.deadlineMs));
        final Caller holder = lease.holder;
        holder.ended.put(lease.token, end);
        if (holder.ended.size() > LeaseLimits.ENDS_PER_CLIENT) {
            holder.ended.remove(holder.ended.keySet().iterator().next());
        }
        lease.holder = null;
        touch(holder);
        while (!lease.queue.isEmpty()) {
            if (isPassedOver(lease)) {
                continue;
            }
            final Asked head = lease.queue.remove(0);
            touch(head.caller);
            lease.begin(head, tokens.next(), now + Math.min(head.ttlMs, 10_000));
            event("GRANTED", lease, lease.deadlineMs - now);
            answer(head, LeaseVerdict.GRANTED, lease);
            final long granted = lease.deadlineMs;
            for (final Asked other : List.copyOf(lease.queue)) {
                if (other.caller == head.caller) {
                    lease.queue.remove(other);
                    servedBesides++;
                    if (other.deadlineMs > now) {
                        lease.extend(other.ttlMs, now + Math.min(other.ttlMs, 10_000));
                    }
                    final boolean isOver = other.deadlineMs <= now;
                    answer(other, isOver ? LeaseVerdict.WAIT_TIMED_OUT : LeaseVerdict.GRANTED, lease);
                }
            }
            if (lease.deadlineMs > granted) {
                event("RENEWED", lease, lease.deadlineMs - now);
            }
            return;
        }
        leases.remove(lease.name);
    }

    /** Ends the first wait for a lease if it cannot have it. */
    private boolean isPassedOver(final Held lease) {
        final Asked head = lease.queue.get(0);
        final boolean mayHold = mayDo(head.caller.principal, Right.ACQUIRE, head.name);
        if (head.deadlineMs > now && mayHold && !tokens.isExhausted()) {
            return false;
        }
        lease.queue.remove(0);
        touch(head.caller);
        final LeaseVerdict refusal = mayHold ? LeaseVerdict.TOKENS_EXHAUSTED : LeaseVerdict.NOT_ALLOWED;
        answer(head, head.deadlineMs <= now ? LeaseVerdict.WAIT_TIMED_OUT : refusal, null);
        return true;
    }

    private boolean sweepOne() {
        final Asked wait = waits().stream()
                .filter(w -> w.deadlineMs <= now)
                .min(Comparator.comparingLong((Asked w) -> w.deadlineMs).thenComparingLong(w -> w.order))
                .orElse(null);
        if (wait != null) {
            timeOut(wait);
            return true;
        }
        final Held over = leases.values().stream()
                .filter(lease -> lease.deadlineMs <= now)
                .min(Comparator.comparingLong((Held lease) -> lease.deadlineMs).thenComparingLong(lease -> lease.token))
                .orElse(null);
        if (over != null) {
            if (over.queue.isEmpty() || !isPassedOver(over)) {
                endIfOver(over);
            }
            return true;
        }
        return forgetOne();
    }

    private void timeOut(final Asked wait) {
        final Held lease = leases.get(wait.name);
        lease.queue.remove(wait);
        touch(wait.caller);
        answer(wait, LeaseVerdict.WAIT_TIMED_OUT, lease.deadlineMs > now ? lease : null);
    }

    private boolean forgetOne() {
        return callers.values().stream()
                .filter(caller -> !isBusy(caller))
                .min(Comparator.comparingLong(caller -> caller.touch))
                .filter(caller -> now - caller.touchedMs >= limits.current().answersKeptMs())
                .map(caller -> callers.remove(caller.id))
                .isPresent();
    }

    private boolean isBusy(final Caller caller) {
        return leases.values().stream().anyMatch(lease -> lease.holder == caller)
                || waits().stream().anyMatch(wait -> wait.caller == caller);
    }

    private void touch(final Caller caller) {
        caller.touch = ++touches;
        caller.touchedMs = now;
    }

    private List<Asked> waits() {
        return leases.values().stream().flatMap(lease -> lease.queue.stream()).toList();
    }

    private void answer(final Asked request, final LeaseVerdict verdict, final Held lease) {
        request.verdict = verdict;
        request.token = lease == null ? 0 : lease.token;
        request.holder = lease == null ? 0 : lease.holder.id;
        request.end = verdict == LeaseVerdict.LEASE_LOST
                ? request.caller.ended.getOrDefault(request.about, LeaseEnd.UNKNOWN)
                : LeaseEnd.UNKNOWN;
        if (verdict == LeaseVerdict.LEASE_LOST
                && request.token == request.about
                && lease != null
                && lease.holder == request.caller) {
            request.end = LeaseEnd.RELEASED;
        }
        request.answeredTtlMs = lease == null ? 0 : lease.ttlMs;
        request.deadlineMs = lease == null ? 0 : lease.deadlineMs;
        final Caller caller = request.caller;
        caller.answered.add(request);
        for (int i = 0; i < 2 && caller.answered.size() > limits.current().answersPerClient(); i++) {
            final Asked oldest = caller.answered.remove(0);
            caller.asked.remove(oldest.id);
            if (!caller.isForgotten(oldest.id)) {
                caller.forgotten = oldest.id;
            }
        }
        say(request);
    }

    private void say(final Asked asked) {
        final long client = asked.caller.id;
        final UnsafeBuffer name = bytes(asked.name);
        final int length = name.capacity();
        final long ttlMs = asked.answeredTtlMs;
        final Held lease = leases.get(asked.name);
        final boolean lives = lease != null && lease.token == asked.token;
        long remainingMs = lives ? Math.max(0, asked.deadlineMs - now) : 0;
        if (remainingMs > 0 && lease.isReleased) {
            remainingMs = asked.verdict == LeaseVerdict.DENIED ? Math.max(0, lease.deadlineMs - now) : 0;
        }
        switch (asked.verdict) {
            case GRANTED -> answers.onGranted(client, asked.id, asked.token, ttlMs, remainingMs, name, 0, length);
            case RENEWED -> answers.onRenewed(client, asked.id, asked.token, ttlMs, remainingMs, name, 0, length);
            case QUEUED -> answers.onQueued(client, asked.id, lease.queue.indexOf(asked) + 1);
            case DENIED -> answers.onDenied(client, asked.id, asked.holder, asked.token, remainingMs);
            case RELEASED -> answers.onReleased(client, asked.id, asked.token);
            case CANCELLED -> answers.onCancelled(client, asked.id, asked.aboutRequest);
            case FLOOR_RAISED -> answers.onFloor(client, asked.id, true, asked.fresh);
            case FLOOR_KEPT -> answers.onFloor(client, asked.id, false, asked.fresh);
            case REVOKED ->
                answers.onRevoked(client, asked.id, asked.fresh, asked.about, asked.holder, name, 0, length);
            default -> answers.onRefused(client, asked.id, asked.verdict, asked.token, asked.holder, asked.end);
        }
    }
}
