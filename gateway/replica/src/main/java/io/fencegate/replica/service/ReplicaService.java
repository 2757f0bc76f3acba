package io.fencegate.replica.service;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.fencegate.replica.backup.PeersFile;
import io.fencegate.replica.log.LogAdapter;
import io.fencegate.replica.log.ReplicaSnapshot;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.replica.transfer.JournalSeeding;
import io.fencegate.replica.transfer.JournalServer;
import io.fencegate.replica.transfer.MemberJournalFiles;
import io.fencegate.replica.transfer.Peers;
import io.fencegate.storage.eventloop.EventLoopAgent;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A member's service. It applies the log to the journal, and between entries it runs the gateway's event loop, which
 * serves clients while the member leads.
 *
 * <pre>
 *   client -> event loop -> Leadership -> log -> onSessionMessage -> journal
 *   client &lt;- event loop &lt;- Leadership &lt;- applied, and confirmed by a majority
 * </pre>
 *
 * <p>The service thread; does not allocate per request. Close it after that thread has ended.
 */
public final class ReplicaService implements ClusteredService, AutoCloseable {
    /** Duty cycles of the event loop whose records share a log entry, if requests keep arriving. */
    private static final int CYCLES_PER_BATCH = 16;

    private final LogAdapter log = new LogAdapter();
    private final MemberContext context;
    private final Supplier<Peers> peers;
    private final Supplier<Optional<byte[]>> origin;
    private final JournalSeeding.Start start;
    private final Consumer<String> progress;
    private final Replica replica;
    private final LeaderRole leader;
    private final PeersFile peersFile;
    private Cluster cluster;
    private EventLoopAgent eventLoop;
    private JournalServer server;
    private volatile JournalSeeding seeding;
    private volatile boolean isCancelled;
    private volatile boolean isOpen;
    private volatile boolean hasOpened;
    private long writerSession = ReplicaSnapshot.NO_SESSION;
    private long batchPosition;
    private boolean hasCaughtUp;
    private boolean hasLed;
    private boolean isWaiting;
    private boolean isClosed;

    /**
     * Creates the service; it opens its journal when the cluster starts it.
     *
     * @param peers called once the member belongs to a cluster
     * @param origin returns the snapshot with which the log begins after a resize; called only if there is no other
     * @param start how to obtain the journal
     * @param progress receives one-line notices
     */
    public ReplicaService(
            final MemberContext context,
            final Supplier<Peers> peers,
            final Supplier<Optional<byte[]>> origin,
            final JournalSeeding.Start start,
            final Consumer<String> progress) {
        this.context = context;
        this.peers = peers;
        this.origin = origin;
        this.start = start;
        this.progress = progress;
        replica = new Replica(context);
        leader = new LeaderRole(context, replica, progress);
        peersFile = new PeersFile(context.config().journal().directory());
    }

    /** {@return whether the journal is open and clients can connect; any thread} */
    public boolean isOpen() {
        return isOpen;
    }

    /** {@return whether this member decides requests; any thread} */
    public boolean isServing() {
        return isOpen && leader.isServing();
    }

    /** {@return whether a round may soon have to be repeated; the service thread} */
    public boolean awaitsRound() {
        return leader.awaitsRound();
    }

    /** {@return whether the journal is open, or has been; any thread} */
    public boolean hasOpened() {
        return hasOpened;
    }

    /** {@return the position of the journal's last record; any thread, once {@link #hasOpened}, also after closing} */
    public long position() {
        return replica.journal().position();
    }

    /** {@return the journal's highest fence; any thread, once {@link #hasOpened}, also after closing} */
    public long fenceHighest() {
        return replica.state().fenceHighest();
    }

    /** Has this member retire the log if it leads, or as soon as it does. Any thread. */
    public void requestRetirement() {
        leader.requestRetirement();
    }

    /** {@return the last record of a retired log once this member's journal is synced up to it, or else none; any thread} */
    public LogPoint retiredEnd() {
        return hasOpened ? replica.journal().retiredEnd() : LogPoint.NONE;
    }

    /** {@return whether this member has led the retired log, and a majority has confirmed that; any thread} */
    public boolean isRetirementConfirmed() {
        return leader.isRetirementConfirmed();
    }

    /** Stores the members' current addresses and keys for backups, if they have changed. Any thread. */
    public void refreshPeersFile() {
        if (isOpen) {
            peersFile.write(peers.get());
        }
    }

    /** Ends a wait for a peer's journal, so that the service thread can be stopped. Any thread. */
    public void cancelSeeding() {
        isCancelled = true;
        CloseHelper.close(seeding);
    }

