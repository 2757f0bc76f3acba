package io.fencegate.client.session.lease;

import io.fencegate.client.session.WakeupScheduler;
import io.fencegate.client.session.keys.KeyChange;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;

/**
 * One command to the sequencer, with its response and its retry state. Every repeat has the same content and request
 * ID. Names must be valid, and fields that a kind of command does not have are 0, null or empty. Not thread-safe.
 */
public final class LeaseCommand extends WakeupScheduler.Entry {
    /** The deadline of a command that is repeated until it has a response. */
    public static final long NO_DEADLINE = Long.MAX_VALUE;

    private static final AccessRule NO_RULE = new AccessRule("", "", 0);

    private final CommandKind kind;
    private final long clientId;
    private final String resource;
    private final long token;
    private final long ttlMs;
    private final long waitMs;
    private final LeaseResponse response = new LeaseResponse(this);
    private final CommandPace pace = new CommandPace();

    /** It changes only when a finished renewal becomes the next one. */
    private long requestId;

    // The factory methods set these once.
    private long referredId;
    private boolean isAllowed;
    private long mark;

    /** The argument that only one kind of command has, such as the rule of {@code CHANGE_ACCESS}; or null. */
    private Object argument;

    // These belong to the LeaseSession that tracks this command.
    LeaseSession session;
    Owner owner;
    LeaseCommand previous;
    LeaseCommand next;
    boolean isAwaitingSend;
    boolean isCountedAsQueued;
    boolean isCountedAsRepeat;

    private boolean isTimedOut;
    private boolean isForgotten;

    private LeaseCommand(final CommandKind kind, final long clientId, final long requestId, final String resource) {
        this(kind, clientId, requestId, resource, 0, 0, 0);
    }

    private LeaseCommand(
            final CommandKind kind,
            final long clientId,
            final long requestId,
            final String resource,
            final long token,
            final long ttlMs,
            final long waitMs) {
        this.kind = kind;
        this.clientId = clientId;
        this.requestId = requestId;
        this.resource = resource;
        this.token = token;
        this.ttlMs = ttlMs;
        this.waitMs = waitMs;
    }

    private static LeaseCommand about(final CommandKind kind, final LeaseCommand referred, final long requestId) {
        final LeaseCommand command = new LeaseCommand(kind, referred.clientId, requestId, referred.resource);
        command.referredId = referred.requestId;
        return command;
    }

    /** Acquires a lease. A wait of 0 does not queue. */
    public static LeaseCommand acquire(
            final long clientId, final long requestId, final String resource, final long ttlMs, final long waitMs) {
        return new LeaseCommand(CommandKind.ACQUIRE, clientId, requestId, resource, 0, ttlMs, waitMs);
    }

    /** Gives an acquire a valid label in place of the client's own, unless that is null. Returns this command. */
    public LeaseCommand labelled(final String label) {
        argument = label;
        return this;
    }

    /** Extends a lease to {@code ttlMs} from now, as its holder. */
    public static LeaseCommand renew(final long requestId, final Grant grant, final long ttlMs) {
        final LeaseCommand command = new LeaseCommand(
                CommandKind.RENEW, grant.clientId(), requestId, grant.resource(), grant.token(), ttlMs, 0);
        command.argument = grant;
        return command;
    }

    /** Returns the renewal after this finished one, of the same lease. It is this object if no session refers to it. */
    LeaseCommand nextRenewal(final long nextRequestId, final Grant grant) {
        if (session != null || isAwaitingSend || isTimedOut || isForgotten) {
            return renew(nextRequestId, grant, ttlMs);
        }
        requestId = nextRequestId;
        argument = grant;
        response.reset();
        pace.reset();
        return this;
    }

    /** Releases a lease, as its holder. */
    public static LeaseCommand release(final long requestId, final Grant grant) {
        return release(requestId, grant, 0);
    }

    /** Releases a lease after a delay. Below feature level 5, any delay but 0 gets {@code MALFORMED}. */
    public static LeaseCommand release(final long requestId, final Grant grant, final long delayMs) {
        final LeaseCommand command = new LeaseCommand(
                CommandKind.RELEASE, grant.clientId(), requestId, grant.resource(), grant.token(), 0, 0);
        command.referredId = delayMs;
        command.argument = grant;
        return command;
    }

    /** Makes a release without a delay settled, unless the mark is 0. That needs feature level 8. Returns this command. */
    public LeaseCommand settled(final long settledMark) {
        mark = settledMark;
        return this;
    }

    /** Asks when the lease before a grant ended. Below feature level 5 it gets {@code MALFORMED}. */
    public static LeaseCommand describeLastEnd(final long requestId, final Grant grant) {
        return new LeaseCommand(CommandKind.DESCRIBE_LAST_END, grant.clientId(), requestId, grant.resource());
    }

    /** Lists the leases whose names have a prefix and sort after a name. Either may be empty. */
    public static LeaseCommand list(
            final long clientId, final long requestId, final String prefix, final String after) {
        final LeaseCommand command = new LeaseCommand(CommandKind.LIST, clientId, requestId, prefix);
        command.argument = after;
        return command;
    }

