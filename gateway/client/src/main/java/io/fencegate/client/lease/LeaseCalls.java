package io.fencegate.client.lease;

import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.link.AeronLink;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.login.Login;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.lease.HeldLease;
import io.fencegate.client.session.lease.LeaseAnswer;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseLoss;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.client.session.lease.WatchSession;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseEnd;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Internal: implements the sequencer calls of {@link io.fencegate.client.FencegateClient}.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class LeaseCalls implements AutoCloseable {
    private final LeaseEngine engine;
    private final AccessCalls access;
    private final long clientId;

    /**
     * Internal: the sequencer's address and the caller's identity.
     *
     * @param clientId the holder's client ID
     * @param ingressEndpoints the sequencer nodes
     * @param egressChannel the response channel
     * @param login the credentials
     * @param thread detects concurrent use
     * @param chance random bits
     * @param renewed receives each renewed grant, whose seal may have changed
     * @param label under which operators see the client; may be empty
     */
    public record Place(
            long clientId,
            String ingressEndpoints,
            String egressChannel,
            Login login,
            ClientThread thread,
            long chance,
            Consumer<Grant> renewed,
            String label) {
        /**
         * A place for a client without a label.
         *
         * @param clientId the holder's client ID
         * @param ingressEndpoints the sequencer nodes
         * @param egressChannel the response channel
         * @param login the credentials
         * @param thread detects concurrent use
         * @param chance random bits
         * @param renewed receives each renewed grant, whose seal may have changed
         */
        public Place(
                final long clientId,
                final String ingressEndpoints,
                final String egressChannel,
                final Login login,
                final ClientThread thread,
                final long chance,
                final Consumer<Grant> renewed) {
            this(clientId, ingressEndpoints, egressChannel, login, thread, chance, renewed, "");
        }
    }

    /**
     * Creates an instance that connects on first use.
     *
     * @param place the sequencer's address and the caller's identity
     * @param times the timeouts
     * @param link the media driver connection
     * @param timer the timer of blocking calls
     */
    public LeaseCalls(final Place place, final CallTimes times, final AeronLink link, final CallTimer timer) {
        this(place, times, link, timer, false);
    }

    /**
     * Creates an instance that connects on first use.
     *
     * @param place the sequencer's address and the caller's identity
     * @param times the timeouts
     * @param link the media driver connection
     * @param timer the timer of blocking calls
     * @param isSoleHolder whether no other client acquires with this clientId
     */
    public LeaseCalls(
            final Place place,
            final CallTimes times,
            final AeronLink link,
            final CallTimer timer,
            final boolean isSoleHolder) {
        this.clientId = place.clientId();
        this.access = new AccessCalls(this, place.clientId());
        this.engine = new LeaseEngine(place, times, link, timer, isSoleHolder);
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
        engine.thread().enterAlone();
        try {
            final LeaseCommand acquire = newAcquire(resource, ttlMs, waitMs);
            if (Thread.currentThread().isInterrupted()) {
                throw engine.unreachable(acquire);
            }
            final Lease lease = engine.waits().acquire(begin(acquire));
            engine.onRenewed(lease.grant());
            return lease;
        } finally {
            engine.thread().exit(true);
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
        final boolean isOutermost = engine.thread().enter();
        try {
            return begin(newAcquire(resource, ttlMs, waitMs));
        } finally {
            engine.thread().exit(isOutermost);
        }
    }

    private LeaseCommand newAcquire(final String resource, final long ttlMs, final long waitMs) {
        Outcomes.checkName(resource);
        return LeaseCommand.acquire(clientId, engine.requestIds().next(), resource, ttlMs, waitMs);
    }

    private PendingLease begin(final LeaseCommand acquire) {
        engine.checkCount(PendingLease.class, LeaseEngine.PENDING_MAX);
        final PendingLease pending = new PendingLease(engine, acquire);
        engine.begin(acquire);
        if (engine.onAcquire(acquire.resource())) {
            pending.share();
        }
        engine.add(pending);
        return pending;
    }

    /**
     * Renews a lease.
     *
     * @param grant the lease's grant
     * @param ttlMs the lease's TTL in milliseconds
     * @return the lease
     */
    public Lease renew(final Grant grant, final long ttlMs) {
        final LeaseCommand renew = LeaseCommand.renew(engine.requestIds().next(), grant, ttlMs);
        final LeaseAnswer answer = engine.call(renew);
        Outcomes.check(grant, answer, LeaseVerdict.RENEWED);
        final Grant renewed =
                new Grant(grant.resource(), answer.token(), grant.clientId(), answer.ttlMs(), answer.seal());
        engine.onRenewed(renewed);
        return new Lease(renewed, answer.remainingMs(), renew.pace().firstSentNs());
    }

    /**
     * Releases a lease.
     *
     * @param grant the lease's grant
     */
    public void release(final Grant grant) {
        Outcomes.check(
                grant, engine.call(LeaseCommand.release(engine.requestIds().next(), grant)), LeaseVerdict.RELEASED);
    }

    /**
     * Starts a release.
     *
     * @param grant the lease's grant
     * @return the pending release
     */
    public PendingRelease offerRelease(final Grant grant) {
        final boolean isOutermost = engine.thread().enter();
        try {
            return offerRelease(engine, grant);
        } finally {
            engine.thread().exit(isOutermost);
        }
    }

    static PendingRelease offerRelease(final LeaseEngine engine, final Grant grant) {
        engine.checkCount(PendingRelease.class, LeaseEngine.PENDING_MAX);
        final LeaseCommand release = LeaseCommand.release(engine.requestIds().next(), grant);
        final PendingRelease pending = new PendingRelease(engine, grant, release);
        engine.begin(release);
        engine.add(pending);
        return pending;
    }

    /**
     * Renews a lease while the client is polled.
     *
     * @param lease a held lease
     * @param listener the callback
     * @return the keeper
     */
    public LeaseKeeper keep(final Lease lease, final LeaseListener listener) {
        final boolean isOutermost = engine.thread().enter();
        try {
            engine.checkCount(LeaseKeeper.class, LeaseEngine.KEEPERS_MAX);
            final LeaseKeeper keeper = new LeaseKeeper(engine, lease, listener);
            engine.add(keeper);
            return keeper;
        } finally {
            engine.thread().exit(isOutermost);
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
        final boolean isOutermost = engine.thread().enter();
        try {
            Outcomes.checkPrefix(prefix);
            engine.checkCount(LeaseWatch.class, LeaseEngine.WATCHES_MAX);
            final WatchSession session =
                    new WatchSession(clientId, engine.requestIds().next(), prefix);
            final LeaseWatch watch = new LeaseWatch(engine, session, listener);
            engine.add(watch);
            return watch;
        } finally {
            engine.thread().exit(isOutermost);
        }
    }

    /**
     * Describes a resource.
     *
     * @param resource the resource name
     * @return its lease state
     */
    public LeaseState describe(final String resource) {
        Outcomes.checkName(resource);
        final LeaseAnswer answer =
                engine.call(LeaseCommand.describe(clientId, engine.requestIds().next(), resource));
        if (answer.verdict() != null) {
            throw Outcomes.refusal(resource, 0, answer);
        }
        return answer.state();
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
        final LeaseAnswer answer =
                engine.call(LeaseCommand.revoke(clientId, engine.requestIds().next(), resource, token));
        if (answer.verdict() == LeaseVerdict.LEASE_LOST) {
            final LeaseEnd end = answer.end();
            throw new LeaseLostException(
                    new LeaseLoss(resource, token, end, answer.token(), answer.holder()), answer.holderIdentity());
        }
        if (answer.verdict() != LeaseVerdict.REVOKED) {
            throw Outcomes.refusal(resource, token, answer);
        }
        return new Revocation(
                new Grant(resource, answer.token(), clientId, held.ttlMs(), answer.seal()),
                answer.state().token(),
                answer.state().holder(),
                answer.state().identity());
    }

    /**
     * Lists leases.
     *
     * @param prefix the resource name prefix; empty for all resources
     * @return the leases, sorted by name
     */
    public List<HeldLease> leases(final String prefix) {
        Outcomes.checkPrefix(prefix);
        final List<HeldLease> leases = new ArrayList<>();
        String last = "";
        while (last != null) {
            final LeaseAnswer answer =
                    engine.call(LeaseCommand.list(clientId, engine.requestIds().next(), prefix, last));
            if (answer.verdict() != null) {
                throw Outcomes.refusal(prefix, 0, answer);
            }
            leases.addAll(answer.page());
            last = answer.pageLast();
        }
        return leases;
    }

    /** {@return whether there is a session with the sequencer} Internal: later polls start one if there is none. */
    public boolean checkSession() {
        return engine.checkSession();
    }

    /** {@return the sequencer's login refusal, or null if there is none} */
    public LoginRefusedException refusal() {
        return engine.refusal();
    }

    /** {@return the access rule calls} */
    public AccessCalls access() {
        return access;
    }

    LeaseEngine engine() {
        return engine;
    }

    LeaseAnswer call(final LongFunction<LeaseCommand> command) {
        return engine.call(command.apply(engine.requestIds().next()));
    }

    /** {@return the healer} */
    public Healer healer() {
        return new Healer(engine, clientId);
    }

    /** {@return the seal key calls} */
    public KeyCalls keys() {
        return new KeyCalls(engine, clientId);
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
        return engine.poll();
    }

    @Override
    public void close() {
        engine.close();
    }
}