    @Override
    public void onStart(final Cluster startedCluster, final Image snapshotImage) {
        cluster = startedCluster;
        final ReplicaSnapshot snapshot = snapshotImage == null ? loadOrigin() : load(snapshotImage);
        writerSession = snapshot.writerSession();

        final Peers members = peers.get();
        server = new JournalServer(
                members.addresses().get(members.memberId()),
                members.sealing(),
                new MemberJournalFiles(context.config().journal().directory()),
                members.clusterId());
        seeding = new JournalSeeding(DiskWatch.withLowerReserve(context.config().journal()), members, start, progress);
        if (isCancelled) {
            seeding.close();
        }
        replica.open(seeding, snapshot, leader, this::idle);
        if (snapshot.isRetired()) {
            // Recovery has synced the journal.
            replica.journal().onRetired(snapshot.point());
        }
        server.offer(replica.journal(), start.partition(), leader);
        peersFile.write(members);
        eventLoop = replica.agents().eventLoop();
        hasOpened = true;
        isOpen = true;
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {
        leader.onWriterEnded(writerSession);
        writerSession = session.id();
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason) {
        leader.onWriterEnded(session.id());
        if (session.id() == writerSession) {
            writerSession = ReplicaSnapshot.NO_SESSION;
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
        if (session == null || session.id() != writerSession) {
            return;
        }
        if (LogAdapter.retires(buffer, offset, length)) {
            retire();
        } else {
            final long barrier = log.apply(replica.state(), buffer, offset, length);
            batchPosition = cluster.logPosition();
            leader.onApplied(writerSession, batchPosition, barrier);
        }
    }

    @Override
    public int doBackgroundWork(final long nowNs) {
        if (isWaiting || !isOpen) {
            return 0;
        }
        reportChecked();
        int work = leader.beforeRequests(cluster, writerSession, nowNs);
        hasLed |= leader.isServing();
        replica.applyLimits();
        int cycles = 0;
        int cycleWork;
        do {
            cycleWork = eventLoop.doWork();
            work += cycleWork;
        } while (cycleWork > 1 && ++cycles < CYCLES_PER_BATCH && leader.wantsMoreRequests());
        final int proposals = leader.afterRequests();
        work += leader.offerRound(nowNs);
        if (proposals > 0) {
            context.wakeConsensus().run();
        } else if (work > 0) {
            context.flush().run();
        }
        replica.journal().syncIfDue(nowNs);
        return work + proposals + replica.wakeAgents();
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication) {
        replica.journal().awaitSync();
        final ReplicaSnapshot state = ReplicaSnapshot.of(replica.state(), writerSession);
        final DirectBuffer snapshot = (replica.journal().isRetired() ? state.retired() : state).encode();
        int offset = 0;
        while (offset < snapshot.capacity()) {
            final int length = Math.min(snapshot.capacity() - offset, snapshotPublication.maxPayloadLength());
            final long result = snapshotPublication.offer(snapshot, offset, length);
            if (result > 0) {
                offset += length;
            } else if (result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION) {
                idle();
            } else {
                throw new IllegalStateException("cannot write the snapshot: " + Publication.errorString(result));
            }
        }
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole) {
        if (newRole != Cluster.Role.LEADER) {
            leader.resign();
        }
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {
        // This service schedules no timers.
    }

    @Override
    public void onTerminate(final Cluster terminatedCluster) {
        // While the media driver still runs, so that clients learn of it.
        close();
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            isOpen = false;
            CloseHelper.closeAll(server, replica);
            // Without this file, the journal of an only member counts as complete.
            if (hasCaughtUp || hasLed) {
                CloseHelper.close(peersFile::delete);
            }
        }
    }

    /** A resize deletes the log, which until then is the only synced copy of the journal's last records. */
    private void retire() {
        replica.journal().awaitSync();
        replica.journal().onRetired(replica.state().logged());
    }

    private ReplicaSnapshot loadOrigin() {
        return origin.get()
                .map(bytes -> ReplicaSnapshot.decode(new UnsafeBuffer(bytes), 0, bytes.length))
                .orElse(ReplicaSnapshot.NONE);
    }

    /** Lets a follower confirm, once it knows that both its log and its journal are the leader's. */
    private void reportChecked() {
        if (!hasCaughtUp && cluster.logPosition() >= context.quorum().joinPosition()) {
            // The journal was opened before the leader reported that position, so the log has now delivered all of it.
            replica.state().checkEndsWithLog();
            hasCaughtUp = true;
        }
        if (hasCaughtUp) {
            context.quorum().onChecked(batchPosition);
        }
    }

    /** Aeron runs the background work whenever a callback idles, but the event loop must not run inside an entry. */
    private void idle() {
        isWaiting = true;
        cluster.idleStrategy().idle();
        isWaiting = false;
    }

    private ReplicaSnapshot load(final Image image) {
        final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
        final int[] length = {0};
        while (!ReplicaSnapshot.isComplete(bytes, 0, length[0])) {
            final int fragments = image.poll(
                    (buffer, offset, count, header) -> {
                        bytes.putBytes(length[0], buffer, offset, count);
                        length[0] += count;
                    },
                    1);
            if (fragments == 0 && (image.isClosed() || image.isEndOfStream())) {
                throw new IllegalStateException("the snapshot is truncated: position=" + image.position());
            }
            if (fragments == 0) {
                idle();
            }
        }
        return ReplicaSnapshot.decode(bytes, 0, length[0]);
    }
}