    /** Like {@link #list}, with ages and a positive limit. Below feature level 7 it gets {@code MALFORMED}. */
    public static LeaseCommand inspect(
            final long clientId, final long requestId, final String prefix, final String after, final int countMax) {
        final LeaseCommand command = new LeaseCommand(CommandKind.INSPECT, clientId, requestId, prefix);
        command.argument = after;
        command.referredId = countMax;
        return command;
    }

    /** Lists the waiters after a cursor, or 0. Below feature level 7 it gets {@code MALFORMED}. */
    public static LeaseCommand listWaiters(
            final long clientId, final long requestId, final String resource, final long cursor) {
        final LeaseCommand command = new LeaseCommand(CommandKind.LIST_WAITERS, clientId, requestId, resource);
        command.referredId = cursor;
        return command;
    }

    /** Ends the wait of an acquire. */
    public static LeaseCommand cancelWait(final long requestId, final LeaseCommand acquire) {
        return about(CommandKind.CANCEL_WAIT, acquire, requestId);
    }

    /** Ends the lease with the given token, and gives the caller a higher token. */
    public static LeaseCommand revoke(
            final long clientId, final long requestId, final String resource, final long token) {
        return new LeaseCommand(CommandKind.REVOKE, clientId, requestId, resource, token, 0, 0);
    }

    /** Queries the holder of a resource. */
    public static LeaseCommand describe(final long clientId, final long requestId, final String resource) {
        return new LeaseCommand(CommandKind.DESCRIBE, clientId, requestId, resource);
    }

    /**
     * Raises the token floor above a fence that a gateway has proven. An operator needs no proof, and gives no
     * resource.
     */
    public static LeaseCommand raiseFloor(
            final long clientId, final long requestId, final String resource, final Fence proven) {
        final LeaseCommand command =
                new LeaseCommand(CommandKind.RAISE_FLOOR, clientId, requestId, resource, proven.token(), 0, 0);
        command.argument = proven;
        return command;
    }

    /**
     * Presents a grant that the sequencer does not know, with its seal as the proof. That raises nothing, but a
     * sequencer that has never issued the token learns that it was rolled back.
     */
    public static LeaseCommand present(final long requestId, final Grant grant) {
        return raiseFloor(
                grant.clientId(),
                requestId,
                grant.resource(),
                new Fence(grant.token(), grant.clientId(), grant.seal()));
    }

    /** Watches the leases whose names have a prefix. The request ID identifies the watch. */
    public static LeaseCommand watch(final long clientId, final long requestId, final String prefix) {
        return new LeaseCommand(CommandKind.WATCH, clientId, requestId, prefix);
    }

    public static LeaseCommand unwatch(final long requestId, final LeaseCommand watch) {
        return about(CommandKind.UNWATCH, watch, requestId);
    }

    /** Adds or removes rights, unless {@code revision} is out of date. */
    public static LeaseCommand changeAccess(
            final long clientId,
            final long requestId,
            final long revision,
            final boolean isAllowed,
            final AccessRule rule) {
        final LeaseCommand command = new LeaseCommand(CommandKind.CHANGE_ACCESS, clientId, requestId, rule.prefix());
        command.referredId = revision;
        command.isAllowed = isAllowed;
        command.argument = rule;
        return command;
    }

    /** Lists the access rules from an index on. */
    public static LeaseCommand describeAccess(final long clientId, final long requestId, final int from) {
        final LeaseCommand command = new LeaseCommand(CommandKind.DESCRIBE_ACCESS, clientId, requestId, "");
        command.referredId = from;
        return command;
    }

    public static LeaseCommand describeKeys(final long clientId, final long requestId) {
        return new LeaseCommand(CommandKind.DESCRIBE_KEYS, clientId, requestId, "");
    }

    public static LeaseCommand changeKey(final long clientId, final long requestId, final KeyChange change) {
        final LeaseCommand command = new LeaseCommand(CommandKind.CHANGE_KEY, clientId, requestId, "");
        command.argument = change;
        return command;
    }

    public static LeaseCommand describeLimits(final long clientId, final long requestId) {
        return new LeaseCommand(CommandKind.DESCRIBE_LIMITS, clientId, requestId, "");
    }

    public static LeaseCommand changeLimits(final long clientId, final long requestId, final SequencerLimits limits) {
        final LeaseCommand command = new LeaseCommand(CommandKind.CHANGE_LIMITS, clientId, requestId, "");
        command.argument = limits;
        return command;
    }

    /** Sets what remains of a running grant delay. Below feature level 8 it gets {@code MALFORMED}. */
    public static LeaseCommand setGrantDelay(final long clientId, final long requestId, final long remainingMs) {
        final LeaseCommand command = new LeaseCommand(CommandKind.SET_GRANT_DELAY, clientId, requestId, "");
        command.referredId = remainingMs;
        return command;
    }

