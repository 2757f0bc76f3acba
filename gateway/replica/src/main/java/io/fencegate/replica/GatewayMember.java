package io.fencegate.replica;

import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.RegistrationException;
import io.fencegate.cluster.NodeListener;
import io.fencegate.cluster.NodeListener.Reason;
import io.fencegate.cluster.NodeSupervisor;
import io.fencegate.cluster.integrity.DamagedDirectoryException;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.cluster.membership.LogPositions;
import io.fencegate.cluster.membership.RollbackMark;
import io.fencegate.journal.JournalInUseException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.replica.service.ReplicaService;
import io.fencegate.replica.state.DivergedJournalException;
import io.fencegate.replica.state.UnfitMemberException;
import io.fencegate.replica.transfer.MemberJournalFiles;
import io.fencegate.storage.recovery.ScopeMismatchException;
import io.fencegate.storage.recovery.SealKeyMissingException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A member of a replicated gateway running in this process, with its own media driver. If its journal or its Raft
 * directory is damaged, out of date or rolled back, it starts again and replaces that by a copy from its peers. While they cannot
 * provide one, it changes nothing and waits. Any other failure goes to the listener, which normally ends the process.
 *
 * <p>Thread-safe.
 */
public final class GatewayMember implements AutoCloseable {
    private final MemberConfig config;
    private final NodeListener listener;
    private final Runnable onDriverLaunched;
    private final int memberId;
    private final NodeSupervisor<HostedReplica> supervisor;

    /** Guarded by the supervisor. */
    private String journalDefect;

    /** The service of the latest run, which may have ended. Null before the first. */
    private volatile ReplicaService latest;

    /** The values of the last run before that one that opened the journal. */
    private volatile long positionBefore;

    private volatile long fenceHighestBefore;

    private GatewayMember(final MemberConfig config, final NodeListener listener, final Runnable onDriverLaunched) {
        this.config = config;
        this.listener = listener;
        this.onDriverLaunched = onDriverLaunched;
        memberId = config.node().memberId();
        supervisor = new NodeSupervisor<>(config.node(), new Reports(), new Repairs());
    }

    /**
     * Starts a member without waiting for the others. A new cluster forms once all its members run.
     *
     * @param config the member's configuration
     * @param listener receives notices and at most one failure, whose reason is {@code CONFIGURATION},
     *     {@code SERVICE_FAILED} or {@code COMPONENT_LOST}; it must not close the member
     * @return the running member; the caller must close it
     * @throws io.fencegate.cluster.DirectoryInUseException if one of its directories is in use
     * @throws IllegalArgumentException if the directory belongs to another member
     * @throws java.io.UncheckedIOException if the directory cannot be used
     */
    public static GatewayMember launch(final MemberConfig config, final NodeListener listener) {
        return launch(config, listener, () -> {});
    }

    /**
     * Starts a member as {@link #launch(MemberConfig, NodeListener)} does, and reports each launch of its media driver.
     * A member launches a new driver at every restart, and has none while its Raft directory waits for a repair.
     *
     * @param config the member's configuration
     * @param listener receives notices and at most one failure
     * @param onDriverLaunched runs while the driver's directory exists; an exception fails the start or restart
     * @return the running member; the caller must close it
     */
    public static GatewayMember launch(
            final MemberConfig config, final NodeListener listener, final Runnable onDriverLaunched) {
        final GatewayMember member = new GatewayMember(config, listener, onDriverLaunched);
        member.supervisor.start(member::launchReplica);
        return member;
    }

    /**
     * Durably marks a member's directory as rolled back. From its next start the member neither votes, confirms nor
     * leads. It keeps its files until a majority runs without it, and then sets its Raft directory aside, which removes
     * the mark, and copies the log. Earlier releases treat the directory as damaged.
     *
     * <p>The directory may be marked already, or in use. A running member does not notice the mark, so stop it.
     *
     * @param directory the member's data directory
     * @param advice one or more sentences that end the member's notice while it waits for a majority
     * @throws java.io.UncheckedIOException if the mark cannot be written
     */
    public static void markRolledBack(final Path directory, final String advice) {
        RollbackMark.write(directory.resolve("cluster"), advice);
    }

    /** Returns whether a member's data directory is marked as rolled back. */
    public static boolean isRolledBack(final Path directory) {
        return RollbackMark.exists(directory.resolve("cluster"));
    }

    /** {@return this member's ID, counted from 0} */
    public int memberId() {
        return memberId;
    }

    /** {@return whether its node and media driver are up; false while it restarts them, and after closing} */
    public boolean isRunning() {
        return supervisor.running() != null;
    }

    /** {@return whether the member has joined its cluster and, if not, why} */
    public NodeState state() {
        final HostedReplica running = supervisor.running();
        if (running == null) {
            return NodeState.WAITING;
        }
        final NodeState state = running.node().state();
        return state == NodeState.JOINING && !running.replicaService().isOpen() ? NodeState.SEEDING : state;
    }

