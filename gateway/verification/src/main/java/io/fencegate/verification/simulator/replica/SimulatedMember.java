package io.fencegate.verification.simulator.replica;

import io.fencegate.core.grant.Sealer;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.replica.log.ReplicaSnapshot;
import io.fencegate.replica.state.DivergedJournalException;
import io.fencegate.replica.state.UnfitMemberException;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.verification.simulator.disk.ProcessDiedException;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.fetch.FetchRequest;
import io.fencegate.verification.simulator.gateway.FrontEnd;
import io.fencegate.verification.simulator.gateway.Request;
import java.util.List;

/**
 * The process of one member. It takes part in elections once it has a log and a journal, and restarts by itself when
 * either turns out to be wrong.
 *
 * <p>One thread.
 */
public final class SimulatedMember extends Actor {
    private static final long SYNC_INTERVAL_NS = 1_000_000_000L;
    private static final long RETRY_MAX_NS = 30_000_000L;
    private static final long RESTART_MAX_NS = 500_000_000L;

    private final MemberContext context;
    private final int id;
    private final MemberDisk disk;
    private final Seeding seeding;
    private final ProgressWatch progress;
    private final FrontEnd frontEnd;
    private SimulatedConsensus consensus;
    private MemberService service;
    private boolean isLaunched;
    private long openAtNs;
    private long syncAtNs;
    private Supervisor supervisor = () -> true;

    /** What runs beside a member that checks in. */
    public interface Supervisor {
        /** Returns whether the process may start. If not, the supervisor starts it again when it may. */
        boolean mayStart();

        /** The member has a log and a journal, and votes from now on. */
        default void onOpened() {}

        /** The process has ended. */
        default void onKilled() {}
    }

    SimulatedMember(final MemberContext context, final int id, final List<SimulatedMember> members) {
        super("member" + id, context.scheduler());
        this.context = context;
        this.id = id;
        disk = new MemberDisk(context);
        seeding = new Seeding(context, id, disk, members);
        progress = new ProgressWatch(context, id, disk, members);
        frontEnd = new FrontEnd(context.gateway(), context.random(), new Hosting());
    }

    /** {@return the member ID} */
    public int id() {
        return id;
    }

    /** Sets the supervisor, before the first start. */
    public void supervise(final Supervisor other) {
        supervisor = other;
    }

    /** {@return the position of its journal's last record, or 0 without a journal} */
    public long position() {
        return disk.journal() == null ? 0 : disk.journal().position();
    }

    /** {@return its journal's highest fence, or 0} */
    public long fenceHighest() {
        final long[] highest = {0};
        if (disk.journal() != null) {
            readJournal(record -> {
                if (record.kind() == RecordView.Kind.FENCE_RAISED) {
                    highest[0] = Math.max(highest[0], record.token());
                }
            });
        }
        return highest[0];
    }

    /** {@return whether its log is outdated, which only the simulator knows} */
    public boolean isPutBack() {
        return disk.isPutBack();
    }

    /** {@return whether it has found out that its log is outdated} */
    public boolean isMarked() {
        return disk.isMarked();
    }

    /** Makes the member reseed before it votes. */
    public void markRolledBack() {
        disk.markRolledBack();
    }

    /** {@return the latest requests, which an eavesdropper may have seen} */
    public List<Request> overheard() {
        return frontEnd.overheard();
    }

    /** Reads the key file; a start does so too. */
    public void lookForKeys() {
        if (isOpen()) {
            service.lookForKeys();
        }
    }

    /** Makes the process die in the middle of a batch. @param appends records that it still stores */
    public void dieAfter(final int appends) {
        disk.dieAfter(appends);
    }

    /** Drops a part of the journal's unsynced tail. The process must be down. */
    public void losePower() {
        if (disk.journal() != null && disk.journal().losePower(context.random())) {
            context.counters().count(FaultKind.JOURNAL_TAIL_LOST);
            dropTornBatch();
        }
    }

    private void dropTornBatch() {
        if (disk.journal() != null && disk.journal().dropTornBatch()) {
            context.counters().count(FaultKind.BATCH_TORN);
        }
    }

