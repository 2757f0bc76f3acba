package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.concurrent.TimeUnit;

/**
 * Extends the leader timeout from the end of an election until the new term's first commit.
 *
 * <p>A new leader adds each client session's publication with a blocking call, and neither sends nor receives heartbeats
 * meanwhile. With enough sessions that takes longer than the timeout. Every leader is then deposed, and since a session
 * expires only under a leader, the cluster never recovers.
 *
 * <p>It relies on {@code SessionManager.prepareSessionsForNewTerm}, and sets the private field
 * {@code leaderHeartbeatTimeoutNs} of {@code ConsensusModuleAgent}. No upstream issue is known.
 *
 * <p>Runs on the consensus thread, except for {@link #attach}.
 */
public final class NewTermTimeouts {
    /** A session takes a few milliseconds on an idle host. */
    private static final long EXTENSION_PER_SESSION_MS = 50;

    private final ConsensusModule.Context consensus;
    private volatile Agent agent;
    private boolean wasElecting;
    private boolean isExtended;
    private long termStartPosition;
    private long extendedUntilMs;

    /** Aeron's private state, and the configured timeout. */
    private record Agent(Object instance, Field timeout, long timeoutNs, Collection<?> sessions) {
        void extendTimeout(final long extensionMs) {
            try {
                timeout.setLong(instance, timeoutNs + TimeUnit.MILLISECONDS.toNanos(extensionMs));
            } catch (final IllegalAccessException impossible) {
                throw new IllegalStateException("cannot set a field that was made accessible", impossible);
            }
        }
    }

    /** Takes the context with which the consensus module will be launched. */
    public NewTermTimeouts(final ConsensusModule.Context consensus) {
        this.consensus = consensus;
    }

    /**
     * Applies to the module's elections from now on. The first one needs no extension, because it closes all sessions.
     *
     * @throws IllegalStateException if this version of Aeron has other fields
     */
    public void attach(final ConsensusModule module) {
        try {
            final Object instance = read(module, "conductor");
            agent = new Agent(
                    instance,
                    field(instance, "leaderHeartbeatTimeoutNs"),
                    consensus.leaderHeartbeatTimeoutNs(),
                    (Collection<?>) read(read(instance, "sessionManager"), "sessions"));
        } catch (final ReflectiveOperationException changed) {
            throw new IllegalStateException("this version of aeron-cluster is not supported: " + changed, changed);
        }
    }

    /** Called at the end of each duty cycle. */
    public void onDutyCycle(final long electionState, final long nowMs) {
        final boolean isElecting = electionState != ElectionState.CLOSED.code();
        if (wasElecting && !isElecting && agent != null) {
            extend(nowMs);
        }
        wasElecting = isElecting;
        if (isExtended && (isElecting || hasTermCommitted() || nowMs > extendedUntilMs)) {
            isExtended = false;
            agent.extendTimeout(0);
        }
    }

    private void extend(final long nowMs) {
        final RecordingLog.Entry term = consensus
                .recordingLog()
                .findTermEntry(consensus.leadershipTermIdCounter().get());
        final long extensionMs = agent.sessions().size() * EXTENSION_PER_SESSION_MS;
        isExtended = true;
        termStartPosition = term == null ? consensus.commitPositionCounter().get() : term.termBaseLogPosition;
        extendedUntilMs = nowMs + extensionMs;
        agent.extendTimeout(extensionMs);
    }

    /** It is true at once for a member that rejoins a term, so that an idle cluster does not leave it extended. */
    private boolean hasTermCommitted() {
        return consensus.commitPositionCounter().get() > termStartPosition;
    }

    private static Object read(final Object owner, final String name) throws ReflectiveOperationException {
        return field(owner, name).get(owner);
    }

    private static Field field(final Object owner, final String name) throws NoSuchFieldException {
        final Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
