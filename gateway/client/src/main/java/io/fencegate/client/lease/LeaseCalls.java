package io.fencegate.client.lease;

import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.link.AeronLink;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.login.Login;
import io.fencegate.client.query.LeaseQuery;
import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.sequencer.SequencerLink;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.HeldLease;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.client.session.lease.WatchSession;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Internal: implements the sequencer calls of {@link io.fencegate.client.FencegateClient}.
 *
 * <p>Not thread-safe: use it on its client's thread.
 *
 * @hidden
 */
public final class LeaseCalls implements AutoCloseable {
    private final LeaseHandles handles;
    private final AccessCalls access;
    private final long clientId;

    /**
     * Internal: the connection settings, which are the sequencer's address and the caller's identity.
     *
     * @param clientId the holder's client ID
     * @param ingressEndpoints the sequencer nodes
     * @param egressChannel the response channel
     * @param login the credentials
     * @param thread detects concurrent use
     * @param chance the random seed of request IDs and jitter
     * @param renewed receives each renewed grant, whose seal may have changed
     * @param label the name under which operators see the client; may be empty
     */
    public record Place(
            long clientId,
            String ingressEndpoints,
            String egressChannel,
            Login login,
            ClientThread thread,
            long chance,
            Consumer<Grant> renewed,
            String label) {}

    /**
     * Creates an instance that connects on first use.
     *
     * @param context the sequencer's address and the caller's identity
     * @param times the timeouts
     * @param link the media driver connection
     * @param timer the timer of blocking calls
     * @param isSoleHolder whether no other client acquires with this clientId
     */
    public LeaseCalls(
            final Place context,
            final CallTimes times,
            final AeronLink link,
            final CallTimer timer,
            final boolean isSoleHolder) {
        this.clientId = context.clientId();
        this.access = new AccessCalls(this, context.clientId());
        final SequencerLink.Settings settings = new SequencerLink.Settings(
                context.ingressEndpoints(), context.egressChannel(), context.login(), clientId, context.label(), times);
        this.handles =
                new LeaseHandles(new SequencerLink(settings, link, context.chance()), context, timer, isSoleHolder);
    }

    /**
     * Acquires a lease.
     *
     * @param resource the resource name
     * @param ttlMs the lease's TTL in milliseconds
     * @param waitMs the longest wait in milliseconds
     * @return the lease
     */
    public Lease acquire(final String resource, final long ttlMs, final long waitMs) {
        handles.thread().enterAlone();
        try {
            Refusals.checkName(resource);
            if (Thread.currentThread().isInterrupted()) {
                throw link().unreachable(CommandKind.ACQUIRE, resource, false);
            }
            final Lease lease = handles.waits().acquire(startAcquire(resource, ttlMs, waitMs));
            handles.onRenewed(lease.grant());
            return lease;
        } finally {
            handles.thread().exit(true);
        }
    }

    /**
     * Starts an acquire.
     *
     * @param resource the resource name
     * @param ttlMs the lease's TTL in milliseconds
     * @param waitMs the longest wait in milliseconds
     * @return the pending acquire
     */
    public PendingLease offerAcquire(final String resource, final long ttlMs, final long waitMs) {
        final boolean isOutermost = handles.thread().enter();
        try {
            Refusals.checkName(resource);
            return startAcquire(resource, ttlMs, waitMs);
        } finally {
            handles.thread().exit(isOutermost);
        }
    }

    /**
     * Internal: cancels an acquire whose result nobody has taken, and releases what it is granted.
     *
     * @param pending the acquire
     * @hidden
     */
    public void abandon(final PendingLease pending) {
        final boolean isOutermost = handles.thread().enter();
        try {
            pending.abandon();
        } finally {
            handles.thread().exit(isOutermost);
        }
    }

    private PendingLease startAcquire(final String resource, final long ttlMs, final long waitMs) {
        handles.checkRoom(PendingLease.class, LeaseHandles.PENDING_MAX);
        handles.engine().session().checkRoom(resource);
        return handles.add(new PendingLease(handles, resource, ttlMs, waitMs));
    }

    /**
     * Renews a lease.
     *
     * @param grant the lease's grant
     * @param ttlMs the lease's TTL in milliseconds
     * @return the lease
     */
    public Lease renew(final Grant grant, final long ttlMs) {
        final LeaseCommand renew = LeaseCommand.renew(handles.nextRequestId(), grant, ttlMs);
        final LeaseResponse response = handles.call(renew);
        Refusals.check(grant, response, LeaseVerdict.RENEWED);
        final Grant renewed =
                new Grant(grant.resource(), response.token(), grant.clientId(), response.ttlMs(), response.seal());
        handles.onRenewed(renewed);
        return new Lease(renewed, response.remainingMs(), renew.pace().firstSentNs());
    }

    /**
     * Releases a lease.
     *
     * @param grant the lease's grant
     */
    public void release(final Grant grant) {
        Refusals.check(
                grant, handles.call(LeaseCommand.release(handles.nextRequestId(), grant)), LeaseVerdict.RELEASED);
    }

    /**
     * Starts a release.
     *
     * @param grant the lease's grant
     * @return the pending release
     */
    public PendingRelease offerRelease(final Grant grant) {
        final boolean isOutermost = handles.thread().enter();
        try {
            return handles.offerRelease(grant);
        } finally {
            handles.thread().exit(isOutermost);
        }
    }