    /** Makes this member one of a release without offsets. Call it before the first start. */
    public void startUnnumbered() {
        disk.startUnnumbered();
    }

    /** Installs the release that has offsets. The process must be down. */
    public void upgrade() {
        disk.upgrade();
    }

    /** Deletes the log and the journal. The process must be down. */
    public void wipe() {
        disk.log(null);
        disk.journal(null);
    }

    /** Replaces the log and the journal by a snapshot's. The process must be down. */
    public void attach(final VolumeSnapshot snapshot, final boolean isOutdated) {
        disk.attach(snapshot, isOutdated);
    }

    /** Makes the disk low on space. @param fullAfterNs when it is full @param durationNs when space is freed */
    public void fillDisk(final long fullAfterNs, final long durationNs) {
        disk.fill(fullAfterNs, durationNs);
    }

    /** Makes each sync take a second. @param durationNs from now */
    public void slowDisk(final long durationNs) {
        disk.slowDown(durationNs);
    }

    /** Makes the log refuse this leader's entries. @param durationNs from now */
    public void stallLog(final long durationNs) {
        if (isOpen()) {
            service.stallLog(durationNs);
        }
    }

    /** Closes a leader's session with the log, without an election. */
    public void loseLogSession() {
        if (isLeader()) {
            context.counters().count(FaultKind.LOG_SESSION_LOST);
            service.resign(clockNs());
            wake(0);
        }
    }

    /** Ends this member's faults, and starts it if it is down. */
    public void heal() {
        dieAfter(Integer.MAX_VALUE);
        fillDisk(0, 0);
        slowDisk(0);
        stallLog(0);
        start();
        resume();
    }

    /** Reads the whole journal. @param handler of each record */
    public void readJournal(final RecordHandler handler) {
        disk.journal().read(SimulatedJournal.START.position(), disk.journal().position(), handler);
    }

    /** {@return what verifies seals while it has its data} */
    public Sealer sealer() {
        return service.sealer();
    }

    @Override
    public String toString() {
        final RaftLog log = disk.log();
        final String raft = log == null ? "none" : log.start() + ".." + log.end() + " term=" + log.term();
        return name() + " open=" + isOpen() + " leader=" + isLeader() + " journal=" + position() + " log=" + raft;
    }

    MemberDisk disk() {
        return disk;
    }

    ProgressWatch progress() {
        return progress;
    }

    /** Whether the process is up, with a log and a journal. */
    boolean isOpen() {
        return service != null;
    }

    /** Whether it believes that it leads; it may have been deposed. */
    boolean isLeader() {
        return isOpen() && consensus.quorum() != null;
    }

    boolean isServing() {
        return isOpen() && service.isServing();
    }

    boolean hasAcknowledgedAll() {
        return isLeader() && service.hasAcknowledgedAll();
    }

    /** The next offset of each handle, or null while the offsets are provisional. */
    List<Long> offsets() {
        return service.offsets();
    }

    int committed() {
        return consensus.committed();
    }

    /** Only once the previous snapshot is confirmed. Otherwise a majority could purge up to an entry that is lost. */
    void takeSnapshot() {
        if (!isLeader()) {
            return;
        }
        final int confirmed = (int) consensus.quorum().confirmedPosition();
        final List<RaftEntry> unconfirmed =
                disk.log().entries().subList(confirmed, disk.log().end());
        if (unconfirmed.stream().noneMatch(entry -> entry.kind() == RaftEntry.Kind.SNAPSHOT)) {
            consensus.append(RaftEntry.Kind.SNAPSHOT, ReplicaSnapshot.NO_SESSION, null);
            wake(0);
        }
    }

    @Override
    protected void onStart() {
        frontEnd.start(clockNs());
        isLaunched = supervisor.mayStart();
        if (!isLaunched) {
            kill();
            return;
        }
        progress.onStart();
        openAtNs = nowNs() + context.random().between(0, context.gateway().recoveryNs() / 4);
    }