    /** Lists the registered journals from an index on. */
    public static LeaseCommand describeJournals(final long clientId, final long requestId, final int from) {
        final LeaseCommand command = new LeaseCommand(CommandKind.DESCRIBE_JOURNALS, clientId, requestId, "");
        command.referredId = from;
        return command;
    }

    public static LeaseCommand changeJournals(final long clientId, final long requestId, final JournalChange change) {
        final LeaseCommand command = new LeaseCommand(CommandKind.CHANGE_JOURNALS, clientId, requestId, "");
        command.argument = change;
        return command;
    }

    /** Checks in as a server. Below feature level 6 it gets {@code MALFORMED}. */
    public static LeaseCommand checkIn(
            final long clientId, final long requestId, final CheckIn request, final long mac) {
        final LeaseCommand command = new LeaseCommand(CommandKind.CHECK_IN, clientId, requestId, "");
        command.referredId = mac;
        command.argument = request;
        return command;
    }

    public CommandKind kind() {
        return kind;
    }

    public long clientId() {
        return clientId;
    }

    /** {@return the request ID, which is unique for the client except that a renewed watch keeps its own} */
    public long requestId() {
        return requestId;
    }

    /** {@return a resource name or a prefix} */
    public String resource() {
        return resource;
    }

    /** {@return the token of the lease, or of the proven fence} */
    public long token() {
        return token;
    }

    public long ttlMs() {
        return ttlMs;
    }

    public long waitMs() {
        return waitMs;
    }

    /** {@return the delay of a release, or what is to remain of the grant delay} */
    public long delayMs() {
        return referredId;
    }

    /** {@return the mark of a settled release} */
    public long mark() {
        return mark;
    }

    /** {@return the request ID of the wait or watch to end} */
    public long referredId() {
        return referredId;
    }

    /** {@return the expected revision of the access rules} */
    public long revision() {
        return referredId;
    }

    /** {@return the index of the first access rule or journal to list} */
    public int from() {
        return (int) referredId;
    }

    /** {@return the most leases to inspect} */
    public int countMax() {
        return (int) referredId;
    }

    /** {@return where a page of waiters starts} */
    public long cursor() {
        return referredId;
    }

    /** {@return the access rule to change} */
    public AccessRule rule() {
        return argument instanceof AccessRule rule ? rule : NO_RULE;
    }

    /** {@return whether rights are added, and not removed} */
    public boolean isAllowed() {
        return isAllowed;
    }

    /** {@return the last name of the previous page} */
    public String after() {
        return argument instanceof String after ? after : "";
    }

    /** {@return the label of an acquire, or null for the client's own} */
    public String label() {
        return argument instanceof String label ? label : null;
    }

    /** {@return the fence that the token floor must exceed} */
    public Fence proven() {
        return argument instanceof Fence proven ? proven : null;
    }

    /** Returns the sealed grant of a renewal or release if the sequencer has no memory of it, or else null. */
    Grant unknownGrant() {
        final boolean isUnknown = response.verdict() == LeaseVerdict.LEASE_LOST && response.end() == LeaseEnd.UNKNOWN;
        return isUnknown && argument instanceof Grant grant && grant.seal() != 0 ? grant : null;
    }

    public KeyChange change() {
        return argument instanceof KeyChange change ? change : null;
    }

    public SequencerLimits limits() {
        return argument instanceof SequencerLimits limits ? limits : null;
    }

    public JournalChange journalChange() {
        return argument instanceof JournalChange change ? change : null;
    }

    public CheckIn checkIn() {
        return argument instanceof CheckIn request ? request : null;
    }

    /** {@return the MAC of a check-in} */
    public long mac() {
        return referredId;
    }

    /** {@return the response so far} */
    public LeaseResponse answer() {
        return response;
    }

    public CommandPace pace() {
        return pace;
    }

    void onForgotten() {
        isForgotten = true;
    }

    /** Sets the machine that the session wakes when this command is done or its queue position is reported. */
    public void owner(final Owner value) {
        owner = value;
    }

    /** The state machine that waits for a command. */
    public interface Owner {
        /** Schedules the machine. It must not call the session. */
        void wake();
    }

    /** Makes the session look at this command again, after a response or a change of its pace. */
    void onChanged() {
        if (session != null) {
            session.wake(this);
        }
    }

    /** {@return whether this is an acquire that may be waiting in the sequencer's queue} */
    public boolean mayBeQueued() {
        return pace.isSent() && waitMs > 0 && !isDone();
    }

    /** {@return false once the command is done or forgotten} */
    public boolean isInFlight() {
        return !isForgotten && !isDone();
    }

    void onTimedOut() {
        isTimedOut = true;
    }

    public boolean isTimedOut() {
        return isTimedOut;
    }

    /** {@return whether the command has its final response or has timed out} */
    public boolean isDone() {
        return isTimedOut || response.isFinal();
    }

    /** {@return whether the acquire is known to wait in the sequencer's queue} */
    public boolean isQueued() {
        return response.wasQueued() && !isDone();
    }
}
