package io.fencegate.client.session.lease;

import io.fencegate.client.session.keys.LiveKeys;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.LastEnd;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.core.registry.Standing;
import java.util.List;

/**
 * The sequencer's response to one command. The decoder fills it in through the {@code on} methods. Every response but a
 * queue position is final. Values that a response does not carry are 0, null or empty. Not thread-safe.
 */
public final class LeaseResponse {
    private final LeaseCommand command;
    private LeaseVerdict verdict;
    private boolean isFinal;
    private boolean wasQueued;
    private boolean isQueueUpdated;
    private boolean isEarly;
    private boolean hasMarks;
    private int queuePosition;
    private long token;
    private long seal;
    private long mark;
    private long ttlMs;
    private long remainingMs;
    private long holder;
    private HolderIdentity holderIdentity = HolderIdentity.UNKNOWN;
    private LeaseEnd end = LeaseEnd.UNKNOWN;

    /** What only the responses to operator calls and queries carry. The others share one empty instance. */
    private Details details = Details.NONE;

    /** The rarely used fields. */
    private static final class Details {
        private static final Details NONE = new Details();

        private long revision;
        private long termOffset;
        private LeaseState state;
        private LastEnd lastEnd;
        private LiveKeys keys;
        private SequencerLimits limits;
        private RegistryPage journals;
        private Standing standing;
        private List<HeldLease> page = List.of();
        private List<InspectedLease> inspected = List.of();
        private WaiterPage waiters;
        private String pageLast;
        private List<AccessRule> rules = List.of();
        private boolean hasMore;
    }

    LeaseResponse(final LeaseCommand command) {
        this.command = command;
    }

    /** Stores {@code GRANTED} or {@code RENEWED}. */
    public void onHeld(
            final LeaseVerdict result,
            final long grantToken,
            final long grantSeal,
            final long grantTtlMs,
            final long leftMs) {
        complete(result);
        token = grantToken;
        seal = grantSeal;
        ttlMs = grantTtlMs;
        remainingMs = leftMs;
    }

    /** Adds the mark to a grant from a sequencer that has marks. It is 0 unless the previous release was settled. */
    public void onMark(final long grantMark) {
        hasMarks = true;
        mark = grantMark;
    }

    /** {@return whether the sequencer accepts a settled release of this grant} */
    public boolean hasMarks() {
        return hasMarks;
    }

    public long mark() {
        return mark;
    }

    /** Stores a queue position, from 1. Another response follows. */
    public void onQueued(final int position) {
        verdict = LeaseVerdict.QUEUED;
        wasQueued = true;
        isQueueUpdated = true;
        command.onChanged();
        queuePosition = position;
    }

    /** Notes that the sequencer does not accept commands yet, so that the command must be repeated. */
    public void onNotFounded() {
        isEarly = true;
        command.onChanged();
    }

    /** Stores {@code DENIED}: another client holds the lease. */
    public void onDenied(final long holderToken, final long holderId, final long leftMs) {
        complete(LeaseVerdict.DENIED);
        token = holderToken;
        holder = holderId;
        remainingMs = leftMs;
    }

    /** Adds the holder's identity to a refusal. */
    public void onHolderIdentity(final HolderIdentity identity) {
        holderIdentity = identity;
    }

    /** {@return the label and principal of {@link #holder()}, if the sequencer sent them} */
    public HolderIdentity holderIdentity() {
        return holderIdentity;
    }

    /** Stores {@code RELEASED} or {@code CANCELLED}. */
    public void onDone(final LeaseVerdict result) {
        complete(result);
    }

    /** Stores any other refusal, with the current holder if there is one. */
    public void onRefused(
            final LeaseVerdict refusal, final long currentToken, final long currentHolder, final LeaseEnd leaseEnd) {
        complete(refusal);
        token = currentToken;
        holder = currentHolder;
        end = leaseEnd;
    }

    /** Stores a page of leases. {@code last} is the name after which the next page starts, or null if there is none. */
    public void onPage(final List<HeldLease> leases, final String last) {
        complete(null);
        ownDetails().page = leases;
        ownDetails().pageLast = last;
    }

    /** Like {@link #onPage}, for leases with their ages. */
    public void onInspected(final List<InspectedLease> leases, final String last) {
        complete(null);
        ownDetails().inspected = leases;
        ownDetails().pageLast = last;
    }

    public void onWaiters(final WaiterPage page) {
        complete(null);
        ownDetails().waiters = page;
    }

    public void onLastEnd(final LastEnd described) {
        complete(null);
        ownDetails().lastEnd = described;
    }

    public void onDescribed(final LeaseState described) {
        complete(null);
        ownDetails().state = described;
    }

    /** Stores {@code REVOKED}, with the caller's new token and the lease that was ended. */
    public void onRevoked(final long freshToken, final long freshSeal, final LeaseState revoked) {
        complete(LeaseVerdict.REVOKED);
        token = freshToken;
        seal = freshSeal;
        ownDetails().state = revoked;
    }

