package io.fencegate.replica.transfer;

import io.fencegate.core.grant.Partition;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.replica.state.UnfitMemberException;
import io.fencegate.transport.link.Link;
import io.fencegate.transport.link.LinkServer;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the other members of the cluster copy this member's journal. Each connection has a thread of its own. */
public final class JournalServer implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(JournalServer.class);

    /** Beyond this the oldest connection is closed, so a stalled peer cannot keep others out. */
    private static final int CONNECTIONS_MAX = 16;

    private final Queue<Link> connections = new ConcurrentLinkedQueue<>();
    private final LinkServer listener;
    private final MemberJournalFiles files;
    private final long clusterId;
    private volatile boolean isClosed;
    private volatile Donor donor;
    private volatile LeaderStatus leader;
    private volatile Partition partition;

    /**
     * Starts to listen. Until {@link #offer} is called, peers only learn whether there is a journal.
     *
     * @param address of this member
     * @param sealing authenticates the peers
     * @param files of this member
     * @param clusterId that a peer must name
     * @throws UnfitMemberException if the address cannot be bound
     */
    public JournalServer(
            final InetSocketAddress address,
            final Sealing sealing,
            final MemberJournalFiles files,
            final long clusterId) {
        this.files = files;
        this.clusterId = clusterId;
        try {
            listener = new LinkServer(
                    address, "gate-transfer", sealing, Set.of(Transfer.PURPOSE, Peers.QUERY_PURPOSE), this::serve);
        } catch (final IOException e) {
            throw new UnfitMemberException(
                    "cannot bind the TCP port for journal copies: address=" + address + ": " + e);
        }
    }

    /**
     * Makes the journal available.
     *
     * @param journal which is open and has passed recovery
     * @param ownPartition that the journal belongs to
     * @param leadership of this member; the leader's journal is the best one to copy
     */
    public void offer(final Donor journal, final Partition ownPartition, final LeaderStatus leadership) {
        partition = ownPartition;
        leader = leadership;
        donor = journal;
    }

    @Override
    public void close() {
        isClosed = true;
        listener.close();
        connections.forEach(CloseHelper::quietClose);
    }

    private void serve(final Link link) {
        connections.add(link);
        try {
            if (connections.size() > CONNECTIONS_MAX) {
                CloseHelper.quietClose(connections.poll());
            }
            final int magic = link.in().readInt();
            final boolean isAllowed =
                    magic == Transfer.END_QUERY || !link.purpose().equals(Peers.QUERY_PURPOSE);
            if (link.in().readLong() == clusterId && isAllowed && !isClosed) {
                respond(magic, link);
                link.out().flush();
            }
        } catch (final IOException | UncheckedIOException e) {
            // The receiver reports it and tries again.
            LOGGER.debug("a journal copy was interrupted", e);
        } finally {
            connections.remove(link);
        }
    }

    private void respond(final int magic, final Link link) throws IOException {
        if (magic != Transfer.END_QUERY) {
            link.followPeersSealing();
        }
        if (magic == Transfer.MAGIC) {
            link.timeoutMs(Transfer.READ_TIMEOUT_MS);
            sendJournal(link);
        } else if (magic == Transfer.PASSES_MAGIC && donor != null) {
            // The receiver verifies its first pass, which takes as long as the journal is large.
            link.timeoutMs(0);
            new JournalSender(files.journal(), link).sendPasses(donor);
        } else if (magic == Transfer.PARTITION_QUERY && donor != null) {
            link.out().writeInt(partition.index());
            link.out().writeInt(partition.count());
        } else if (magic == Transfer.END_QUERY) {
            Transfer.write(donor == null ? LogPoint.NONE : awaitEnd(), link.out());
        }
    }

    private void sendJournal(final Link link) throws IOException {
        final Donor journal = donor;
        link.out().writeLong(journal != null ? journal.position() : unavailability());
        link.out().writeBoolean(journal != null && leader.isServing());
        link.out().flush();
        final int request = link.in().read();
        if (request > 0 && journal != null) {
            new JournalSender(files.journal(), link).send(journal, request);
        }
    }

    private LogPoint awaitEnd() {
        try {
            return leader.confirmEnd().get(Transfer.RESPONSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (final ExecutionException | TimeoutException unconfirmed) {
            return LogPoint.NONE;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return LogPoint.NONE;
        }
    }

    private long unavailability() {
        return files.hasEverHadJournal() ? Transfer.UNAVAILABLE : Transfer.NO_JOURNAL;
    }
}