    @Override
    protected void onKilled() {
        frontEnd.onKilled();
        if (isLaunched) {
            supervisor.onKilled();
        }
        disk.forgetRejections();
        dropTornBatch();
        if (isOpen()) {
            service.close();
        }
        service = null;
        consensus = null;
    }

    @Override
    protected void turn() {
        try {
            progress.poll(isOpen());
            if (isOpen() && disk.isMarked()) {
                restart(FaultKind.LOG_OUTDATED);
                return;
            }
            openIfDue();
            if (takeMessages()) {
                doWork();
            }
        } catch (final DivergedJournalException diverged) {
            restart(diverged.isLogWrong() ? FaultKind.LOG_DIVERGED : FaultKind.JOURNAL_DIVERGED);
            if (diverged.isLogWrong()) {
                disk.rejectLog();
            } else if (diverged.rewindPosition() > 0) {
                disk.journal().truncate(diverged.rewindPosition());
            } else {
                disk.rejectJournal();
            }
        } catch (final ProcessDiedException died) {
            restart(FaultKind.GATEWAY_KILLED);
        } catch (final UnfitMemberException unfit) {
            if (!disk.isFull()) {
                throw unfit;
            }
            restart(FaultKind.MEMBER_DISK_FULL);
        }
    }

    private void openIfDue() {
        if (!isOpen() && nowNs() >= openAtNs && seeding.tryComplete() && progress.mayStart()) {
            consensus = new SimulatedConsensus(context, id, disk.log(), clockNs());
            service = new MemberService(context, id, disk, consensus, frontEnd);
            service.open();
            supervisor.onOpened();
        }
    }

    /** Returns whether the process still runs. */
    private boolean takeMessages() {
        for (Object message = take(); message != null; message = take()) {
            if (message instanceof Request request) {
                frontEnd.onRequest(request, clockNs());
            } else if (message instanceof FetchRequest fetch) {
                frontEnd.onFetch(fetch, clockNs());
            } else if (isOpen()) {
                final SimulatedConsensus.Next next = consensus.onMessage((MemberMessage) message, clockNs());
                if (next == SimulatedConsensus.Next.RESTART) {
                    restart(FaultKind.APPLIED_ENTRIES_TRUNCATED);
                } else if (next == SimulatedConsensus.Next.RESEED) {
                    restart(FaultKind.LOG_OUTDATED);
                    disk.rejectLog();
                }
            }
        }
        return isUp();
    }

    private void doWork() {
        final long nowNs = clockNs();
        if (!isOpen()) {
            frontEnd.doWork(nowNs);
            wake(frontEnd.hasRequests() ? retryNs() : context.settings().heartbeatNs());
            return;
        }
        consensus.poll(disk.isLowOnSpace(), disk.syncNs(), nowNs);
        service.beforeRequests(nowNs);
        frontEnd.doWork(nowNs);
        final boolean isBackPressured = service.afterRequests();
        consensus.publish(service.appliedTerm(), disk.isLowOnSpace(), nowNs);
        if (nowNs >= syncAtNs) {
            syncAtNs = nowNs + SYNC_INTERVAL_NS;
            disk.journal().sync();
        }
        if (isBackPressured) {
            wake(retryNs());
        } else {
            wake(frontEnd.hasRequests() ? retryNs() / 10 : consensus.dueNs() - nowNs);
        }
    }

    private long retryNs() {
        return context.random().between(RETRY_MAX_NS / 100, RETRY_MAX_NS);
    }

    private void restart(final FaultKind reason) {
        context.counters().count(reason);
        kill();
        context.scheduler().after(context.random().between(1, RESTART_MAX_NS), this::start);
    }

    /** What the front end needs from this member. */
    private final class Hosting implements FrontEnd.Host {
        @Override
        public long journalId() {
            return SimulatedJournal.START.journalId();
        }

        @Override
        public long generation() {
            return SimulatedJournal.GENERATION;
        }

        @Override
        public void onOpened(final PendingResponse answer) {
            context.acknowledged().onOpened(service.nameOf(answer.handle()), answer);
        }
    }
}
