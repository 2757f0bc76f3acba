package io.fencegate.cluster.quorum;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.fencegate.cluster.rules.QuorumTracker;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;

/**
 * Applies {@link Confirmations} to a service that responds through cluster sessions. The leader sends a message only
 * once a majority has confirmed, in its term, the entry that caused it. A follower confirms only if its state at the
 * start of the term was the leader's. One that starts from a later snapshot waits until a majority has compared. A
 * leader or follower whose state differed from a majority's stops.
 *
 * <p>The service waits in the offer, so it still learns whether the client accepted each message. Confirmations arrive
 * with the reports on which Aeron commits, so there is normally nothing to wait for.
 *
 * <p>Runs on the service thread; allocates only for a new session or term.
 */
public final class ConfirmedService implements ClusteredService {
    private final ClusteredService service;
    private final LongSupplier fingerprint;
    private final QuorumState quorum;
    private final Host host;
    private ConfirmedCluster cluster;
    private long term = QuorumTracker.NO_TERM;
    private long termPosition;
    private boolean isChecked = true;

    /** What the service needs of its node. */
    public interface Host {
        /** {@return whether the node has failed or is being closed} */
        boolean isStopped();

        /** Wakes the consensus thread, which sends the confirmations. */
        void wakeConsensus();
    }

    /**
     * Wraps a service.
     *
     * @param fingerprint is equal on nodes whose services have applied the same entries
     * @param quorum shared with the node's {@link Confirmations}, which must wake the service thread when it changes
     */
    public ConfirmedService(
            final ClusteredService service, final LongSupplier fingerprint, final QuorumState quorum, final Host host) {
        this.service = service;
        this.fingerprint = fingerprint;
        this.quorum = quorum;
        this.host = host;
    }

    @Override
    public void onStart(final Cluster startedCluster, final Image snapshotImage) {
        cluster = new ConfirmedCluster(startedCluster, this::awaitConfirmed);
        service.onStart(cluster, snapshotImage);
        quorum.onRestored(cluster.logPosition());
    }

    @Override
    public void onNewLeadershipTermEvent(
            final long leadershipTermId,
            final long logPosition,
            final long timestamp,
            final long termBaseLogPosition,
            final int leaderMemberId,
            final int logSessionId,
            final TimeUnit timeUnit,
            final int appVersion) {
        service.onNewLeadershipTermEvent(
                leadershipTermId,
                logPosition,
                timestamp,
                termBaseLogPosition,
                leaderMemberId,
                logSessionId,
                timeUnit,
                appVersion);
        term = leadershipTermId;
        termPosition = logPosition;
        isChecked = false;
        // 0 means that there is none.
        quorum.onTermStart(term, fingerprint.getAsLong() << 1 | 1);
        host.wakeConsensus();
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {
        service.onSessionOpen(cluster.add(session), timestamp);
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason) {
        service.onSessionClose(cluster.remove(session), timestamp, closeReason);
    }

    @Override
    public void onSessionMessage(
            final ClientSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        final ClientSession confirmed = session == null ? null : cluster.getClientSession(session.id());
        service.onSessionMessage(confirmed, timestamp, buffer, offset, length, header);
    }

    @Override
    public int doBackgroundWork(final long nowNs) {
        if (!isChecked) {
            compareWithLeader();
        }
        return service.doBackgroundWork(nowNs);
    }

    @Override
    public void onTerminate(final Cluster terminatedCluster) {
        service.onTerminate(cluster);
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {
        service.onTimerEvent(correlationId, timestamp);
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication) {
        service.onTakeSnapshot(snapshotPublication);
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole) {
        service.onRoleChange(newRole);
    }

    private void compareWithLeader() {
        if (quorum.differsFromMajority(term)) {
            throw new DivergedLogException(
                    "has applied other log entries than the majority: term=" + term + " logPosition=" + termPosition);
        }
        if (quorum.leadersFingerprint(term) != quorum.ownFingerprint(term)) {
            return;
        }
        isChecked = true;
        quorum.onChecked(termPosition);
        host.wakeConsensus();
    }

    /** The leader is known to lead a term before the first entry of that term is committed. */
    private boolean awaitConfirmed() {
        // Aeron's session sends nothing on a follower, or during a replay.
        if (cluster.role() != Cluster.Role.LEADER) {
            return true;
        }
        while (quorum.confirmedPosition(term) < cluster.logPosition()) {
            if (quorum.leadingTerm() != term || quorum.differsFromMajority(term) || host.isStopped()) {
                return false;
            }
            cluster.idleStrategy().idle();
        }
        return true;
    }
}