    /** Stores {@code FLOOR_RAISED} or {@code FLOOR_KEPT}, with the current term offset. */
    public void onFloor(final LeaseVerdict result, final long offset) {
        complete(result);
        ownDetails().termOffset = offset;
    }

    public void onKeys(final LiveKeys live) {
        complete(null);
        ownDetails().keys = live;
    }

    public void onLimits(final SequencerLimits current) {
        complete(null);
        ownDetails().limits = current;
    }

    public void onJournals(final RegistryPage page) {
        complete(null);
        ownDetails().journals = page;
    }

    public void onStanding(final Standing standing) {
        complete(null);
        ownDetails().standing = standing;
    }

    /** Stores the confirmation of a watch, with the number of lease events so far. */
    public void onWatching(final long events) {
        complete(null);
        ownDetails().revision = events;
    }

    /** Stores the revision of the access rules, and a page of them or the one that was changed. */
    public void onAccess(final long changes, final List<AccessRule> page, final boolean more) {
        complete(null);
        ownDetails().revision = changes;
        ownDetails().rules = page;
        ownDetails().hasMore = more;
    }

    /** Forgets the response to a renewal, whose command is used again. */
    void reset() {
        verdict = null;
        isFinal = false;
        isEarly = false;
        token = 0;
        seal = 0;
        ttlMs = 0;
        remainingMs = 0;
        holder = 0;
        holderIdentity = HolderIdentity.UNKNOWN;
        end = LeaseEnd.UNKNOWN;
    }

    /** Forgets the queue position until the sequencer reports it again. */
    void clearQueuePosition() {
        wasQueued = false;
        queuePosition = 0;
    }

    private void complete(final LeaseVerdict result) {
        verdict = result;
        isFinal = true;
        command.onChanged();
    }

    private Details ownDetails() {
        if (details == Details.NONE) {
            details = new Details();
        }
        return details;
    }

    public boolean isFinal() {
        return isFinal;
    }

    /** {@return whether the sequencer has reported a queue position} */
    public boolean wasQueued() {
        return wasQueued;
    }

    /** Returns true once after each queue position. */
    boolean takeQueueUpdate() {
        final boolean isUpdated = isQueueUpdated;
        isQueueUpdated = false;
        return isUpdated;
    }

    /** Returns true once after each {@link #onNotFounded()}. */
    boolean takeEarly() {
        final boolean early = isEarly;
        isEarly = false;
        return early;
    }

    /** {@return whether the lease was granted from the queue, and so runs only briefly until it is renewed} */
    public boolean mustRenew() {
        return verdict == LeaseVerdict.GRANTED && (wasQueued || remainingMs < ttlMs);
    }

    /** {@return the verdict; null before the first response, and for a successful query or watch} */
    public LeaseVerdict verdict() {
        return verdict;
    }

    /** {@return the last reported queue position, from 1} */
    public int place() {
        return queuePosition;
    }

    /** {@return the grant's token or, in a refusal, the holder's} */
    public long token() {
        return token;
    }

    public long seal() {
        return seal;
    }

    public long ttlMs() {
        return ttlMs;
    }

    /** {@return the time left on the lease, in milliseconds of log time} */
    public long remainingMs() {
        return remainingMs;
    }

    /** {@return the holder's client ID in a refusal} */
    public long holder() {
        return holder;
    }

    /** {@return how the caller's lease ended, if it was lost} */
    public LeaseEnd end() {
        return end;
    }

    public List<AccessRule> rules() {
        return details.rules;
    }

    /** {@return the number of lease events for a watch, or the revision of the access rules} */
    public long revision() {
        return details.revision;
    }

    /** {@return what the sequencer adds to the leadership term of each token} */
    public long termOffset() {
        return details.termOffset;
    }

    /** {@return the described or revoked lease} */
    public LeaseState state() {
        return details.state;
    }

    public LastEnd lastEnd() {
        return details.lastEnd;
    }

    public LiveKeys keys() {
        return details.keys;
    }

    public SequencerLimits limits() {
        return details.limits;
    }

    public RegistryPage journals() {
        return details.journals;
    }

    public Standing standing() {
        return details.standing;
    }

    /** {@return the listed leases, sorted by name} */
    public List<HeldLease> page() {
        return details.page;
    }

    /** {@return the inspected leases, sorted by name} */
    public List<InspectedLease> inspected() {
        return details.inspected;
    }

    public WaiterPage waiters() {
        return details.waiters;
    }

    /** {@return the name after which the next page starts, or null on the last page} */
    public String pageLast() {
        return details.pageLast;
    }

    /** {@return whether more access rules follow} */
    public boolean hasMore() {
        return details.hasMore;
    }
}
