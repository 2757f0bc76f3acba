package io.fencegate.cluster;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.fencegate.cluster.login.SessionPrincipal;
import io.fencegate.cluster.maintenance.ServiceProgress;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Stops the node at the first throwable from the service that it wraps. Otherwise an exception would make this node
 * alone skip a committed message, and an error would leave a leader that looks alive but serves no client. Also records
 * each duty cycle, so that a stalled service is detected, and the open sessions.
 *
 * <p>Runs on the service thread.
 */
public final class FailStopService implements ClusteredService {
    private final ClusteredService service;
    private final String role;
    private final int memberId;
    private final NodeListener listener;
    private final ServiceProgress progress;
    private Cluster cluster;

    /**
     * Wraps a service.
     *
     * @param role the service's name in messages
     * @param listener notified of a failure before the node stops
     * @param progress records each duty cycle
     */
    public FailStopService(
            final ClusteredService service,
            final String role,
            final int memberId,
            final NodeListener listener,
            final ServiceProgress progress) {
        this.service = service;
        this.role = role;
        this.memberId = memberId;
        this.listener = listener;
        this.progress = progress;
    }

    @Override
    public void onStart(final Cluster startedCluster, final Image snapshotImage) {
        cluster = startedCluster;
        try {
            service.onStart(startedCluster, snapshotImage);
            if (snapshotImage != null) {
                startedCluster.clientSessions().forEach(this::recordOpen);
            }
        } catch (final Throwable t) {
            throw stopped("onStart", t);
        }
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {
        try {
            service.onSessionOpen(session, timestamp);
            recordOpen(session);
        } catch (final Throwable t) {
            throw stopped("onSessionOpen", t);
        }
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason) {
        try {
            service.onSessionClose(session, timestamp, closeReason);
            progress.principals().remove(session.id());
        } catch (final Throwable t) {
            throw stopped("onSessionClose", t);
        }
    }

    @Override
    public void onSessionMessage(
            final ClientSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        try {
            service.onSessionMessage(session, timestamp, buffer, offset, length, header);
            progress.onMessage();
        } catch (final Throwable t) {
            throw stopped("onSessionMessage", t);
        }
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {
        try {
            service.onTimerEvent(correlationId, timestamp);
        } catch (final Throwable t) {
            throw stopped("onTimerEvent", t);
        }
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication) {
        try {
            service.onTakeSnapshot(snapshotPublication);
        } catch (final Throwable t) {
            throw stopped("onTakeSnapshot", t);
        }
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole) {
        try {
            service.onRoleChange(newRole);
        } catch (final Throwable t) {
            throw stopped("onRoleChange", t);
        }
    }

    @Override
    public void onTerminate(final Cluster terminatedCluster) {
        try {
            service.onTerminate(terminatedCluster);
        } catch (final Throwable t) {
            throw stopped("onTerminate", t);
        }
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
        try {
            service.onNewLeadershipTermEvent(
                    leadershipTermId,
                    logPosition,
                    timestamp,
                    termBaseLogPosition,
                    leaderMemberId,
                    logSessionId,
                    timeUnit,
                    appVersion);
        } catch (final Throwable t) {
            throw stopped("onNewLeadershipTermEvent", t);
        }
    }

    @Override
    public int doBackgroundWork(final long nowNs) {
        try {
            final int work = service.doBackgroundWork(nowNs);
            progress.onDutyCycle(cluster.logPosition());
            return work;
        } catch (final Throwable t) {
            throw stopped("doBackgroundWork", t);
        }
    }

    private void recordOpen(final ClientSession session) {
        progress.principals().put(session.id(), SessionPrincipal.decode(session.encodedPrincipal()));
    }

    private AgentTerminationException stopped(final String callback, final Throwable cause) {
        if (cause instanceof AgentTerminationException termination) {
            // Aeron itself is ending the thread: the node is closing, or its consensus module has stopped.
            return termination;
        }
        if (cause instanceof IncompatibleNodeException) {
            listener.onStopped(
                    memberId,
                    NodeListener.Reason.CONFIGURATION,
                    "member=" + memberId + ": " + cause.getMessage(),
                    null);
            return new AgentTerminationException(cause);
        }
        listener.onStopped(
                memberId,
                NodeListener.Reason.SERVICE_FAILED,
                "the " + role + "'s state machine failed: member=" + memberId + " callback=" + callback + " cause="
                        + cause,
                cause);
        return new AgentTerminationException(cause);
    }
}