    /** {@return whether this member decides requests, which may be out of date during a partition} */
    public boolean isLeader() {
        final HostedReplica running = supervisor.running();
        return running != null && running.replicaService().isServing();
    }

    /**
     * Returns the position of the last record in this member's journal. Does not allocate.
     *
     * @return 0 until the journal is first open; the last value while the member restarts, and after closing
     */
    public long position() {
        final ReplicaService service = latest;
        return service != null && service.hasOpened() ? service.position() : positionBefore;
    }

    /**
     * Returns the highest token that has been a fence in this member's journal, reclaimed or not. Does not allocate.
     *
     * @return 0 until the journal is open and has a fence; the last value while the member restarts, and after closing
     */
    public long fenceHighest() {
        final ReplicaService service = latest;
        return service != null && service.hasOpened() ? service.fenceHighest() : fenceHighestBefore;
    }

    /** {@return the service of the current run, through which a resize retires the log; empty during a restart} */
    public Optional<ReplicaService> service() {
        return Optional.ofNullable(supervisor.running()).map(HostedReplica::replicaService);
    }

    /** {@return the positions of this member's Raft log and snapshots, at most about a second old} */
    LogPositions log() {
        final HostedReplica running = supervisor.running();
        return running == null ? LogPositions.EMPTY : running.node().log();
    }

    /** Stops the member. If it leads, the others elect a new leader without waiting for a timeout. */
    @Override
    public void close() {
        supervisor.close();
    }

    private HostedReplica launchReplica(final NodeListener run) {
        try {
            final HostedReplica replica = HostedReplica.launch(config, run, journalDefect);
            journalDefect = null;
            positionBefore = position();
            fenceHighestBefore = fenceHighest();
            latest = replica.replicaService();
            return replica;
        } catch (final DamagedDirectoryException damaged) {
            run.onStopped(
                    memberId,
                    Reason.FILE_DAMAGED,
                    "member " + memberId + " cannot start: " + damaged.getMessage(),
                    null);
            return null;
        }
    }

    private void replaceJournal(final String reason) {
        journalDefect = "has to copy the journal: " + reason;
        listener.onProgress(memberId, "member " + memberId + " " + journalDefect);
    }

    /** Tried before a copy, because the peers that are up may have the same wrong records. */
    private void rewindJournal(final DivergedJournalException cause) {
        try {
            journalFiles().rewind(cause.rewindPosition());
            listener.onProgress(
                    memberId,
                    "member " + memberId + " truncated its journal after position " + cause.rewindPosition()
                            + " to apply the log again: " + cause.getMessage());
        } catch (final JournalCorruptException impossible) {
            replaceJournal(cause.getMessage() + "; " + impossible.getMessage());
        }
    }

    private MemberJournalFiles journalFiles() {
        return new MemberJournalFiles(config.gateway().journal().directory());
    }

    /** The failures that a member repairs by itself. */
    private final class Repairs implements NodeSupervisor.Policy<HostedReplica> {
        @Override
        public HostedReplica launch(final NodeListener run) {
            return launchReplica(run);
        }

        @Override
        public void onLaunched() {
            onDriverLaunched.run();
        }

        @Override
        public Runnable repairOf(final Reason reason, final String message, final Throwable cause) {
            final boolean isLogWrong = cause instanceof DivergedJournalException diverged && diverged.isLogWrong();
            if (isLogWrong || reason == Reason.DIRECTORY_OUTDATED || reason == Reason.FILE_DAMAGED) {
                return () -> new RaftDirectoryRepair(config, supervisor).run(message);
            }
            if (reason == Reason.RESTART_REQUIRED) {
                return () -> listener.onProgress(memberId, message);
            }
            if (cause instanceof DivergedJournalException diverged && diverged.rewindPosition() > 0) {
                return () -> rewindJournal(diverged);
            }
            if (cause instanceof DivergedJournalException || cause instanceof JournalCorruptException) {
                return () -> replaceJournal(cause.getMessage());
            }
            return null;
        }
    }

    /** Gives the other failures the reasons that the member's listener expects. */
    private final class Reports implements NodeListener {
        @Override
        public void onStopped(final int member, final Reason reason, final String message, final Throwable cause) {
            final boolean isUnfit = cause instanceof UnfitMemberException
                    || cause instanceof SealKeyMissingException
                    || cause instanceof ScopeMismatchException
                    || cause instanceof JournalInUseException
                    || cause instanceof RegistrationException;
            if (isUnfit) {
                listener.onStopped(
                        memberId, Reason.CONFIGURATION, "member " + memberId + ": " + cause.getMessage(), null);
            } else {
                listener.onStopped(
                        memberId, cause instanceof AeronException ? Reason.COMPONENT_LOST : reason, message, cause);
            }
        }

        @Override
        public void onProgress(final int member, final String message) {
            listener.onProgress(member, message);
        }
    }
}