    /**
     * Renews a lease while the client is polled.
     *
     * @param lease a held lease
     * @param listener the callback
     * @return the keeper
     */
    public LeaseKeeper keep(final Lease lease, final LeaseListener listener) {
        final boolean isOutermost = handles.thread().enter();
        try {
            handles.checkRoom(LeaseKeeper.class, LeaseHandles.KEEPERS_MAX);
            return handles.add(new LeaseKeeper(handles, lease, listener));
        } finally {
            handles.thread().exit(isOutermost);
        }
    }

    /**
     * Watches leases.
     *
     * @param prefix the resource name prefix; empty for all resources
     * @param listener the callback
     * @return the watch
     */
    public LeaseWatch watch(final String prefix, final WatchListener listener) {
        final boolean isOutermost = handles.thread().enter();
        try {
            Refusals.checkPrefix(prefix);
            handles.checkRoom(LeaseWatch.class, LeaseHandles.WATCHES_MAX);
            final WatchSession session = new WatchSession(clientId, handles.nextRequestId(), prefix);
            return handles.add(new LeaseWatch(handles, session, listener));
        } finally {
            handles.thread().exit(isOutermost);
        }
    }

    /**
     * Describes a resource.
     *
     * @param resource the resource name
     * @return its lease state
     */
    public LeaseState describe(final String resource) {
        Refusals.checkName(resource);
        return query(resource, requestId -> LeaseCommand.describe(clientId, requestId, resource))
                .state();
    }

    /**
     * Revokes a lease.
     *
     * @param resource the resource name
     * @return the revocation
     */
    public Revocation revoke(final String resource) {
        final LeaseState held = describe(resource);
        if (!held.isHeld()) {
            throw new LeaseRefusedException(LeaseVerdict.LEASE_LOST, resource, 0);
        }
        final long token = held.token();
        final LeaseResponse response =
                handles.call(LeaseCommand.revoke(clientId, handles.nextRequestId(), resource, token));

        if (response.verdict() != LeaseVerdict.REVOKED) {
            throw Refusals.of(resource, token, response);
        }
        return new Revocation(
                new Grant(resource, response.token(), clientId, held.ttlMs(), response.seal()),
                response.state().token(),
                response.state().holder(),
                response.state().identity());
    }

    /**
     * Lists leases.
     *
     * @param prefix the resource name prefix; empty for all resources
     * @return the leases, sorted by name
     */
    public List<HeldLease> leases(final String prefix) {
        Refusals.checkPrefix(prefix);
        final List<HeldLease> leases = new ArrayList<>();
        String last = "";
        while (last != null) {
            final String after = last;
            final LeaseResponse response =
                    query(prefix, requestId -> LeaseCommand.list(clientId, requestId, prefix, after));
            leases.addAll(response.page());
            last = response.pageLast();
        }
        return leases;
    }

    /**
     * Internal: runs a query to its end.
     *
     * @param <T> its result
     * @param query a new query
     * @return the result
     */
    public <T> T call(final LeaseQuery<T> query) {
        LeaseResponse response;
        do {
            response = handles.call(query.command(clientId, handles.nextRequestId()));
        } while (query.continuesAfter(response));
        return query.result(response);
    }

    /** {@return whether there is a session with the sequencer} Internal: later polls start one if there is none. */
    public boolean checkSession() {
        return link().checkSession();
    }

    /** {@return the sequencer's login refusal, or null if there is none} */
    public LoginRefusedException refusal() {
        return link().loginRefusal();
    }

    /** {@return the access rule calls} */
    public AccessCalls access() {
        return access;
    }

    /** {@return the link to the sequencer, whose engine the thread-safe API uses too} */
    public SequencerLink link() {
        return handles.link();
    }

    /** {@return whether {@link #watch} is below its limit} */
    public boolean hasRoomForWatch() {
        return handles.hasRoom(LeaseWatch.class, LeaseHandles.WATCHES_MAX);
    }

    LeaseResponse call(final LongFunction<LeaseCommand> command) {
        return handles.call(command.apply(handles.nextRequestId()));
    }

    /** Sends a command about a name or prefix, which may be empty, and throws if it is refused. */
    LeaseResponse query(final String name, final LongFunction<LeaseCommand> command) {
        final LeaseResponse response = call(command);
        if (response.verdict() != null) {
            throw Refusals.of(name, 0, response);
        }
        return response;
    }

    /** {@return the healer} */
    public Healer healer() {
        return new Healer(handles, clientId);
    }

    /** {@return the seal key calls} */
    public KeyCalls keys() {
        return new KeyCalls(handles, clientId, link().directEndpoints());
    }

    /** {@return the calls for the registry of journals} */
    public RegistryCalls journals() {
        return new RegistryCalls(this, clientId);
    }

    /** {@return the limit calls} */
    public LimitCalls limits() {
        return new LimitCalls(this, clientId);
    }

    /**
     * Runs one duty cycle.
     *
     * @return the work count
     */
    public int poll() {
        return handles.poll();
    }

    @Override
    public void close() {
        handles.close();
    }
}
